package org.gridspace.admin.field;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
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
            found.addAll(in(space, page));
            reached = page.reached();
            if (page.end()) {
                break;
            }
        }
        return found;
    }

    public static List<RowFields> in(SpaceClient space, Answer.Page page) throws Exception {
        Map<Integer, EntryType> types = Answers.get(space.queries()
                .typesOf(page.rows().stream().map(Row::type).distinct().toList()));
        return page.rows().stream()
                .map(row -> new RowFields(row, types.getOrDefault(row.type(), EntryType.ANY)))
                .toList();
    }

    /** Reads the entry again with longer values, unless the given fields are complete or the entry is gone. */
    public RowFields completed(SpaceClient space, String... fields) throws Exception {
        for (String field : fields) {
            if (isCutOff(field)) {
                Answer.Page page =
                        Answers.get(space.queries().look(new Question.Inspect(row.entry()), Answer.Page.class));
                return page.rows().isEmpty() ? this : new RowFields(page.rows().get(0), type);
            }
        }
        return this;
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

    public boolean isTrue(String field) {
        return "true".equals(text(field));
    }

    @Nullable
    public Long number(String field) {
        String text = text(field);
        try {
            return text == null ? null : Long.valueOf(text);
        } catch (NumberFormatException e) {
            return null;
        }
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
