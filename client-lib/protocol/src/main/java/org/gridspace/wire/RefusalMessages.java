package org.gridspace.wire;

import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.vocabulary.heap.HeapLimits;

/**
 * Turns the rejection texts of the space's state machine (the engine) into messages for users. The engine's texts are
 * part of the replicated state and cannot be reworded. Stateless.
 *
 * <p>Every {@code case} label and string constant in this class is a text of the engine, or the fixed part of one.
 * {@code RefusalMessagesTest} checks that they all occur in the engine's sources.
 */
final class RefusalMessages {
    private static final String DEADLOCK_PREFIX = "it would wait for itself, by the monitors of these: ";
    private static final String MONITOR_PREFIX = "no monitor is held under the token ";
    private static final String NOT_ALLOWED_PREFIX = "not done for a scoped session: ";
    private static final String LOCK_PREFIX = "the lock ";
    private static final String LOCK_INFIX = " isn't held under the token ";
    private static final String TRANSACTION_PREFIX = "no transaction ";
    private static final String TRANSACTION_SUFFIX = " of this session";
    private static final String REQUEST_PREFIX = "request ";
    private static final String REQUEST_SUFFIX = " was acknowledged";
    private static final String COLLECTOR_OFF_SUFFIX =
            "; those that nothing reaches count, too, as a program, worker or host of an earlier release has had to do with them";
    private static final String ABSENT_PROGRAM_SUFFIX =
            "; those count, too, that a program may have which doesn't answer, until it has been silent for ten minutes";

    private RefusalMessages() {}

    /** Returns the message for a refusal text, or the text itself if it needs no translation or is unknown. */
    static String of(String text) {
        if (text.startsWith(DEADLOCK_PREFIX)) {
            return "waiting for this monitor would cause a deadlock; the cycle consists of the monitors of: "
                    + text.substring(DEADLOCK_PREFIX.length()) + "; lock shared objects in the same order everywhere";
        } else if (text.startsWith(MONITOR_PREFIX)) {
            return "the monitor of a shared object is no longer held with fencing token "
                    + text.substring(MONITOR_PREFIX.length());
        } else if (text.startsWith(NOT_ALLOWED_PREFIX)) {
            return "tasks are not allowed to send this kind of request: " + text.substring(NOT_ALLOWED_PREFIX.length());
        } else if (text.startsWith(LOCK_PREFIX) && text.contains(LOCK_INFIX)) {
            int infix = text.lastIndexOf(LOCK_INFIX); // the lock's name may contain the same words
            return text.substring(0, infix) + " was released or lost: it is not held with fencing token "
                    + text.substring(infix + LOCK_INFIX.length());
        } else if (isEnclosed(text, TRANSACTION_PREFIX, TRANSACTION_SUFFIX)) {
            return "transaction " + between(text, TRANSACTION_PREFIX, TRANSACTION_SUFFIX)
                    + " does not exist, has ended or belongs to another session; begin a new one";
        } else if (isEnclosed(text, REQUEST_PREFIX, REQUEST_SUFFIX)) {
            return "request " + between(text, REQUEST_PREFIX, REQUEST_SUFFIX)
                    + " cannot be repeated, because the client has already acknowledged its reply";
        } else if (text.endsWith(COLLECTOR_OFF_SUFFIX)) {
            return fixedText(between(text, "", COLLECTOR_OFF_SUFFIX))
                    + "; unreachable objects count too, because garbage collection is disabled for objects that a"
                    + " program, worker or host of an earlier release has used";
        } else if (text.endsWith(ABSENT_PROGRAM_SUFFIX)) {
            return fixedText(between(text, "", ABSENT_PROGRAM_SUFFIX))
                    + "; objects that an unresponsive program may still reference count too, until that program has"
                    + " been unresponsive for ten minutes";
        }
        return fixedText(text);
    }

    private static boolean isEnclosed(String text, String prefix, String suffix) {
        return text.length() > prefix.length() + suffix.length() && text.startsWith(prefix) && text.endsWith(suffix);
    }

    private static String between(String text, String prefix, String suffix) {
        return text.substring(prefix.length(), text.length() - suffix.length());
    }

    /** Translates a text without variable parts. Each of the tables below returns other texts unchanged. */
    private static String fixedText(String text) {
        return limits(entries(transactionsAndLocks(sessions(tasks(sharedObjects(text))))));
    }

