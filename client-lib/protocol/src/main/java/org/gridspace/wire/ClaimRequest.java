package org.gridspace.wire;

import java.util.List;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RetryPolicy;

/** A request that concerns claimed, delayed or dead entries. None of these requests affects job entries. */
public sealed interface ClaimRequest extends Operation {
    /** The first protocol version with these requests. */
    int SINCE = 6;

    /** The first protocol version with conditional writes, grouped claims and limits, and with removing and counting by a template. */
    int CONDITIONS_SINCE = 7;

    /** The first protocol version in which a write can name the time of day at which it is due. */
    int TIME_OF_DAY_SINCE = 8;

    /** The first protocol version in which a claim can allow several entries of a group at a time. */
    int GROUP_LIMIT_SINCE = 8;

    /** The first protocol version and feature level at which a crash uses no attempt of the entries that were claimed ahead. */
    int FREE_AHEAD_SINCE = 7;

    @Override
    default int since() {
        return SINCE;
    }

    /**
     * Takes matching entries, each under a transaction of its own that lasts as long as the session, and blocks until there
     * is one. {@link Request.Commit} finishes such a claim, and {@link Request.Abort} undoes it without counting an
     * attempt. Reply: {@link Reply.Attempted}, {@link Reply.NothingFound} or {@link Reply.Withdrawn}.
     *
     * @param count the number of entries that the client can start on at once; may be 0 only without a timeout
     * @param ahead the number of further entries. These end before the first entry that has failed before, or that was
     *     claimed ahead by a session that has expired. From feature level 7, such an expiry uses none of their attempts
     * @param groupField the index of the field whose values divide the matches into groups, or {@link #NO_GROUPS}
     * @param groupLimit the number of a group's entries that may be held at a time, up to {@link #MAX_GROUP_LIMIT}; 1 without groups
     */
    record Claim(
            long sequence,
            EncodedTemplate template,
            long timeoutMillis,
            RetryPolicy retry,
            int count,
            int ahead,
            int groupField,
            int groupLimit)
            implements ClaimRequest, Operation.Searching, Operation.Waiting, Operation.Acquiring {
        /** The group field of a claim that may get any match. */
        public static final int NO_GROUPS = -1;

        /** The largest limit for a group. */
        public static final int MAX_GROUP_LIMIT = 10_000;

        /** Creates a claim without groups. */
        public Claim(
                long sequence, EncodedTemplate template, long timeoutMillis, RetryPolicy retry, int count, int ahead) {
            this(sequence, template, timeoutMillis, retry, count, ahead, NO_GROUPS, 1);
        }

        @Override
        public int since() {
            return groupField == NO_GROUPS ? SINCE : groupLimit == 1 ? CONDITIONS_SINCE : GROUP_LIMIT_SINCE;
        }

        @Override
        public Claim after(long waitedMillis) {
            return new Claim(sequence, template, left(waitedMillis), retry, count, ahead, groupField, groupLimit);
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.claims().claim(this, context);
        }
    }

    /**
     * Ends a claim without a commit. Reply: {@link Reply.Done}.
     *
     * @param delayMillis the time after which the entry is available again, for the kinds that use it
     * @param reason 1 to {@link RequestLimits#REASON_CHARS} characters
     */
    record Release(long sequence, long transaction, Kind kind, long delayMillis, String reason)
            implements ClaimRequest, Operation.Deduplicated {
        /** The effect on the entry. The ordinal is sent and stored, so only append constants. */
        public enum Kind {
            /** The attempt counts, and the claim's policy determines the delay. */
            FAILED,
            /** The attempt counts, and the request has the delay. */
            FAILED_WITH_DELAY,
            /** The attempt counts, and the entry is dead even if it has attempts left. */
            REJECTED,
            /** No attempt counts, and the request has the delay. */
            POSTPONED,
            /** Like {@link #POSTPONED}, for an entry that the client could not read. The claim does not count toward a limit. */
            UNREAD;

            /** Returns whether the entry loses an attempt. */
            public boolean usesAttempt() {
                return this != POSTPONED && this != UNREAD;
            }
        }

        /** The first protocol version and feature level with {@link Kind#UNREAD}. */
        public static final int UNREAD_SINCE = 9;

        @Override
        public int since() {
            return kind == Kind.UNREAD ? UNREAD_SINCE : ClaimRequest.super.since();
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.claims().release(this, context);
        }
    }

    /**
     * Undoes the take of entries that the client cannot hand to its program. They keep their IDs and leases. Reply:
     * {@link Reply.Committed} with the IDs of those that have returned, which excludes expired entries and the transaction's
     * own writes.
     *
     * @param take the sequence number of the take, which the client must not have acknowledged yet
     * @param transaction the transaction of the take, or 0
     * @param reason makes the entries dead, with up to {@link RequestLimits#REASON_CHARS} characters; if empty, they are ready
     */
    record GiveBack(long sequence, long take, long transaction, long[] entryIds, String reason)
            implements ClaimRequest, Operation.Deduplicated {
        /** The first protocol version and feature level with this request. */
        public static final int SINCE = 9;

        @Override
        public int since() {
            return SINCE;
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.claims().giveBack(this, context);
        }
    }

