package org.gridspace.viewer.sight;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.TypeCount;
import org.gridspace.codec.ValueBounds;
import org.gridspace.codec.ValueText;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.gridspace.viewer.words.Values;
import org.jspecify.annotations.Nullable;

/** The entries of a space, as text. Thread-safe. */
public final class Entries {
    private static final int MOST_PAGES = 64;

    private final SpaceSight sight;

    /** Those of that space. */
    public Entries(SpaceSight sight) {
        this.sight = sight;
    }

    /**
     * What must hold of a field, as somebody types it.
     *
     * @param field the field's name
     * @param comparison how it's compared, as {@link Filter.Comparison} names it in lower case with blanks
     * @param type the value's type as {@link ValueText} takes it; empty for that of the field
     * @param value the value
     */
    public record Typed(String field, String comparison, String type, String value) {}

    /**
     * Some entries.
     *
     * @param fields names of all fields that occur, in order
     * @param lines the entries
     * @param reached how far it has looked: where to go on
     * @param end whether there's nothing beyond
     */
    public record Listing(List<FieldName> fields, List<Line> lines, long reached, boolean end) {}

    /**
     * A field.
     *
     * @param name its name
     * @param type the binary name of its declared type
     * @param declared the same as a program's source has it, without package
     * @param place where it stands in the type of the first entry that has it
     */
    public record FieldName(String name, String type, String declared, int place) {}

    /**
     * An entry.
     *
     * @param entry its number
     * @param name its class's simple name
     * @param className its class's binary name
     * @param values one for each of the listing's fields; empty for a field that its class doesn't have
     * @param written when it was written; 0 if that isn't known
     * @param expires when its lease ends; -1 for never
     * @param keeping how it's kept from others; empty if it's free
     * @param keeper by which client
     * @param transaction by which transaction
     * @param until when that ends by itself; -1 if it doesn't
     * @param type the number of its type, which tells versions of a class apart
     * @param held by which transaction, as text: JavaScript has no numbers of that size; empty for none
     * @param holder more of who keeps it, if the listing is of one entry; null if nobody is known to
     */
    public record Line(
            long entry,
            String name,
            String className,
            List<Values.Shown> values,
            long written,
            long expires,
            String keeping,
            String keeper,
            long transaction,
            long until,
            int type,
            String held,
            @Nullable Holder holder) {}

    /**
     * The entries that a filter lets through, beyond a number.
     *
     * @param version the number of a type, if only entries of that version of its class are meant; 0 for all
     */
    public CompletableFuture<Listing> browse(Filter filter, int version, long beyond, boolean newestFirst, int count)
            throws IOException {
        SpaceClient space = sight.space();
        var question = new Question.Browse(filter, beyond, newestFirst, count);
        CompletableFuture<Answer.Page> page = version == 0
                ? space.onlooker().look(question, Answer.Page.class)
                : space.onlooker()
                        .typesOf(List.of(version))
                        .thenCompose(types ->
                                ofVersion(space, question, types.getOrDefault(version, EntryType.ANY), MOST_PAGES));
        return page.thenCompose(found -> typesOf(space, found)
                .thenApply(types -> new Lines(types, Values::of, sight::clientName).listing(found, null)));
    }

    /** Goes on until there's one of that version: spaces know classes by their names. */
    private static CompletableFuture<Answer.Page> ofVersion(
            SpaceClient space, Question.Browse question, EntryType version, int mostPages) {
        return space.onlooker()
                .look(question, Answer.Page.class)
                .thenCompose(page -> typesOf(space, page).thenCompose(types -> {
                    List<Row> rows = page.rows().stream()
                            .filter(row -> types.getOrDefault(row.type(), EntryType.ANY)
                                    .isSubtypeOf(version))
                            .toList();
                    if (rows.isEmpty() && !page.end() && mostPages > 1) {
                        var next = new Question.Browse(
                                question.filter(), page.reached(), question.newestFirst(), question.count());
                        return ofVersion(space, next, version, mostPages - 1);
                    }
                    return CompletableFuture.completedFuture(new Answer.Page(rows, page.reached(), page.end()));
                }));
    }

