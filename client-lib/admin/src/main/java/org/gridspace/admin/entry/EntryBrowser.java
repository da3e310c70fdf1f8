package org.gridspace.admin.entry;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.gridspace.admin.field.FieldEncoder;
import org.gridspace.admin.field.FieldValueFormat;
import org.gridspace.admin.session.ConsolePermissions;
import org.gridspace.admin.session.HoldingClient;
import org.gridspace.admin.space.SpacePoller;
import org.gridspace.client.SpaceClient;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.codec.ValueBounds;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.Numbers;
import org.gridspace.entry.TypeCount;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.gridspace.insight.Story;
import org.jspecify.annotations.Nullable;

/** Lists, filters and inspects the entries of a space, with their field values as text. Thread-safe. */
public final class EntryBrowser {
    private static final int MAX_PAGES = 64;

    private final SpacePoller poller;
    private final ConsolePermissions user;

    /** Creates a browser for the entries of the given space. */
    public EntryBrowser(SpacePoller poller) {
        this(poller, ConsolePermissions.AS_THIS_PROCESS);
    }

    /** Creates a browser that shows only what a user may read. */
    public EntryBrowser(SpacePoller poller, ConsolePermissions user) {
        this.user = user;
        this.poller = poller;
    }

    /**
     * A condition on a field, as entered by a user.
     *
     * @param field the field name
     * @param comparison the name of a {@link Filter.Comparison}, in lower case and with spaces instead of underscores
     * @param type the type of the value as {@link FieldValueTextConverter} accepts it, or empty for the field's declared type
     * @param value the value
     */
    public record FieldCondition(String field, String comparison, String type, String value) {}

    /**
     * A page of entries.
     *
     * @param fields all fields that occur in the entries, in order
     * @param lines the entries
     * @param reached the last entry ID that was scanned, from which the next page continues
     * @param end whether there are no further entries
     * @param spaceId the ID of the space in which the entry IDs are valid
     */
    public record Listing(List<FieldName> fields, List<Line> lines, long reached, boolean end, String spaceId) {}

    /**
     * A field in a listing.
     *
     * @param name the field name
     * @param type the binary name of the declared type
     * @param declared the declared type as written in source code, without its package
     * @param place the field's index in the type of the first entry that has it
     */
    public record FieldName(String name, String type, String declared, int place) {}

    /**
     * An entry in a listing.
     *
     * @param entry the entry ID
     * @param name the simple name of its class
     * @param className the binary name of its class
     * @param values one value for each field of the listing; empty for a field that this class does not have
     * @param written when the entry was written, or 0 if unknown
     * @param expires when its lease expires, or -1 for never
     * @param keeping how the entry is held, or empty if it is available
     * @param keeper the client that holds it
     * @param transaction the transaction that holds it
     * @param until when the hold expires, or -1 for never
     * @param type the type ID, which distinguishes versions of a class
     * @param held the ID of the holding transaction as a string, because JavaScript numbers are too small for it; empty
     *     if there is none
     * @param holder details of the holding client if a single entry was inspected; null if unknown
     * @param attempts the failed attempts of a delayed or dead entry; otherwise 0
     * @param reason why the last claim of such an entry was released; otherwise empty
     */
    public record Line(
            long entry,
            String name,
            String className,
            List<FieldValueFormat.DisplayValue> values,
            long written,
            long expires,
            String keeping,
            String keeper,
            long transaction,
            long until,
            int type,
            String held,
            @Nullable HoldingClient holder,
            int attempts,
            String reason) {}

    /**
     * Returns a page of the entries that match a filter, starting after the ID {@code beyond}.
     *
     * @param version a type ID that restricts the result to one version of the class, or 0 for all versions
     */
    public CompletableFuture<Listing> browse(Filter filter, int version, long beyond, boolean newestFirst, int count)
            throws IOException {
        SpaceClient space = poller.space();
        var question = new Question.Browse(filter, beyond, newestFirst, count);
        return version == 0
                ? list(space, question, type -> true)
                : space.queries()
                        .typesOf(List.of(version))
                        .thenApply(types -> types.getOrDefault(version, EntryType.ANY))
                        .thenCompose(wanted -> list(space, question, type -> type.isSubtypeOf(wanted)));
    }

