package org.gridspace.admin.field;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gridspace.admin.session.Answers;
import org.gridspace.client.SpaceClient;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.jspecify.annotations.Nullable;

/**
 * The fields of an inspected entry, by name. No class is loaded, and a field that is missing or has an unexpected type
 * reads as null. Immutable.
 */
public record RowFields(Row row, EntryType type) {
    private static final int MAX_PAGES = 64;

    /** Returns a page of the entries of a class and its subclasses, starting after the given entry ID. */
    public static Answer.Page page(SpaceClient space, Class<?> type, long beyond, int count) throws Exception {
        var question = new Question.Browse(new Filter(type.getName(), List.of()), beyond, false, count);
        return Answers.get(space.queries().look(question, Answer.Page.class));
    }

    /** Returns about {@code most} entries of a class and its subclasses, starting after the given entry ID. */
    public static List<RowFields> all(SpaceClient space, Class<?> type, long beyond, int most) throws Exception {
        List<RowFields> found = new ArrayList<>();
        long reached = beyond;
        for (int pages = 0; pages < MAX_PAGES && found.size() < most; pages++) {
            Answer.Page page = page(space, type, reached, Question.MOST_LINES);
            found.addAll(Answers.get(in(space, page)));
            reached = page.reached();
            if (page.end()) {
                break;
            }
        }
        return found;
    }

    /** Adds their types to the rows of a page. */
    public static CompletableFuture<List<RowFields>> in(SpaceClient space, Answer.Page page) {
        return space.queries()
                .typesOf(page.rows().stream().map(Row::type).distinct().toList())
                .thenApply(types -> page.rows().stream()
                        .map(row -> new RowFields(row, types.getOrDefault(row.type(), EntryType.ANY)))
                        .toList());
    }

    /** Reads an entry with longer values than a list has, unless it is gone. */
    public static CompletableFuture<Optional<RowFields>> find(SpaceClient space, long entry) {
        return space.queries()
                .look(new Question.Inspect(entry), Answer.Page.class)
                .thenCompose(page -> in(space, page))
                .thenApply(rows -> rows.stream().findFirst());
    }

    /** Reads the entry again with longer values, unless the given fields are complete or the entry is gone. */
    public CompletableFuture<RowFields> completed(SpaceClient space, String... fields) {
        return Stream.of(fields).anyMatch(this::isCutOff)
                ? find(space, row.entry()).thenApply(found -> found.orElse(this))
                : CompletableFuture.completedFuture(this);
    }

    FieldPreview cell(String field) {
        List<EntryType.Field> fields = type.fields();
        for (int i = 0; i < fields.size() && i < row.cells().size(); i++) {
            if (fields.get(i).name().equals(field)) {
                return row.cells().get(i);
            }
        }
        return FieldPreview.NULL;
    }

    public boolean isCutOff(String field) {
        FieldPreview cell = cell(field);
        return cell.shown() != null && !cell.isWhole();
    }

    /** Returns a field as text, which may be cut off and is not sanitized. */
    @Nullable
    public String text(String field) {
        FieldPreview cell = cell(field);
        return cell.shown() == null ? null : FieldValueFormat.of(cell).text();
    }

    private @Nullable Object scalar(String field) {
        FieldPreview cell = cell(field);
        byte[] value = cell.shown();
        try {
            return value != null && cell.isWhole()
                    ? FieldValueTextConverter.tree(value).plain()
                    : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    public boolean isTrue(String field) {
        return Boolean.TRUE.equals(scalar(field));
    }

    @Nullable
    public Long number(String field) {
        return scalar(field) instanceof Number number ? number.longValue() : null;
    }

    @Nullable
    public Integer integer(String field) {
        Long number = number(field);
        return number == null ? null : (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, number));
    }

    /** Returns a field that cannot be negative, or 0 if it is null. */
    public int count(String field) {
        Integer count = integer(field);
        return count == null ? 0 : Math.max(0, count);
    }

    public byte @Nullable [] bytes(String field) {
        FieldPreview cell = cell(field);
        byte[] value = cell.shown();
        try {
            return value == null || !cell.isWhole()
                    ? null
                    : FieldValueTextConverter.bytes(value).orElse(null);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns the ID of the job to which the entry belongs. */
    @Nullable
    public UUID job() {
        String text = text(cell("ofJob").shown() == null ? "job" : "ofJob");
        try {
            return text == null ? null : UUID.fromString(text);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