    private static String limits(String text) {
        return switch (text) {
            case "too many entries" ->
                "the request has more entries than the space accepts at once; split it into several requests";
            case "too many conditions" ->
                "a template cannot have more than " + RequestLimits.CONDITIONS + " conditions";
            case "too many types" ->
                "the space has reached its limit on the number of entry classes; use a class that it already has, or another space";
            case "too many sessions" ->
                "the space has reached its limit on the sessions of clients and tasks; try again later";
            case "too many transactions" ->
                "the space has reached its limit on open transactions and held entries; try again when some have ended";
            case "too many participants" ->
                "the transaction already has the maximum number of participants; split it into several transactions";
            case "too many blocked requests" ->
                "the space has reached its limit on waiting requests; try again when some have ended";
            case "too many registrations" ->
                "the space has reached its limit on event registrations; cancel the leases of unused ones";
            case "too many match sets" ->
                "the space has reached its limit on open match sets; cancel the leases of unused ones";
            case "too many locks" -> "the limit on the number of locks in use has been reached; release some first";
            case "too many monitors" ->
                "the limit on the number of shared objects whose monitors are in use has been reached; synchronize on fewer objects at a time";
            default -> text;
        };
    }

    private static String entries(String text) {
        return switch (text) {
            case "a lease is longer than nothing" -> "the lease duration must be positive";
            case "nothing has this lease" ->
                "the lease has expired, was cancelled or does not exist; renew a lease before it expires, or request a longer one";
            case "no such type" -> "the entry type is not defined in the space";
            case "fields that don't fit the type" ->
                "the fields of the entry or template are too large or do not match its type";
            case "a condition on a field that isn't there" ->
                "a condition refers to a field that the entry type does not have, or its value is too large";
            case "no template, or too many" ->
                "the request must have between 1 and " + RequestLimits.TEMPLATES + " templates";
            case "too many templates with conditions or of different shapes" ->
                "the request has too many templates that have conditions, or that differ in their type or in which"
                        + " fields are set; split it into several requests";
            case "a batch of nothing" -> "a batch write must contain at least one entry";
            case "a negative time" -> "the timeout must not be negative";
            case "a negative time, or a batch of nothing" ->
                "a batch take must request at least one entry, and its timeout must not be negative";
            case "a negative time, or a hold that is no plain take" ->
                "the timeout and the lease of a held entry must not be negative, and only a take outside a transaction"
                        + " can hold an entry";
            case "a match set of nothing" ->
                "the maximum number of entries in a match set must be positive, and its page size must not be negative";
            case "a page of nothing" ->
                "the size of a match set's page must be positive, and its start position must not be negative";
            default -> text;
        };
    }

    private static String transactionsAndLocks(String text) {
        return switch (text) {
            case "this number can't be had" -> "the requested transaction ID is already in use or is out of range";
            case "not alone this session's to commit" ->
                "the transaction uses two-phase commit, so it must be committed through its transaction manager";
            case "its manager aborts it" ->
                "the transaction belongs to an external transaction manager, so it must be aborted through that manager";
            case "nobody else can take part in this transaction" ->
                "no participant can join the transaction, because it is private to one session or belongs to an"
                        + " external transaction manager";
            case "the participant has lost what it did under the transaction" ->
                "the participant joined again with a different crash count, so it has lost its state for the"
                        + " transaction";
            case "no such transaction" -> "the transaction does not exist, or has already ended; begin a new one";
            case "the transaction is committed" -> "the transaction cannot be aborted, because it is already committed";
            case "the transaction is aborted" -> "the transaction cannot be committed, because it is already aborted";
            case "the space takes no part in this transaction" ->
                "the space has not joined this transaction, or has already finished it";
            case "it has ended already" -> "the blocked request or transaction has already ended";
            case "a negative time, or no name of a lock" ->
                "the lock name must have 1 to " + RequestLimits.LOCK_NAME
                        + " characters, and the timeout must not be negative";
            case "no time to wait, or no name of a condition" ->
                "the condition name must have 1 to " + RequestLimits.LOCK_NAME
                        + " characters, and the timeout must be positive";
            case "not to be guarded, or by too many locks" ->
                "this kind of request cannot be guarded by locks, or the number of locks is not between 1 and "
                        + RequestLimits.GUARDS;
            default -> text;
        };
    }

    private static String sessions(String text) {
        return switch (text) {
            case "too many outcomes are not acknowledged" ->
                "the session has too many replies that the client has not acknowledged yet";
            case "registrations end with their session" ->
                "the space cannot transfer event registrations to a new session at its current feature level; upgrade"
                        + " all hosts of the space";
            case "no such session" -> "the client's session with the space has expired or was closed";
            case "sequence numbers begin at 1" -> "the request is invalid: its sequence number must be at least 1";
            case "another session has this name" -> "the requested session ID is already in use";
            case "too many scoped sessions of this session" ->
                "cannot open a scoped session: the parent session already has the maximum number of scoped sessions";
            case "the transaction hasn't taken one entry" ->
                "cannot open a scoped session: the transaction must have taken exactly one entry, which must still exist";
            case "the entry has no such field" ->
                "cannot open a scoped session: the taken entry does not have the field that defines the scope";
            case "the entry's field is null or too large" ->
                "cannot open a scoped session: the field that defines the scope is null or too large in the taken entry";
            case "the entry has two such fields that differ" ->
                "cannot open a scoped session: the taken entry has two fields with the name of the scope's field, and"
                        + " their values differ";
            default -> text;
        };
    }