    /** Like {@link #browse}, but leaves out the classes that the grid itself uses. */
    public CompletableFuture<Listing> browseUsersClasses(Filter filter, long beyond, boolean newestFirst, int count)
            throws IOException {
        return list(poller.space(), new Question.Browse(filter, beyond, newestFirst, count), Story::isKeptFor);
    }

    private CompletableFuture<Listing> list(SpaceClient space, Question.Browse question, Predicate<EntryType> wanted) {
        return firstPage(space, question, wanted, MAX_PAGES)
                .thenCompose(found -> typesOf(space, found)
                        .thenApply(types -> new EntryListingBuilder(types, FieldValueFormat::of, poller::clientName)
                                .listing(space, found, null)));
    }

    /** Fetches pages until one contains an entry of a wanted type. The space itself filters only by class name. */
    private CompletableFuture<Answer.Page> firstPage(
            SpaceClient space, Question.Browse question, Predicate<EntryType> wanted, int mostPages) {
        return user.look(space, question, Answer.Page.class)
                .thenCompose(page -> typesOf(space, page).thenCompose(types -> {
                    List<Row> rows = page.rows().stream()
                            .filter(row -> wanted.test(types.getOrDefault(row.type(), EntryType.ANY)))
                            .toList();
                    if (rows.isEmpty() && !page.rows().isEmpty() && !page.end() && mostPages > 1) {
                        var next = new Question.Browse(
                                question.filter(), page.reached(), question.newestFirst(), question.count());
                        return firstPage(space, next, wanted, mostPages - 1);
                    }
                    return CompletableFuture.completedFuture(new Answer.Page(rows, page.reached(), page.end()));
                }));
    }

    private static CompletableFuture<Map<Integer, EntryType>> typesOf(SpaceClient space, Answer.Page page) {
        return space.queries().typesOf(page.rows().stream().map(Row::type).collect(Collectors.toSet()));
    }

    /**
     * Returns one entry with longer field values and details of its holder. The listing is empty if the entry does not
     * exist.
     */
    public CompletableFuture<Listing> inspect(long entry) throws IOException {
        SpaceClient space = poller.space();
        return user.look(space, new Question.Inspect(entry), Answer.Page.class)
                .thenCompose(page -> typesOf(space, page)
                        .thenCombine(
                                holder(space, page),
                                (types, holder) -> new EntryListingBuilder(
                                                types, FieldValueFormat::withParts, poller::clientName)
                                        .listing(space, page, holder)));
    }

    /** Returns a future that fails with {@link PolicyDenied} if the user may not read all values of an entry. */
    public CompletableFuture<Void> requireReadable(long entry) throws IOException {
        return user.look(poller.space(), new Question.Inspect(entry), Answer.Page.class)
                .thenAccept(page -> {
                    if (page.rows().stream()
                            .flatMap(row -> row.cells().stream())
                            .anyMatch(FieldPreview::isHidden)) {
                        throw new PolicyDenied("Entry #" + entry
                                + " belongs to a job of another owner. Reading it needs the right read-jobs.");
                    }
                });
    }

    private CompletableFuture<@Nullable HoldingClient> holder(SpaceClient space, Answer.Page page) {
        Row.Hold hold =
                page.rows().isEmpty() ? Row.Hold.NONE : page.rows().get(0).hold();
        if (hold.client() == 0) {
            return CompletableFuture.completedFuture(null);
        }
        return space.queries()
                .look(new Question.Clients(hold.client() - 1), Answer.Clients.class)
                .thenApply(clients -> HoldingClient.of(
                        clients.clients().stream()
                                .filter(client -> client.client() == hold.client())
                                .findFirst()
                                .orElse(null),
                        poller.nowMillis()));
    }

    /**
     * Builds a filter from user input. By default, each value is parsed as the declared type of its field, or as
     * the name of an enum constant.
     *
     * @throws IllegalArgumentException if a value is invalid for its type or does not support the comparison
     */
    public CompletableFuture<Filter> filter(String className, List<FieldCondition> typed) throws IOException {
        return filter(className, 0, typed);
    }

