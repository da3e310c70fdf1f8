package org.gridspace.server.access;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.gridspace.access.Right;
import org.gridspace.server.engine.SessionView;
import org.gridspace.vocabulary.Refusal;

/**
 * Limits the number of locks of a member that lacks {@link Right#WRITE}, such as a worker. Counts the locks that the
 * member owns, waits for or has requested, in all of its unscoped sessions. A new leader counts the locks of a session
 * from the time at which the session attaches. Confined to the space's thread.
 */
final class WorkerLockLimiter {
    /** A running task needs at most two locks: its own and its parent's. */
    static final int MAX_PER_MEMBER = 2_000;

    private final Map<String, Map<Long, Account>> accountsByMember = new HashMap<>();

    /** A session, and the sequence numbers of its lock requests that may still be on their way to the log. */
    private record Account(SessionView session, Set<Long> inFlight) {
        int count() {
            inFlight.removeIf(sequence -> session.isDone(sequence) || session.waitsForLock(sequence));
            return session.lockCount() + inFlight.size();
        }
    }

    /** Starts counting the locks of the caller's session. */
    void track(Caller caller) {
        accountsOf(caller);
    }

    /** Returns the accounts of the member's sessions, which include the caller's. */
    private Map<Long, Account> accountsOf(Caller caller) {
        Map<Long, Account> accounts =
                accountsByMember.computeIfAbsent(caller.member().name(), name -> new HashMap<>());
        accounts.values().removeIf(account -> account.session().hasEnded());
        accounts.computeIfAbsent(caller.view().number(), number -> new Account(caller.view(), new HashSet<>()));
        return accounts;
    }

    /** Counts a request for a lock, or refuses it if the member is at its limit. A repeated request counts once. */
    void admit(Caller caller, long sequence) throws AccessRefusedException {
        Map<Long, Account> accounts = accountsOf(caller);
        int count = accounts.values().stream().mapToInt(Account::count).sum();
        Set<Long> inFlight =
                Objects.requireNonNull(accounts.get(caller.view().number())).inFlight();
        if (count >= MAX_PER_MEMBER
                && !inFlight.contains(sequence)
                && !caller.view().waitsForLock(sequence)) {
            throw new AccessRefusedException(
                    Refusal.LIMIT,
                    caller.member() + " already owns or waits for " + MAX_PER_MEMBER
                            + " locks. Try again when some of its tasks have ended");
        }
        inFlight.add(sequence);
    }
}
