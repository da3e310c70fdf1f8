package org.gridspace.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gridspace.admin.queue.SpaceAccount;
import org.gridspace.bookkeeping.ScheduledTime;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceQueries;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;

/**
 * The state of a space at one moment, as the endpoint, the gauges and the log show it. Immutable.
 *
 * @param schedules up to 256 schedules
 * @param throttles the limits and pauses
 */
record SpaceReport(SpaceAccount account, List<Due> schedules, List<Answer.Throttle> throttles) {
    /** @param lateMillis the time for which the schedule has been due without writing its entry, or 0 */
    record Due(String name, String times, long dueMillis, long lateMillis) {}

    /** Asks the space, and blocks until it has answered. */
    static SpaceReport read(SpaceClient client) {
        SpaceQueries space = client.queries();
        return new SpaceReport(
                SpaceAccount.read(client).join(),
                schedules(space),
                space.look(new Question.Flows(), Answer.Flows.class).join().throttles());
    }

    private static List<Due> schedules(SpaceQueries space) {
        var all = new Filter(ScheduledTime.class.getName(), List.of());
        List<Row> rows = space.look(new Question.Browse(all, 0, false, Question.MOST_LINES), Answer.Page.class)
                .join()
                .rows();
        // A schedule can follow its program's clock, so it is not late by the host's clock alone.
        long nowMillis =
                Math.min(System.currentTimeMillis(), space.timeOfDayMillis().join());
        List<Due> schedules = new ArrayList<>();
        for (Row row : rows) {
            Map<String, ?> fields = fieldsOf(space, row);
            if (fields.get("name") instanceof String name && fields.get("dueMillis") instanceof Long due) {
                schedules.add(new Due(name, String.valueOf(fields.get("schedule")), due, Math.max(0, nowMillis - due)));
            }
        }
        return schedules;
    }

    /** A list cuts long values off, so such an entry is read again. */
    private static Map<String, ?> fieldsOf(SpaceQueries space, Row listed) {
        Row row = listed.cells().stream().allMatch(FieldPreview::isWhole)
                ? listed
                : inspect(space, listed.entry()).orElse(listed);
        byte[] values =
                PackedFields.pack(row.cells().stream().map(FieldPreview::shown).toArray(byte[][]::new));
        return FieldValueTextConverter.describe(new PackedEntry(typeOf(space, row.type()), values));
    }

    /** Returns the entry with a number, if it exists. */
    static Optional<Row> inspect(SpaceQueries space, long entry) {
        return space.look(new Question.Inspect(entry), Answer.Page.class).join().rows().stream()
                .findFirst();
    }

    static EntryType typeOf(SpaceQueries space, int type) {
        return space.typesOf(List.of(type)).join().getOrDefault(type, EntryType.ANY);
    }
}
