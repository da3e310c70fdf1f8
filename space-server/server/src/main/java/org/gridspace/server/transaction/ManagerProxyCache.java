package org.gridspace.server.transaction;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.gridspace.common.LruMap;

/**
 * Caches the serialized proxies that were recently received for each transaction manager. A proxy may reach its manager
 * through the client that sent it. Several proxies are kept per manager, because only a call reveals which of those
 * clients are still alive. Thread-safe.
 */
final class ManagerProxyCache {
    private static final int MAX_MANAGERS = 1024;
    private static final int MAX_PROXIES_PER_MANAGER = 8;

    private final Map<String, Deque<ByteBuffer>> ways = new LruMap<>(MAX_MANAGERS);

    /** Records a serialized proxy that a client has just sent for a manager. */
    synchronized void add(String manager, byte[] form) {
        Deque<ByteBuffer> proxies = ways.computeIfAbsent(manager, name -> new ArrayDeque<>());
        ByteBuffer proxy = ByteBuffer.wrap(form);
        proxies.remove(proxy);
        proxies.addFirst(proxy);
        if (proxies.size() > MAX_PROXIES_PER_MANAGER) {
            proxies.removeLast();
        }
    }

    /** Returns all known proxies for a manager, including the given one, with the most promising first. */
    synchronized List<byte[]> candidates(String manager, byte[] form) {
        Deque<ByteBuffer> proxies = ways.computeIfAbsent(manager, name -> new ArrayDeque<>());
        if (!proxies.contains(ByteBuffer.wrap(form))) {
            proxies.addLast(ByteBuffer.wrap(form));
        }
        return proxies.stream().map(ByteBuffer::array).toList();
    }

    /** Moves a proxy that did not respond to the end of the list. */
    synchronized void demote(String manager, byte[] form) {
        Deque<ByteBuffer> proxies = ways.get(manager);
        ByteBuffer proxy = ByteBuffer.wrap(form);
        if (proxies != null && proxies.remove(proxy)) {
            proxies.addLast(proxy);
        }
    }
}
