package org.gridspace.admin.action;

import java.rmi.RemoteException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import net.jini.core.lease.UnknownLeaseException;
import org.gridspace.access.Right;
import org.gridspace.admin.field.RowFields;
import org.gridspace.admin.queue.ClaimLimit;
import org.gridspace.admin.session.Answers;
import org.gridspace.admin.session.ConsolePermissions;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Row;
import org.gridspace.wire.ClaimRequest.EndDelay;
import org.gridspace.wire.ClaimRequest.Throttle;

/**
 * Changes the queues of a space. To <em>retry</em> makes an entry due that waits for its next attempt, and keeps its count of failures. To
 * <em>revive</em> gives a dead entry all its attempts again. A class name includes the subclasses. Each method blocks, and throws {@link
 * UnknownSubject} if its subject does not exist. Thread-safe.
 *
 * @param user the rights of the user, who may have fewer than this process
 * @param timeoutMillis the time for which the space may be silent; after a timeout, a change may still take effect
 */
public record QueueActions(SpaceClient space, ConsolePermissions user, long timeoutMillis) {
    /** Creates the actions with the rights of this process. They wait as long as the session lasts. */
    public QueueActions(SpaceClient space) {
        this(space, ConsolePermissions.AS_THIS_PROCESS, Long.MAX_VALUE);
    }

    /** Returns the actions for a user of the console, whose few threads must not wait for a space that has stalled. */
    public static QueueActions inConsole(SpaceClient space, ConsolePermissions user) {
        return new QueueActions(space, user, Answers.TIMEOUT_MILLIS);
    }

    private <T> T await(CompletableFuture<T> answer) {
        return answer.copy().orTimeout(timeoutMillis, TimeUnit.MILLISECONDS).join();
    }

    /** Makes a blocking call, which may take many requests, and waits for it as long as the space answers. */
    private <T> T whileAnswering(Supplier<T> call) {
        CompletableFuture<T> result = CompletableFuture.supplyAsync(call, Thread::startVirtualThread);
        while (!result.handle((_, _) -> true)
                .completeOnTimeout(false, timeoutMillis, TimeUnit.MILLISECONDS)
                .join()) {
            await(space.queries().timeOfDayMillis());
        }
        if (result.isCompletedExceptionally() && result.exceptionNow() instanceof RuntimeException failure) {
            throw failure;
        }
        return result.join();
    }

    /** Returns whether a type is one of the user's, and not one with which Gridspace keeps jobs or schedules. */
    public static boolean isOfTheApplication(EntryType type) {
        return !type.isJobEntry() && !type.isBookkeeping();
    }

    /** Checks that the space has a class, or has paused or limited it before its first entry was written. A census is the last resort. */
    public void requireQueue(String className) {
        Predicate<EntryType> isMeant = type ->
                isOfTheApplication(type) && type.isOrExtends(className) && !className.equals(EntryType.ANY.className());
        if (space.queries().knownTypes().stream().noneMatch(isMeant)
                && await(space.queries().throttles()).stream()
                        .noneMatch(each -> each.className().equals(className))
                && await(space.census()).stream().noneMatch(each -> isMeant.test(each.type()))) {
            throw new UnknownSubject(
                    "The space has no queue of that class. Give the full name from the list of queues.");
        }
    }

    /** Pauses, resumes or limits the claims of a class. */
    public void throttle(String className, Throttle.Kind kind, ClaimLimit limit) {
        user.require(Right.TAKE);
        requireQueue(className);
        whileAnswering(() -> {
            SpaceClients.throttle(space, className, kind, limit.claims(), limit.periodMillis());
            return true;
        });
    }

    /** Retries the failed entries of a class in all its versions, and returns their number. */
    public long retry(String className) {
        user.require(Right.TAKE);
        requireQueue(className);
        return whileAnswering(() -> SpaceClients.retry(SpaceClients.typed(space), className));
    }

    /** Retries the matching failed entries, and returns their number. */
    public long retry(Query<?> query) {
        return endDelays(query, EndDelay.Kind.RETRY);
    }

    /** Retries an entry. Returns false unless it waits for a retry or is postponed. */
    public boolean retry(long entry) {
        return endDelay(entry, EndDelay.Kind.ADVANCE);
    }

    /** Makes the matching entries dead that wait for a retry or are postponed, and returns their number. */
    public long giveUp(Query<?> query) {
        return endDelays(query, EndDelay.Kind.GIVE_UP);
    }

    /** Makes an entry dead. Returns false unless it waits for a retry or is postponed. */
    public boolean giveUp(long entry) {
        return endDelay(entry, EndDelay.Kind.GIVE_UP);
    }

    private long endDelays(Query<?> query, EndDelay.Kind kind) {
        user.require(Right.TAKE);
        return whileAnswering(() -> SpaceClients.endDelays(SpaceClients.typed(space), query, kind));
    }

    private boolean endDelay(long entry, EndDelay.Kind kind) {
        user.require(Right.TAKE);
        RowFields found = entry(entry);
        if (found.type().isBookkeeping()) {
            throw new IllegalArgumentException(
                    "Entry #" + entry + " belongs to Gridspace itself, so it was not changed.");
        }
        return !found.row().hold().reason().isEmpty() && await(space.queries().endDelay(entry, kind));
    }

    /** Removes an entry that is free or delayed. Returns false if it is in another state. */
    public boolean removeWaiting(long entry) throws RemoteException {
        user.require(Right.TAKE);
        RowFields found = entry(entry);
        user.requireToChange(found.type());
        Row.Keeping keeping = found.row().hold().keeping();
        if (keeping != Row.Keeping.FREE && keeping != Row.Keeping.DELAYED) {
            return false;
        }
        try {
            space.queries().leaseOf(entry).cancel();
            return true;
        } catch (UnknownLeaseException e) {
            throw entryNotFound(entry);
        }
    }

    /** Revives those of the entries that are still dead, and returns their number. */
    public long revive(List<Long> entries) {
        user.require(Right.WRITE);
        return endDeaths(entries, false);
    }

    /** Removes those of the entries that are still dead, and returns their number. */
    public long removeDead(List<Long> entries) {
        return endDeaths(entries, true);
    }

    /** Sends one request per entry, because a range of numbers could include an entry that has only just died. */
    private long endDeaths(List<Long> entries, boolean removes) {
        user.require(Right.TAKE);
        List<CompletableFuture<Boolean>> changes = entries.stream()
                .map(entry -> space.queries().revive(entry, removes))
                .toList();
        return changes.stream().filter(this::await).count();
    }

    /** Makes a schedule due once now, unless it already is. Its later times stay. */
    public void runSchedule(String name) {
        user.require(Right.TAKE);
        user.require(Right.WRITE);
        if (!whileAnswering(() -> SpaceClients.runSchedule(SpaceClients.typed(space), name))) {
            throw new UnknownSubject("The space has no schedule of that name.");
        }
    }

    /** Returns an entry that exists. */
    public RowFields entry(long entry) {
        return find(entry).orElseThrow(() -> entryNotFound(entry));
    }

    /** Returns an entry, unless it is gone. */
    public Optional<RowFields> find(long entry) {
        return await(RowFields.find(space, entry));
    }

    /** Returns the exception for an entry that is gone. */
    public static UnknownSubject entryNotFound(long entry) {
        return new UnknownSubject("Entry #" + entry + " no longer exists: it was taken, or its lease expired.");
    }
}
