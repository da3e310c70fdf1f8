package org.gridspace.admin.queue;

import static org.gridspace.common.QuantityFormat.count;
import static org.gridspace.common.QuantityFormat.time;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.gridspace.admin.field.RowFields;
import org.gridspace.admin.finding.Finding;
import org.gridspace.bookkeeping.ScheduledTime;
import org.gridspace.client.Schedule;
import org.gridspace.client.SpaceClient;
import org.gridspace.common.Texts;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;

/**
 * A schedule and its next time. Immutable.
 *
 * @param times the cron expression with its zone, or the period
 * @param dueMillis the next due time, in milliseconds since the epoch; it is in the past while the schedule is late
 * @param leftMillis the time until then by the space's time of day, or 0 if the schedule is due
 * @param failure why the schedule's function has last failed for that time, or empty
 */
public record ScheduleSummary(String name, String times, long dueMillis, long leftMillis, String failure) {
    private static final long LATE_MILLIS = 30_000;
    private static final int MAX_TEXT = 200;
    private static final int MAX_ALERTS = 3;

    /** Returns all schedules by name. */
    public static CompletableFuture<List<ScheduleSummary>> read(SpaceClient space, long timeOfDayMillis) {
        return rowsAfter(space, 0, new ArrayList<>()).thenCompose(rows -> {
            var each = rows.stream()
                    .map(row -> row.completed(space, "name", "schedule"))
                    .toList();
            return CompletableFuture.allOf(each.toArray(CompletableFuture[]::new))
                    .thenApply(done -> each.stream()
                            .map(entry -> of(entry.join(), timeOfDayMillis))
                            .collect(Collectors.toMap(
                                    ScheduleSummary::name, one -> one, (_, newer) -> newer, TreeMap::new)))
                    .thenApply(byName ->
                            List.copyOf(byName.values())); // a schedule that has just fired can be on two pages
        });
    }

    private static CompletableFuture<List<RowFields>> rowsAfter(SpaceClient space, long entry, List<RowFields> rows) {
        var all = new Filter(ScheduledTime.class.getName(), List.of());
        return space.queries()
                .look(new Question.Browse(all, entry, false, Question.MOST_LINES), Answer.Page.class)
                .thenCompose(page -> RowFields.in(space, page).thenCompose(found -> {
                    rows.addAll(found);
                    return page.end()
                            ? CompletableFuture.completedFuture(rows)
                            : rowsAfter(space, page.reached(), rows);
                }));
    }

    private static ScheduleSummary of(RowFields entry, long timeOfDayMillis) {
        long due = Math.max(0, Objects.requireNonNullElse(entry.number("dueMillis"), 0L));
        return new ScheduleSummary(
                Texts.shortened(Objects.requireNonNullElse(entry.text("name"), ""), Schedule.MAX_NAME_LENGTH),
                timesOf(Objects.requireNonNullElse(entry.text("schedule"), "")),
                due,
                Math.max(0, due - timeOfDayMillis),
                failureOf(entry.row().hold()));
    }

    /** Returns the time by which schedules are late. A schedule can follow its program's clock, so the host's clock alone does not decide. */
    public static long nowMillis(long timeOfDayMillis) {
        return Math.min(timeOfDayMillis, System.currentTimeMillis());
    }

    /** Returns the time for which the schedule has been due without writing its entry, or 0. */
    public long lateMillis(long nowMillis) {
        return Math.max(0, nowMillis - dueMillis);
    }

    /** Turns a stored text such as {@code every PT1H30M} into {@code every 1h 30m}. */
    private static String timesOf(String stored) {
        return stored.startsWith("every PT")
                ? shown(stored.replace("PT", "")
                        .replaceAll("([HM])(?=\\d)", "$1 ")
                        .toLowerCase(Locale.ROOT))
                : shown(stored);
    }

    private static String failureOf(Row.Hold hold) {
        return hold.attempts() == 0 ? "" : shown(hold.reason());
    }

    private static String shown(String text) {
        return Texts.cleaned(text, MAX_TEXT);
    }

    /** Returns alerts for the schedules that are late. */
    public static List<Finding> alerts(List<ScheduleSummary> schedules, long nowMillis) {
        List<Finding> late = schedules.stream()
                .flatMap(each -> each.alert(each.lateMillis(nowMillis)).stream())
                .toList();
        var alerts = new ArrayList<>(late.subList(0, Math.min(late.size(), MAX_ALERTS)));
        if (late.size() > MAX_ALERTS) {
            String summary = count(late.size() - MAX_ALERTS, "more schedule is", "more schedules are") + " late.";
            alerts.add(Finding.of(Finding.WARN, summary, ""));
        }
        return alerts;
    }

    private Optional<Finding> alert(long lateMillis) {
        return lateMillis < LATE_MILLIS
                ? Optional.empty()
                : Optional.of(Finding.of(
                        Finding.WARN,
                        "The schedule “" + shown(name) + "” was due " + time(lateMillis)
                                + " ago, and has not written its entry.",
                        failure.isEmpty()
                                ? "Start a program that declares it, or remove it with TypedSpace.unschedule."
                                : "Its function has failed with “" + failure + "”."));
    }
}
