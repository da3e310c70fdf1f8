package org.gridspace.server.engine.command;

import org.gridspace.entry.WholeNumbers;

/**
 * The feature levels of a space, which let replicas of different releases behave identically. All replicas apply the
 * same commands, so the outcome of a command may change only at a log position that they all share: a
 * {@link ServiceCommand.RaiseLevel} command. Until that command is applied, the engine behaves like the release that
 * introduced the current level. Each release replays all levels up to its own, so that it can open any stored space, but it
 * serves clients only from the level {@code WireLimits.OLDEST_VERSION} on.
 *
 * <ol>
 *   <li>The behavior of the first release. Every space starts at this level.
 *   <li>A session's unacknowledged takes are held while no client is attached to it. Registrations outlive sessions
 *       that end without being closed. Templates can match all versions of a class. Heaps of shared objects are
 *       supported.
 *   <li>Requests to a heap identify the process that holds references to its objects, and heaps are garbage collected.
 *       All replicas have the same write and take counters. The log stores requests as their wire messages.
 *   <li>Templates can exclude job entries.
 *   <li>One request can renew several transactions.
 *   <li>Entries can be claimed, delayed and dead. An enum field matches by the name of its constant. Templates can
 *       order their matches by a field. A blocked request with a range or an order gets the lowest of the entries
 *       that become available together. Named heaps can be kept and removed.
 *   <li>A claim tells why its entry has last failed. Consumers can ask who else consumes their class. An entry that
 *       waits for a retry blocks {@code readIfExists} and {@code takeIfExists}. The renewal of an entry that was
 *       written with a delay counts from its due time. An abort is accepted however many outcomes are unacknowledged.
 *       Writes can have conditions, and entries can be removed and counted by a template. A claim can ask for one entry at
 *       a time per value of a field, and an edited entry keeps its place in such a group. The claims of a class can be
 *       limited and paused. A claim made ahead uses no attempt when its session expires, and such claims are limited in
 *       number and size.
 *   <li>The space stores how its time relates to the wall clock. Delays count the time of pauses and sleep, and a write
 *       can name the time of day at which it is due. Groups compare whole numbers by value across the versions of a
 *       class. So do the templates that have the flag {@code EntryType.ANY_WIDTH}, and their conditions. Groups take turns,
 *       and a claim can allow several entries of a group at a time. A new token retries only the claims of its class.
 *       Delayed entries can be made due or dead by a template.
 *   <li>A named shared object, map, queue or atomic value that holds something outlasts its lease. A space has at most 5,000 of them.
 *       A client can give back the entries of a take. Templates with the flag {@code EntryType.BY_VALUE} select what Java
 *       would select, or are refused. Work on the groups of a long backlog is done in steps.
 * </ol>
 *
 * <p>Comments identify a release by its newest level: "the level 5 release" supports the levels 1 to 5.
 */
public final class FeatureLevel {
    /**
     * The level of a new space in every release, so that every release interprets a log the same way from its start.
     */
    public static final int FIRST = 1;

    /** The oldest level that this release supports. This is always the first level. */
    public static final int OLDEST = FIRST;

    /** The first level at which templates can exclude job entries, and at which all hosts know the role lender. */
    public static final int JOB_PROTECTION = 4;

    /** The first level at which entries can be claimed, delayed and dead, and at which enums match by name. */
    public static final int CONSUMERS = 6;

    /** The first level at which a claim tells why its entry has last failed. */
    public static final int REASONS_IN_CLAIMS = 7;

    /** The first level at which an entry that waits for a retry exists, and renewals count from a due time. */
    public static final int WAITING_ENTRIES = 7;

    /** The first level at which groups compare whole numbers by value, also across versions of a class. */
    public static final int GROUPS_BY_VALUE = WholeNumbers.COMPARED_BY_VALUE_SINCE;

    /** The first level at which a session with too many unacknowledged outcomes can still abort a transaction. */
    public static final int ABORT_WHEN_FULL = 7;

    /** The first level at which writes can have conditions and claims groups, and at which templates without a class skip bookkeeping. */
    public static final int CONDITIONS = 7;

    /** The first level at which the space stores its {@link ClockState}, and at which a write can name a time of day. */
    public static final int CLOCK = 8;

    /** The first level at which groups take turns, and at which a claim can allow several entries of a group at a time. */
    public static final int TURNS = 8;

    /** The first level at which a new token or the end of a pause retries only the blocked claims of its class. */
    public static final int TOKENS_BY_CLASS = 8;

    /** The level from which large values may leave the heap. An older replica would run out of memory. */
    public static final int VALUES_ON_DISK = 8;

    /** The first level at which a named shared object, map, queue or atomic value does not expire while it holds something. */
    public static final int LASTING_CONTENTS = 9;

    /** The first level at which the indexes of groups are extended, and their turns swept, in steps of a bounded size. */
    public static final int STEPS = 9;

    /** The first level at which a version of a class is refused if it could not be matched with the other versions. */
    public static final int LIMITED_VERSIONS = 9;

    /** The newest level that this release supports. */
    public static final int NEWEST = 9;

    private FeatureLevel() {}
}
