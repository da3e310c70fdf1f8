package org.gridspace.spring;

import java.rmi.RemoteException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import net.jini.core.lease.UnknownLeaseException;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.SpaceQueries;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.wire.ClaimRequest.EndDelay;
import org.gridspace.wire.ClaimRequest.Throttle;
import org.jspecify.annotations.Nullable;

/**
 * Lists dead entries and makes the endpoint's changes, with the console's requests. It touches only the application's entries. Each
 * method blocks, and throws {@link IllegalArgumentException} if its subject does not exist. Immutable.
 */
final class QueueEditor {
    private final SpaceClient client;
    private final SpaceQueries space;

    QueueEditor(SpaceClient client) {
        this.client = client;
        this.space = client.queries();
    }

    /** A dead entry. */
    record Dead(long number, PackedEntry entry, int attempts, String reason) {}

    /** Returns the dead entries after a number, oldest first, of a class and its subclasses, or with null, of all classes. */
    Stream<Dead> dead(@Nullable String className, long after) {
        if (className != null) {
            requireQueue(className);
        }
        return Stream.iterate(
                        deadAfter(after),
                        page -> !page.isEmpty(),
                        page -> deadAfter(page.get(page.size() - 1).entry().entryId()))
                .flatMap(List::stream)
                .map(each -> new Dead(
                        each.entry().entryId(),
                        new PackedEntry(
                                SpaceReport.typeOf(space, each.entry().typeId()),
                                each.entry().fields()),
                        each.failedAttempts(),
                        each.reason()))
                .filter(each -> isOfTheApplication(each.entry().type())
                        && (className == null || each.entry().type().isOrExtends(className)));
    }

    private List<AttemptedEntry> deadAfter(long entry) {
        return space.deadEntries(EntryType.ANY, entry).join();
    }

    private static boolean isOfTheApplication(EntryType type) {
        return !type.isJobEntry() && !type.isBookkeeping();
    }

    /** Applies an action to an entry, and returns false if the entry is not in a state to which the action applies. */
    boolean changeEntry(String action, long entry) throws RemoteException {
        Row.Hold hold = SpaceReport.inspect(space, entry)
                .filter(row -> isOfTheApplication(SpaceReport.typeOf(space, row.type())))
                .orElseThrow(() -> new IllegalArgumentException("the application has no entry " + entry))
                .hold();
        boolean isDead = hold.keeping() == Row.Keeping.DEAD;
        return switch (action) {
            case "retry" ->
                isDead
                        ? space.revive(entry, false).join()
                        : !hold.reason().isEmpty()
                                && space.endDelay(entry, EndDelay.Kind.ADVANCE).join();
            case "give-up" -> space.endDelay(entry, EndDelay.Kind.GIVE_UP).join();
            case "remove" -> isDead ? space.revive(entry, true).join() : removeWaiting(entry, hold);
            default -> throw new IllegalArgumentException("the actions for an entry are retry, give-up and remove");
        };
    }

    private boolean removeWaiting(long entry, Row.Hold hold) throws RemoteException {
        if (hold.keeping() != Row.Keeping.FREE && hold.keeping() != Row.Keeping.DELAYED) {
            return false;
        }
        try {
            space.leaseOf(entry).cancel();
            return true;
        } catch (UnknownLeaseException e) {
            return false;
        }
    }

    /** Applies an action to a class and its subclasses, and returns the number of entries that have changed. */
    long changeClass(String action, String className) {
        requireQueue(className);
        return switch (action) {
            case "retry" -> SpaceClients.retry(SpaceClients.typed(client), className) + revive(className, false);
            case "remove-dead" -> revive(className, true);
            case "pause" -> throttle(className, Throttle.Kind.PAUSE);
            case "resume" -> throttle(className, Throttle.Kind.RESUME);
            default ->
                throw new IllegalArgumentException("the actions for a class are retry, remove-dead, pause and resume");
        };
    }

    /** A class may be paused or limited before its first entry is written. */
    private void requireQueue(String className) {
        if (client.census().join().stream()
                        .noneMatch(each ->
                                isOfTheApplication(each.type()) && each.type().isOrExtends(className))
                && space.look(new Question.Flows(), Answer.Flows.class).join().throttles().stream()
                        .noneMatch(each -> each.className().equals(className))) {
            throw new IllegalArgumentException(
                    "the space has no queue of that class; give the full name from the list of queues");
        }
    }

    private long revive(String className, boolean removes) {
        List<CompletableFuture<Boolean>> changes = dead(className, 0)
                .map(each -> space.revive(each.number(), removes))
                .toList();
        return changes.stream().filter(CompletableFuture::join).count();
    }

    private long throttle(String className, Throttle.Kind kind) {
        SpaceClients.throttle(client, className, kind, 0, 0);
        return 0;
    }

    /** Makes a schedule due once now. */
    void changeSchedule(String action, String name) {
        if (!action.equals("run")) {
            throw new IllegalArgumentException("the action for a schedule is run");
        } else if (!SpaceClients.runSchedule(SpaceClients.typed(client), name)) {
            throw new IllegalArgumentException("the space has no schedule of that name");
        }
    }
}