    /** Translates the refusals of requests in a scoped session. Users know such a session as a task of a job. */
    private static String tasks(String text) {
        return switch (text) {
            case "a scoped session holds nothing" -> "a task cannot hold an entry; take it in a transaction instead";
            case "a scoped session has no shared transactions" ->
                "a task cannot start a transaction that is shared with other sessions; use JobSpace.begin";
            case "a scoped session has no such leases" ->
                "a task cannot use the leases of event registrations or match sets; wait with read or take instead";
            case "a scoped session can't look for anything at all" ->
                "a task cannot use a template that matches entries of every class; specify an entry class";
            case "its field isn't there, or isn't filled with the scope's value" ->
                "a task can access only the entries of its own job: the entry or template must have a field named"
                        + " 'job' that contains the job's ID; let the entry class extend JobBound";
            case "a superclass of it has fields, and not that of the scope" ->
                "a task cannot write this entry, because a superclass has fields but no field named 'job'; let the"
                        + " topmost class that has fields extend JobBound";
            case "too many templates for a scoped session" ->
                "the request has more templates than a task may use at once; split it into several requests";
            case "too many transactions of one session" ->
                "the task has too many open transactions; commit or abort some of them first";
            case "too many blocked requests of one session" ->
                "the task has too many requests that are waiting for entries or locks; let some finish first";
            case "a type with too long names" ->
                "the class, field and field type names of the entry class are too long in total for use in a task; shorten them";
            case "too many types of one session" -> "the task uses too many different entry classes; use fewer";
            case "too many types of one scope" ->
                "the job uses too many different entry classes, or the space has reached its limit on entry classes"
                        + " defined by tasks; use fewer, or let the program use them first";
            case "too many entries, or bytes of them, are there for this job" ->
                "the write would exceed the limit on the number or total size of the entries that a job's tasks may"
                        + " have in the space; take the entries that are no longer needed";
            default -> text;
        };
    }

    private static String sharedObjects(String text) {
        return switch (text) {
            case "one job, or one name, has at most 1,000,000 shared objects" ->
                "a job or a name cannot have more than 1,000,000 shared objects";
            case "the shared objects of one job, or of one name, have at most 512 MB together" ->
                "the shared objects of a job or a name cannot exceed 512 MiB in total";
            case "a space has room for 10,000 names, and jobs with shared objects, at a time; a name goes a minute after its last use" ->
                "the space has reached its combined limit of 10,000 names in use and jobs with shared objects; a name"
                        + " is released one minute after its last use, unless it is kept or has contents";
            case "the space doesn't know shared objects yet" ->
                "the space does not support shared objects at its current feature level; upgrade all hosts of the space";
            case "the space doesn't know holders yet" ->
                "the space does not support garbage collection of shared objects at its current feature level; upgrade"
                        + " all hosts of the space";
            case "no such heap, or no longer" ->
                "the shared objects of this job or name do not exist, have expired or were removed";
            case "no name of a heap" -> "the name of a shared heap must have 1 to " + HeapLimits.NAME + " characters";
            case "the heap that is proposed is there already" ->
                "the ID that was proposed for a new shared heap is already in use";
            case "no such node, or no longer" -> "the shared object or array does not exist or has been removed";
            case "the node has changed" -> "the shared object or array has changed since the requested version";
            case "a node that is written isn't there" ->
                "cannot write to a shared object or array that does not exist or has been removed";
            case "an array that is referred to isn't there" ->
                "cannot store a reference to a shared array that does not exist or has been removed";
            case "a shared object that is referred to isn't there any more" ->
                "cannot store a reference to a shared object that has been removed";
            case "a signal at a monitor that the thread isn't in" ->
                "cannot notify the waiting threads of a shared object, because this thread does not hold its monitor; call notify inside a synchronized block";
            case "a step that can't be" ->
                "the request for shared objects has too many items, an invalid timeout or an invalid holder ID";
            case "a stretch that can't be" ->
                "the requested position or version of the shared object or array is out of range";
            case "two changes of one node" -> "the request contains two changes to the same shared object or array";
            case "a node that can't be, or is there" ->
                "cannot create the shared object or array: its ID is invalid or already in use, its length is out of"
                        + " range, or its type name is too long";
            case "bytes beyond those of a node" ->
                "the write to a shared array is outside the array's bounds or is otherwise invalid";
            case "a slot that can't be" ->
                "the write to a shared object or array has an index that is out of range, or a value that is too large";
            default -> text;
        };
    }
}
