package org.gridspace.server.access;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.LongSupplier;
import org.gridspace.keys.Member;

/**
 * Counts the entries that each member has written, in total and by subject. An entry counts for the whole lease with
 * which it was written, so the count includes entries that are still on their way to the log. A new leader starts
 * counting from zero. Confined to the space's thread.
 */
final class LeasedWriteCounter {
    private final LongSupplier clock;
    private final Map<String, Account> accounts = new HashMap<>();

    private record Write(Object subject, long expiresAtMillis) {}

    private static final class Account {
        final PriorityQueue<Write> writes = new PriorityQueue<>(Comparator.comparingLong(Write::expiresAtMillis));
        final Map<Object, Integer> countBySubject = new HashMap<>();

        void expire(long nowMillis) {
            while (!writes.isEmpty() && writes.element().expiresAtMillis() <= nowMillis) {
                countBySubject.computeIfPresent(
                        writes.remove().subject(), (subject, count) -> count == 1 ? null : count - 1);
            }
        }
    }

    /** @param clock supplies space time in milliseconds */
    LeasedWriteCounter(LongSupplier clock) {
        this.clock = clock;
    }

    /** Counts an entry and returns true, unless the member has reached one of the limits. */
    boolean tryAdd(Member member, Object subject, long leaseMillis, int maxPerSubject, int maxPerMember) {
        long now = clock.getAsLong();
        Account account = accounts.computeIfAbsent(member.name(), name -> new Account());
        account.expire(now);
        if (account.writes.size() >= maxPerMember || account.countBySubject.getOrDefault(subject, 0) >= maxPerSubject) {
            return false;
        }
        account.writes.add(new Write(subject, now + leaseMillis));
        account.countBySubject.merge(subject, 1, Integer::sum);
        return true;
    }
}