    private static CompletableFuture<Map<Integer, EntryType>> typesOf(SpaceClient space, Answer.Page page) {
        return space.onlooker().typesOf(page.rows().stream().map(Row::type).collect(Collectors.toSet()));
    }

    /** One entry, with more of each field, and who keeps it; or none. */
    public CompletableFuture<Listing> inspect(long entry) throws IOException {
        SpaceClient space = sight.space();
        return space.onlooker()
                .look(new Question.Inspect(entry), Answer.Page.class)
                .thenCompose(page -> typesOf(space, page)
                        .thenCombine(
                                holder(space, page),
                                (types, holder) ->
                                        new Lines(types, Values::closely, sight::clientName).listing(page, holder)));
    }

    private CompletableFuture<@Nullable Holder> holder(SpaceClient space, Answer.Page page) {
        Row.Hold hold =
                page.rows().isEmpty() ? Row.Hold.NONE : page.rows().get(0).hold();
        if (hold.client() == 0) {
            return CompletableFuture.completedFuture(null);
        }
        return space.onlooker()
                .look(new Question.Clients(hold.client() - 1), Answer.Clients.class)
                .thenApply(clients -> Holder.of(
                        clients.clients().stream()
                                .filter(client -> client.client() == hold.client())
                                .findFirst()
                                .orElse(null),
                        sight.nowMillis()));
    }

    /**
     * A filter from what somebody has typed; the types of values are those of the fields.
     *
     * @throws IllegalArgumentException if a value is none of its type, or can't be compared that way
     */
    public CompletableFuture<Filter> filter(String className, List<Typed> typed) throws IOException {
        return filter(className, 0, typed);
    }

    /** The same for entries of one version of the class, whose type has that number; 0 for all. */
    public CompletableFuture<Filter> filter(String className, int version, List<Typed> typed) throws IOException {
        SpaceClient space = sight.space();
        CompletableFuture<List<EntryType>> types = version == 0
                ? space.census()
                        .thenApply(census -> census.stream()
                                .map(TypeCount::type)
                                .filter(type -> type.levels().stream()
                                        .anyMatch(level -> level.className().equals(className)))
                                .toList())
                : space.onlooker().typesOf(List.of(version)).thenApply(known -> List.copyOf(known.values()));
        return types.thenApply(known -> new Filter(
                className, typed.stream().map(each -> test(each, known)).toList()));
    }

    private static Filter.Test test(Typed typed, List<EntryType> types) {
        var comparison = Filter.Comparison.valueOf(
                typed.comparison().strip().replace(' ', '_').toUpperCase(Locale.ROOT));
        String type = typed.type().isEmpty() ? declared(typed.field(), types) : typed.type();
        byte[] value = ValueText.parse(type, typed.value());
        if (comparison == Filter.Comparison.STARTS_WITH) {
            if (!ValueText.typeName(value).equals(Optional.of("string"))) {
                throw new IllegalArgumentException(
                        "only texts start with something: " + typed.field() + " is of type " + type);
            }
            value = Arrays.copyOf(value, value.length - 1); // without its end
        }
        return new Filter.Test(typed.field(), comparison, bound(comparison, value));
    }

    private static byte[] bound(Filter.Comparison comparison, byte[] value) {
        return switch (comparison) {
            case LESS, AT_LEAST -> ValueBounds.least(value);
            case AT_MOST, GREATER -> ValueBounds.most(value);
            case IS, IS_NOT, STARTS_WITH -> value;
        };
    }

    private static String declared(String field, List<EntryType> types) {
        for (EntryType type : types) {
            for (EntryType.Field each : type.fields()) {
                if (each.name().equals(field)) {
                    return ValueText.className(each.typeName()).isPresent() ? each.typeName() : "string";
                }
            }
        }
        return "string";
    }
}