    /** Writes an entry that is absent until a delay has passed. Its lease starts then. Reply: {@link Reply.Written}. */
    record WriteAfter(long sequence, NewEntry entry, long delayMillis)
            implements ClaimRequest, Operation.Deduplicated, Operation.Guardable {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.claims().writeAfter(this, context);
        }
    }

    /**
     * Writes entries in one step, each with its own delay and conditions. Reply: {@link Reply.Committed} with the ID of each
     * entry, or 0 if it was skipped.
     *
     * @param claim the transaction of a claim that is committed first, or 0
     */
    record WriteIf(long sequence, long claim, List<ConditionalEntry> entries)
            implements ClaimRequest, Operation.Deduplicated, Operation.Guardable {
        /** Copies the list. */
        public WriteIf {
            entries = List.copyOf(entries);
        }

        @Override
        public int since() {
            for (ConditionalEntry each : entries) {
                if (each.timeMillis() != 0) {
                    return TIME_OF_DAY_SINCE;
                }
            }
            return CONDITIONS_SINCE;
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.claims().writeIf(this, context);
        }
    }

    /**
     * Removes the oldest {@link RequestLimits#CLAIMED_ENTRIES} matching entries that are ready or delayed, and that no
     * transaction has read. Reply: {@link Reply.Committed} with their IDs in ascending order.
     *
     * @param afterEntryId the last entry that the previous request has removed; 0 for none
     */
    record Remove(long sequence, EncodedTemplate template, long afterEntryId)
            implements ClaimRequest, Operation.Deduplicated, Operation.Guardable {
        @Override
        public int since() {
            return CONDITIONS_SINCE;
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.claims().remove(this, context);
        }
    }

    /**
     * Limits, pauses or resumes the claims of a class name and its subclasses, or ends their waits for a retry. Reply: {@link Reply.Done}.
     *
     * @param claims for {@link Kind#LIMIT}, the claims per period, up to {@link #MAX_CLAIMS}; 0 removes the limit
     * @param periodMillis 1 to {@link #MAX_PERIOD_MILLIS}, if there are claims
     */
    record Throttle(long sequence, String className, Kind kind, int claims, long periodMillis)
            implements ClaimRequest, Operation.Deduplicated, Operation.Guardable {
        public static final int MAX_CLAIMS = 10_000_000;
        public static final long MAX_PERIOD_MILLIS = 366L * 24 * 60 * 60 * 1_000;

        /** The change. The ordinal is sent and stored, so only append constants. */
        public enum Kind {
            LIMIT,
            PAUSE,
            RESUME,
            /** Makes the entries that wait for a retry due. Only stored logs have it; clients send {@link EndDelay}. */
            RETRY
        }

        /** Returns whether numbers of claims and of milliseconds are in range. */
        public static boolean isValid(long claims, long periodMillis) {
            return claims == 0
                    || claims > 0 && claims <= MAX_CLAIMS && periodMillis > 0 && periodMillis <= MAX_PERIOD_MILLIS;
        }

        @Override
        public int since() {
            return CONDITIONS_SINCE;
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.claims().throttle(this, context);
        }
    }

    /** Counts the matching entries in each state. Reply: {@link Reply.Counted}. */
    record Count(long sequence, EncodedTemplate template) implements ClaimRequest, Operation.Rerunnable {
        @Override
        public int since() {
            return CONDITIONS_SINCE;
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.claims().count(this, context);
        }
    }

    /**
     * Reads a page of the matching dead entries, oldest first. Reply: {@link Reply.Attempted}, which is empty after the last
     * page.
     *
     * @param afterEntryId the last entry of the previous page; 0 for none
     */
    record ListDead(long sequence, EncodedTemplate template, long afterEntryId)
            implements ClaimRequest, Operation.Rerunnable {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.claims().listDead(this, context);
        }
    }

    /**
     * Makes the oldest {@link RequestLimits#CLAIMED_ENTRIES} matching dead entries within a range of IDs available again, with
     * all their attempts, or removes them. Reply: {@link Reply.Committed} with their IDs in ascending order.
     *
     * @param afterEntryId the start of the range, exclusive
     * @param lastEntryId the end of the range, inclusive
     */
    record Revive(long sequence, EncodedTemplate template, long afterEntryId, long lastEntryId, boolean removes)
            implements ClaimRequest, Operation.Deduplicated, Operation.Guardable {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.claims().revive(this, context);
        }
    }

    /**
     * Ends the delays of the oldest {@link RequestLimits#CLAIMED_ENTRIES} matching entries within a range of IDs. They keep
     * their attempts and reasons. Reply: {@link Reply.Committed} with their IDs in ascending order.
     *
     * @param afterEntryId the start of the range, exclusive
     * @param lastEntryId the end of the range, inclusive
     */
    record EndDelay(long sequence, EncodedTemplate template, long afterEntryId, long lastEntryId, Kind kind)
            implements ClaimRequest, Operation.Deduplicated {
        /** The first protocol version and feature level with this request. */
        public static final int SINCE = 8;

        /** The affected entries, and their new state. The ordinal is sent and stored, so only append constants. */
        public enum Kind {
            /** Makes the entries due that wait for a retry. */
            RETRY,
            /** Makes all delayed entries due, including those that are postponed or were written with a delay. */
            ADVANCE,
            /** Makes the entries dead that wait for a retry or are postponed, except those of bookkeeping classes. */
            GIVE_UP
        }

        @Override
        public int since() {
            return SINCE;
        }

        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.claims().endDelay(this, context);
        }
    }

    /**
     * Takes one entry that nobody holds and writes its replacement, in one transaction. The replacement has the entry's type
     * and expiry, and all its attempts. It is available at once, unless the entry was delayed: then it has the same due time.
     * Reply: {@link Reply.Committed} with the replacement's ID, or with none if the entry is held or does not exist.
     *
     * @param fields the packed fields of the replacement
     */
    record Replace(long sequence, long entryId, byte[] fields) implements ClaimRequest, Operation.Deduplicated {
        @Override
        public <C, R> R accept(OperationHandlers<C, R> handlers, C context) {
            return handlers.claims().replace(this, context);
        }
    }
}
