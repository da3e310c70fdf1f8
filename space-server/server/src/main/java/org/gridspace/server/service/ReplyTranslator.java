package org.gridspace.server.service;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/** Translates engine outcomes and events into protocol replies. */
final class ReplyTranslator {
    private ReplyTranslator() {}

    /**
     * Returns the reply for an outcome other than {@link CommandOutcome.Blocked}. {@code nowMillis} is used to convert lease
     * expiry times into remaining durations.
     *
     * @param whole returns the entry with all its values, given an entry or its head
     */
    static Reply of(long sequence, CommandOutcome outcome, long nowMillis, UnaryOperator<FoundEntry> whole) {
        if (outcome instanceof CommandOutcome.Found found) {
            byte[] fields = whole.apply(found.entry()).wholeFields();
            return new Reply.Found(sequence, found.entryId(), found.typeId(), fields, found.transaction());
        } else if (outcome instanceof CommandOutcome.Written written) {
            return new Reply.Written(
                    sequence, written.entryId(), remainingMillis(written.expiresAtMillis(), nowMillis));
        } else if (outcome instanceof CommandOutcome.NothingFound) {
            return new Reply.NothingFound(sequence);
        } else if (outcome instanceof CommandOutcome.Done) {
            return new Reply.Done(sequence);
        } else if (outcome instanceof CommandOutcome.Refused refused) {
            return new Reply.Refused(sequence, refused.reason(), refused.detail());
        } else if (outcome instanceof CommandOutcome.Withdrawn) {
            return new Reply.Withdrawn(sequence);
        }
        return ofRareOutcome(sequence, outcome, nowMillis, whole);
    }

    /** Returns whether an outcome has entries that are on disk. */
    static boolean hasHeads(CommandOutcome.Retained outcome) {
        if (outcome instanceof CommandOutcome.Found found) {
            return found.entry().stored() != null;
        } else if (outcome instanceof CommandOutcome.Attempted attempted) {
            return hasHeads(attempted.entries(), AttemptedEntry::entry);
        } else if (outcome instanceof CommandOutcome.FoundBatch found) {
            return hasHeads(found.entries(), entry -> entry);
        }
        return outcome instanceof CommandOutcome.ContentsPage page && hasHeads(page.entries(), entry -> entry);
    }

    private static <T> boolean hasHeads(List<T> items, Function<T, FoundEntry> entryOf) {
        for (int i = 0; i < items.size(); i++) {
            if (entryOf.apply(items.get(i)).stored() != null) {
                return true;
            }
        }
        return false;
    }

    /** Copies the list only if it has heads, since most replies have none. */
    private static List<FoundEntry> all(List<FoundEntry> entries, UnaryOperator<FoundEntry> whole) {
        return hasHeads(entries, entry -> entry) ? entries.stream().map(whole).toList() : entries;
    }

    private static List<AttemptedEntry> allAttempted(List<AttemptedEntry> entries, UnaryOperator<FoundEntry> whole) {
        return hasHeads(entries, AttemptedEntry::entry)
                ? entries.stream()
                        .map(each -> new AttemptedEntry(
                                whole.apply(each.entry()), each.transaction(), each.failedAttempts(), each.reason()))
                        .toList()
                : entries;
    }

    private static Reply ofRareOutcome(
            long sequence, CommandOutcome outcome, long nowMillis, UnaryOperator<FoundEntry> whole) {
        if (outcome instanceof CommandOutcome.Committed committed) {
            return new Reply.Committed(sequence, committed.entryIds());
        } else if (outcome instanceof CommandOutcome.Attempted attempted) {
            return new Reply.Attempted(sequence, allAttempted(attempted.entries(), whole));
        } else if (outcome instanceof CommandOutcome.WrittenBatch written) {
            long[] leases = new long[written.entryIds().length];
            Arrays.setAll(leases, i -> remainingMillis(written.expiresAtMillis()[i], nowMillis));
            return new Reply.WrittenBatch(sequence, written.entryIds(), leases);
        } else if (outcome instanceof CommandOutcome.FoundBatch found) {
            return new Reply.FoundBatch(sequence, all(found.entries(), whole));
        } else if (outcome instanceof CommandOutcome.ContentsPage page) {
            return new Reply.ContentsPage(
                    sequence,
                    page.contents(),
                    remainingMillis(page.expiresAtMillis(), nowMillis),
                    page.last(),
                    all(page.entries(), whole));
        } else if (outcome instanceof CommandOutcome.Registered registered) {
            return new Reply.Registered(
                    sequence,
                    registered.registration(),
                    registered.sequenceNumber(),
                    remainingMillis(registered.expiresAtMillis(), nowMillis));
        } else if (outcome instanceof CommandOutcome.Inherited inherited) {
            return new Reply.Inherited(sequence, inherited.registrations());
        } else if (outcome instanceof CommandOutcome.Granted granted) {
            return new Reply.Granted(sequence, remainingMillis(granted.expiresAtMillis(), nowMillis));
        } else if (outcome instanceof CommandOutcome.Counted counted) {
            return new Reply.Counted(sequence, counted.counts());
        } else if (outcome instanceof CommandOutcome.Begun begun) {
            return new Reply.Begun(sequence, begun.transaction(), remainingMillis(begun.expiresAtMillis(), nowMillis));
        } else if (outcome instanceof CommandOutcome.Settled settled) {
            return new Reply.Settled(sequence, settled.state(), settled.complete());
        } else if (outcome instanceof CommandOutcome.Enlisted enlisted) {
            return new Reply.Enlisted(sequence, enlisted.transaction());
        } else if (outcome instanceof CommandOutcome.StateIs is) {
            return new Reply.StateIs(sequence, is.state());
        }
        return ofSessionLockOrHeap(sequence, outcome);
    }

    private static Reply ofSessionLockOrHeap(long sequence, CommandOutcome outcome) {
        if (outcome instanceof CommandOutcome.SessionOpened opened) {
            return new Reply.SessionOpened(sequence, opened.leaseMillis());
        } else if (outcome instanceof CommandOutcome.TypeDefined defined) {
            return new Reply.TypeDefined(sequence, defined.typeId());
        } else if (outcome instanceof CommandOutcome.TypeIs typeIs) {
            return new Reply.TypeIs(sequence, typeIs.type());
        } else if (outcome instanceof CommandOutcome.LockGranted granted) {
            return new Reply.LockGranted(sequence, granted.token(), granted.signalled());
        } else if (outcome instanceof CommandOutcome.Synced synced) {
            return new Reply.Synced(sequence, synced.news());
        } else if (outcome instanceof CommandOutcome.HeapRead read) {
            return new Reply.HeapRead(sequence, read.stretch());
        } else if (outcome instanceof CommandOutcome.HeapIs found) {
            return new Reply.HeapIs(sequence, found.heap());
        } else if (outcome instanceof CommandOutcome.Census census) {
            return new Reply.Census(
                    sequence,
                    census.counts().stream()
                            .map(count -> new Reply.Census.Line(count.type(), count.entries()))
                            .toList());
        }
        throw new IllegalStateException(
                "internal error: no reply message is defined for the outcome " + outcome.getClass());
    }

    /** Returns the protocol message for an event, given its whole entry. */
    static Reply of(Completions.Event event, @Nullable FoundEntry entry) {
        return new Reply.Event(
                0, event.number(), event.registration(), event.sequenceNumber(), event.visibility(), entry);
    }

    private static long remainingMillis(long expiresAtMillis, long nowMillis) {
        return expiresAtMillis == Long.MAX_VALUE ? Long.MAX_VALUE : Math.max(0, expiresAtMillis - nowMillis);
    }
}
