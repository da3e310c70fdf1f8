package org.gridspace.client;

import java.rmi.RemoteException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import net.jini.core.entry.UnusableEntryException;
import org.gridspace.bookkeeping.ScheduledTime;
import org.gridspace.client.consumer.TestHooks;
import org.gridspace.client.session.ClientEnvironment;
import org.gridspace.client.session.SpaceRoutes;
import org.gridspace.common.StackTraces;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.gridspace.wire.ClaimRequest;
import org.jspecify.annotations.Nullable;

/**
 * Declares, runs and removes the schedule with one name. It is a single delayed entry, which its consumer replaces by the program's
 * entry and the next delayed one. Immutable.
 */
final class NamedSchedule {
    private static final Retry WITHOUT_END =
            Retry.attempts(Integer.MAX_VALUE).backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

    /** Short, because {@code readIfExists} also waits for an entry that has failed meanwhile, and could be removed. */
    private static final Duration HELD_WAIT = Duration.ofMillis(500);

    /** The schedule whose function this thread is running. */
    private static final ThreadLocal<@Nullable String> RUNNING = new ThreadLocal<>();

    private final TypedSpace space;
    private final String name;
    private final Query<ScheduledTime> entry;

    NamedSchedule(TypedSpace space, String name) {
        if (Objects.requireNonNull(name, "the name of a schedule must not be null")
                        .isEmpty()
                || name.length() > Schedule.MAX_NAME_LENGTH) {
            throw new IllegalArgumentException("the name of a schedule must have 1 to " + Schedule.MAX_NAME_LENGTH
                    + " characters, but has " + name.length());
        } else if (name.equals(RUNNING.get())) { // it would wait for itself
            throw new IllegalStateException("the function of the schedule " + name
                    + " cannot change that schedule; do so in the handler of the entry that it returns");
        }
        this.space = space;
        this.name = name;
        this.entry = Query.of(ScheduledTime.class).where("name").is(name);
    }

    EntryConsumer start(Schedule schedule, Function<? super Instant, ?> function) {
        Objects.requireNonNull(function, "the function of a schedule must not be null");
        requireRightToClaim();
        declare(schedule);
        var latest = new AtomicReference<>(schedule); // a restored space may have an earlier one, or none
        ConsumeOptions options = ConsumeOptions.builder().retry(WITHOUT_END).build();
        return space.consume(entry, options.onNewSpace(() -> declare(Objects.requireNonNull(latest.get()))), due -> {
            Schedule stored = Schedule.parse(Objects.requireNonNull(due.schedule));
            latest.set(stored);
            return run(stored, Objects.requireNonNull(due.dueMillis), function);
        });
    }

    /** Looks before it writes, because a full space may refuse even a write that it would skip. */
    private void declare(Schedule schedule) {
        String text = schedule.toString();
        long latest = ScheduleTiming.latestPlausibleMillis(schedule, Math.max(nowMillis(), spaceMillis()));
        space.remove(entry.where("dueMillis").greaterThan(latest));
        while (!exists(entry.where("schedule").is(text))
                && !space.write(first(schedule).unless(entry))) {
            removeOrWait(entry.where("schedule").isNot(text));
        }
    }

    /** Makes a claim that nothing matches, so that a member without the rights stores no schedule that it cannot run. */
    private void requireRightToClaim() {
        try {
            space.claim(entry.where("schedule").is(""), WITHOUT_END, Duration.ZERO)
                    .ifPresent(Claim::release);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new GridUnavailable("interrupted while declaring the schedule " + name, e);
        }
    }

