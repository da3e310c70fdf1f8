package org.gridspace.tracker;

import java.util.Collection;
import java.util.Map;
import org.gridspace.discovery.FoundMember;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/**
 * Selects the member records that a tracker pushes to subscribers, or returns for a query. All topics and the
 * {@link MemberView} are confined to the thread that serves the tracker's connections, so they need no locks and must
 * not block. Parameters are untrusted: a method refuses them with an {@link IllegalArgumentException}, whose message
 * the caller receives.
 */
interface Topic {
    /** The result of {@link #runDue} if nothing is scheduled. */
    long NEVER = Long.MAX_VALUE;

    /** Starts a subscription. The records that this method puts reach the subscriber together, as its first set. */
    void subscribe(Subscriber subscriber, Map<String, String> parameters);

    /** Replaces the parameters of a subscription. A refusal ends the subscription. */
    default void update(Subscriber subscriber, Map<String, String> parameters) {
        throw new IllegalArgumentException("the parameters of this topic cannot be changed");
    }

    /** Ends a subscription. Called once for each call of {@link #subscribe}, even if that call has failed. */
    void unsubscribe(Subscriber subscriber);

    /**
     * Answers a single query.
     *
     * @param caller the member that asks, or null in a grid without credentials
     */
    default Collection<FoundMember> query(@Nullable Member caller, Map<String, String> parameters) {
        throw new IllegalArgumentException("this topic answers no queries");
    }

    /**
     * Does the work that is due. Called soon after each change of the view or of a subscription, and when the time that
     * it last returned has passed.
     *
     * @return the milliseconds until the next call is needed, or {@link #NEVER}
     */
    default long runDue() {
        return NEVER;
    }
}