    /** Builds a filter for the class version with the given type ID, or for all versions if {@code version} is 0. */
    public CompletableFuture<Filter> filter(String className, int version, List<FieldCondition> typed)
            throws IOException {
        SpaceClient space = poller.space();
        CompletableFuture<List<EntryType>> types = version == 0
                ? space.census()
                        .thenApply(census -> census.stream()
                                .map(TypeCount::type)
                                .filter(type -> type.levels().stream()
                                        .anyMatch(level -> level.className().equals(className)))
                                .toList())
                : space.queries().typesOf(List.of(version)).thenApply(known -> List.copyOf(known.values()));
        return types.thenApply(known -> new Filter(
                className, typed.stream().map(each -> test(each, known)).toList()));
    }

    /**
     * Encodes one condition for the first of the types that has its field.
     *
     * @throws IllegalArgumentException if the value is invalid for its type or does not support the comparison
     */
    public static Filter.Test test(FieldCondition typed, List<EntryType> types) {
        String wanted = typed.comparison().strip().replace(' ', '_');
        Filter.Comparison comparison = Arrays.stream(Filter.Comparison.values())
                .filter(each -> each.name().equalsIgnoreCase(wanted))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "the comparison must be is, is not, less, at most, greater, at least or starts with"));
        String type = typed.type().isEmpty() ? declared(typed.field(), types) : typed.type();
        if (typed.type().isEmpty() && FieldValueTextConverter.mayBeEnum(type)) {
            if (comparison != Filter.Comparison.IS && comparison != Filter.Comparison.IS_NOT) {
                throw onlyEquality(typed, type);
            }
            return new Filter.Test(
                    typed.field(),
                    comparison,
                    FieldValueTextConverter.constant(
                            type, typed.value().replaceFirst("^" + FieldEncoder.ENUM_PREFIX, "")));
        }
        boolean isAnyNumber = typed.type().isEmpty()
                && Numbers.isNumeric(type)
                && types.stream().anyMatch(EntryType::isOpen);
        byte[] value = isAnyNumber ? number(typed.value()) : FieldValueTextConverter.parse(type, typed.value());
        if (comparison == Filter.Comparison.STARTS_WITH) {
            if (!FieldValueTextConverter.typeName(value).equals(Optional.of("string"))) {
                throw new IllegalArgumentException("'starts with' requires a string, but " + typed.field()
                        + " is of type " + type + "; choose another comparison");
            }
            value = Arrays.copyOf(value, value.length - 1); // remove the string terminator
        } else if (comparison != Filter.Comparison.IS
                && comparison != Filter.Comparison.IS_NOT
                && !FieldValueTextConverter.isOrdered(value)) {
            throw onlyEquality(typed, type);
        }
        return new Filter.Test(typed.field(), comparison, bound(comparison, value));
    }

    /** Encodes a number for a field of an open class, which compares numbers by value. */
    private static byte[] number(String text) {
        try {
            return FieldValueTextConverter.parse("long", text);
        } catch (IllegalArgumentException e) {
            return FieldValueTextConverter.parse("double", text);
        }
    }

    private static IllegalArgumentException onlyEquality(FieldCondition typed, String type) {
        return new IllegalArgumentException(typed.field() + " is of type " + EntryType.sourceName(type)
                + "; here it can only be tested for equality or inequality");
    }

    private static byte[] bound(Filter.Comparison comparison, byte[] value) {
        return switch (comparison) {
            case LESS, AT_LEAST -> ValueBounds.lowerBound(value);
            case AT_MOST, GREATER -> ValueBounds.upperBound(value);
            case IS, IS_NOT, STARTS_WITH -> value;
        };
    }

    private static String declared(String field, List<EntryType> types) {
        for (EntryType type : types) {
            for (int i = type.fieldCount() - 1; i >= 0; i--) { // a subclass's field hides a superclass's
                EntryType.Field each = type.fields().get(i);
                if (each.name().equals(field)) {
                    return FieldValueTextConverter.className(each.typeName()).isPresent()
                                    || FieldValueTextConverter.mayBeEnum(each.typeName())
                            ? each.typeName()
                            : "string";
                }
            }
        }
        return "string";
    }
}
