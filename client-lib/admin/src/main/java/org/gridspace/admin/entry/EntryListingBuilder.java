package org.gridspace.admin.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.gridspace.admin.field.FieldValueFormat;
import org.gridspace.admin.session.HoldingClient;
import org.gridspace.client.SpaceClient;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Row;
import org.jspecify.annotations.Nullable;

/**
 * Converts a page of entries from a space into a listing for display.
 *
 * @param types the types of the entries, by type ID
 * @param shown formats a field value
 * @param clients returns the client name for a session
 */
record EntryListingBuilder(
        Map<Integer, EntryType> types,
        Function<FieldPreview, FieldValueFormat.DisplayValue> shown,
        LongFunction<String> clients) {
    EntryBrowser.Listing listing(SpaceClient space, Answer.Page page, @Nullable HoldingClient holder) {
        var fields = new ArrayList<EntryBrowser.FieldName>();
        for (Row row : page.rows()) {
            addFields(type(row).fields(), fields);
        }
        List<EntryBrowser.Line> lines =
                page.rows().stream().map(row -> line(row, fields, holder)).toList();
        return new EntryBrowser.Listing(
                fields,
                lines,
                page.reached(),
                page.end(),
                space.address().spaceId().toString());
    }

    private EntryType type(Row row) {
        return types.getOrDefault(row.type(), EntryType.ANY);
    }

    private static void addFields(List<EntryType.Field> declared, List<EntryBrowser.FieldName> fields) {
        for (int place = 0; place < declared.size(); place++) {
            EntryType.Field field = declared.get(place);
            String source = EntryType.simpleName(EntryType.sourceName(field.typeName()));
            if (fields.stream().noneMatch(known -> known.name().equals(field.name()))) {
                int last = names(declared)
                        .lastIndexOf(field.name()); // a subclass field hides a superclass field of the same name
                fields.add(new EntryBrowser.FieldName(field.name(), field.typeName(), source, last));
            }
        }
    }

    private static List<String> names(List<EntryType.Field> fields) {
        return fields.stream().map(EntryType.Field::name).toList();
    }

    private EntryBrowser.Line line(Row row, List<EntryBrowser.FieldName> fields, @Nullable HoldingClient holder) {
        EntryType type = type(row);
        List<String> names = names(type.fields());
        var values = new ArrayList<FieldValueFormat.DisplayValue>();
        for (EntryBrowser.FieldName field : fields) {
            int place = names.lastIndexOf(field.name());
            values.add(
                    place < 0
                            ? new FieldValueFormat.DisplayValue("", "missing", true, 0)
                            : shown.apply(row.cells().get(place)));
        }
        Row.Hold hold = row.hold();
        return new EntryBrowser.Line(
                row.entry(),
                EntryType.simpleName(type.className()),
                type.className(),
                values,
                row.writtenMillis(),
                orNever(row.expiresMillis()),
                hold.keeping() == Row.Keeping.FREE ? "" : hold.keeping().name().toLowerCase(Locale.ROOT),
                hold.client() == 0 ? "" : clients.apply(hold.client()),
                hold.transaction(),
                orNever(hold.untilMillis()),
                row.type(),
                hold.transaction() == 0 ? "" : Long.toString(hold.transaction()),
                holder,
                hold.attempts(),
                hold.reason());
    }

    private static long orNever(long millis) {
        return millis == Long.MAX_VALUE ? -1 : millis;
    }
}
