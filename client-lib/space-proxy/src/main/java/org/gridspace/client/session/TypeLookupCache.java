package org.gridspace.client.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.gridspace.entry.EntryType;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Caches the ID of each entry type, or the entry type of each ID, so that a session asks the space for it only once.
 * Callers that wait for a value continue in the order of their arrival, and before any caller that finds the value in
 * the cache. Entries of one class therefore keep the order in which a thread wrote them.
 *
 * <p>Thread-safe. This class calls the session while holding its own lock; the session never calls it while holding the
 * session's lock.
 *
 * @param <K> the key type
 * @param <V> the value type
 */
public final class TypeLookupCache<K, V> {
    /** The callbacks of a caller that is waiting for a value. */
    private record Waiter<V>(Consumer<V> onSuccess, Consumer<Exception> onFailure) {}

    private final Session session;
    private final BiFunction<Long, K, Request> requestFactory;
    private final Function<Reply, @Nullable V> replyParser;
    private final Map<K, V> known = new ConcurrentHashMap<>();
    /** Values that have arrived and are currently being passed to their waiters. */
    private final Map<K, V> beingPublished = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private final Map<K, List<Waiter<V>>> waiting = new HashMap<>();

    /**
     * Creates an empty cache.
     *
     * @param session the session in which values are requested
     * @param requestFactory creates the request from a sequence number and the key
     * @param replyParser extracts the value from a reply, or returns null if the reply is a refusal
     */
    TypeLookupCache(
            Session session, BiFunction<Long, K, Request> requestFactory, Function<Reply, @Nullable V> replyParser) {
        this.session = session;
        this.requestFactory = requestFactory;
        this.replyParser = replyParser;
    }

    /** Returns the value for a key, or null if the space has not yet sent it. */
    public @Nullable V known(K key) {
        V value = known.get(key);
        return value == null ? beingPublished.get(key) : value;
    }

    /** Returns the values that the space has sent so far, possibly with duplicates. */
    public List<V> known() {
        List<V> values = new ArrayList<>(beingPublished.values()); // first, because values move from there to known
        values.addAll(known.values());
        return values;
    }

    /**
     * Passes the value for a key to the first callback, immediately if it is cached and otherwise when the space sends
     * it. If the lookup fails, passes the exception to the second callback.
     */
    public void with(K key, Consumer<V> onSuccess, Consumer<Exception> onFailure) {
        V value = known.get(key);
        if (value == null) {
            value = knownOrWait(key, new Waiter<>(onSuccess, onFailure));
        }
        if (value != null) {
            onSuccess.accept(value);
        }
    }

    /** Like {@link #with}, but for several keys. The keys may contain duplicates. */
    public void withAll(Collection<K> keys, Consumer<Map<K, V>> onSuccess, Consumer<Exception> onFailure) {
        Map<K, V> values = new HashMap<>();
        Set<K> unknown = new LinkedHashSet<>();
        for (K key : keys) {
            V value = known.get(key);
            if (value == null) {
                unknown.add(key);
            } else {
                values.put(key, value);
            }
        }
        withRest(unknown.iterator(), values, onSuccess, onFailure);
    }

    private void withRest(
            Iterator<K> unknown, Map<K, V> values, Consumer<Map<K, V>> onSuccess, Consumer<Exception> onFailure) {
        K next = unknown.hasNext() ? unknown.next() : null;
        if (next == null) {
            onSuccess.accept(values);
        } else {
            with(
                    next,
                    value -> {
                        values.put(next, value);
                        withRest(unknown, values, onSuccess, onFailure);
                    },
                    onFailure);
        }
    }

    /** Stores a value and passes it to all callers that are waiting for it. */
    synchronized void learn(K key, V value) {
        List<Waiter<V>> waiters = waiting.remove(key);
        if (waiters != null) {
            beingPublished.put(key, value);
            waiters.forEach(waiter -> waiter.onSuccess.accept(value));
        }
        known.put(key, value);
        beingPublished.remove(key);
    }

    private synchronized @Nullable V knownOrWait(K key, Waiter<V> waiter) {
        V value = known.get(key);
        if (value == null) {
            List<Waiter<V>> waiters = waiting.get(key);
            if (waiters != null) {
                waiters.add(waiter);
            } else {
                waiting.put(key, new ArrayList<>(List.of(waiter)));
                ask(key);
            }
        }
        return value;
    }

    private void ask(K key) {
        session.submit(sequence -> requestFactory.apply(sequence, key), 0, new ReplySink() {
            @Override
            public boolean answered(Reply reply, @Nullable EntryType type, long sentAtMillis) {
                V value = replyParser.apply(reply);
                if (value != null) {
                    learn(key, value);
                } else {
                    failed(session.refusal(reply));
                }
                return true;
            }

            @Override
            public void failed(Exception problem) {
                failWaiters(key, problem);
            }
        });
    }

    private synchronized void failWaiters(K key, Exception problem) {
        List<Waiter<V>> waiters = waiting.remove(key);
        if (waiters != null) {
            waiters.forEach(waiter -> waiter.onFailure.accept(problem));
        }
    }
}