    boolean remove() {
        while (exists(entry)) {
            if (removeOrWait(entry)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Changes the stored time to the present, and then ends the entry's delay. Whoever runs the schedule computes the next time
     * from the stored one, and so arrives at the time that was replaced. The first step alone changes no time of the schedule.
     */
    boolean runNow() {
        var operations = new ClaimOperations(space);
        SpaceQueries queries = operations.client().queries();
        Row row = find(queries);
        if (row == null || row.hold().keeping() != Row.Keeping.DELAYED) {
            return row != null || exists(entry);
        }
        ScheduledTime stored = unpack(row);
        long due = Objects.requireNonNull(stored.dueMillis);
        if (row.hold().reason().isEmpty()) { // otherwise its time has come, and the function has failed
            Schedule schedule = Schedule.parse(Objects.requireNonNull(stored.schedule));
            // This is the present, unless the clock has been set back behind a time that has already come.
            due = Math.min(due, schedule.latestMillis(spaceMillis(), due - 1) + 1);
            stored.dueMillis = due;
            RemoteTypedSpace.await(
                    queries.replace(row.entry(), RemoteTypedSpace.pack(stored).fields()));
        }
        operations.endDelays(entry.where("dueMillis").is(due), ClaimRequest.EndDelay.Kind.ADVANCE);
        return true;
    }

    /** Returns the schedule's entry with its complete values, or null if there is none or it has just been replaced. */
    private @Nullable Row find(SpaceQueries queries) {
        var named = new Filter.Test(
                "name", Filter.Comparison.IS, SpaceClients.codec().encode(name));
        var filter = new Filter(ScheduledTime.class.getName(), List.of(named));
        Answer.Page page = look(queries, new Question.Browse(filter, 0, false, 1));
        while (page.rows().isEmpty() && !page.end()) {
            page = look(queries, new Question.Browse(filter, page.reached(), false, 1));
        }
        return page.rows().stream()
                .flatMap(row -> look(queries, new Question.Inspect(row.entry())).rows().stream())
                .findFirst()
                .orElse(null);
    }

    private static Answer.Page look(SpaceQueries queries, Question question) {
        return RemoteTypedSpace.await(queries.look(question, Answer.Page.class));
    }

    private static ScheduledTime unpack(Row row) {
        byte[] fields =
                PackedFields.pack(row.cells().stream().map(FieldPreview::shown).toArray(byte[][]::new));
        try {
            return (ScheduledTime) SpaceClients.codec()
                    .unpack(new PackedEntry(SpaceClients.codec().typeOf(ScheduledTime.class), fields));
        } catch (UnusableEntryException e) {
            throw TypedExceptionTranslator.translate(e);
        }
    }

    private boolean exists(Query<ScheduledTime> query) {
        return space.count(query).total() > 0;
    }

    /** Removes the entry and returns true, or waits a little while a consumer has it. */
    private boolean removeOrWait(Query<ScheduledTime> query) {
        if (space.remove(query) + space.removeDead(query) > 0) {
            return true;
        }
        try {
            space.readIfExists(query, HELD_WAIT);
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new GridUnavailable("interrupted while a program was running the schedule " + name, e);
        }
    }

    /** Follows the stored schedule, because another program may have declared it later than this one. */
    private List<Object> run(Schedule schedule, long storedMillis, Function<? super Instant, ?> function) {
        long startNanos = environment().nanoTime();
        ScheduleTiming timing = ScheduleTiming.of(schedule, storedMillis, nowMillis(), this::spaceMillis);
        RUNNING.set(name);
        try {
            Object result = function.apply(Instant.ofEpochMilli(timing.dueMillis()));
            Objects.requireNonNull(result, "the function of a schedule must return an entry");
            var results = new ArrayList<Object>(result instanceof Collection<?> several ? several : List.of(result));
            long spentMillis = TimeUnit.NANOSECONDS.toMillis(environment().nanoTime() - startNanos);
            results.add(next(schedule, Math.max(0, timing.delayMillis() - spentMillis), timing.nextMillis()));
            return results;
        } catch (RuntimeException e) {
            boolean isRejected = StackTraces.causes(e).stream().anyMatch(Reject.class::isInstance);
            throw isRejected
                    ? new IllegalStateException("the schedule " + name + " cannot be rejected: " + e.getMessage())
                    : new IllegalStateException("the function of the schedule " + name + " has failed", e);
        } finally {
            RUNNING.remove();
        }
    }

    private Write first(Schedule schedule) {
        return next(schedule, Write.Due.UNTIL_THE_TIME, schedule.nextMillis(nowMillis()));
    }

    private Write next(Schedule schedule, long delayMillis, long dueMillis) {
        return Write.of(new ScheduledTime(name, schedule.toString(), dueMillis))
                .due(new Write.Due(delayMillis, dueMillis));
    }

    /** Returns the space's time of day. In a test that advances the time, that is the program's. */
    private long spaceMillis() {
        if (TestHooks.of(space.standard().address().spaceId()) != null) {
            return nowMillis();
        }
        try {
            CompletableFuture<Long> time = space.standard().client().queries().timeOfDayMillis();
            environment().await(time, Long.MAX_VALUE);
            return BlockingCalls.await(time);
        } catch (RemoteException e) {
            throw TypedExceptionTranslator.translate(e);
        }
    }

    private ClientEnvironment environment() {
        return SpaceRoutes.environment(space.standard().address().spaceId());
    }

    private long nowMillis() {
        return TestHooks.timeOfDayMillis(space.standard().address().spaceId());
    }
}
