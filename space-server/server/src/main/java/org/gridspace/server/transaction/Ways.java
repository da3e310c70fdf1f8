package org.gridspace.server.transaction;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * In which forms each manager was sent lately. Several clients may pass on what one manager is asked; who of them lives shows when they are
 * asked. Thread-safe.
 */
final class Ways {
    private static final int MANAGERS = 1024;
    private static final int EACH = 8;

    private final Map<String, Deque<ByteBuffer>> ways = new LinkedHashMap<>(64, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Deque<ByteBuffer>> eldest) {
            return size() > MANAGERS;
        }
    };

    /** A client has just sent the manager in this form. */
    synchronized void add(String manager, byte[] form) {
        Deque<ByteBuffer> its = ways.computeIfAbsent(manager, name -> new ArrayDeque<>());
        ByteBuffer way = ByteBuffer.wrap(form);
        its.remove(way);
        its.addFirst(way);
        if (its.size() > EACH) {
            its.removeLast();
        }
    }

    /** All that are known, with this one: those first that are most likely to be of use. */
    synchronized List<byte[]> to(String manager, byte[] form) {
        Deque<ByteBuffer> its = ways.computeIfAbsent(manager, name -> new ArrayDeque<>());
        if (!its.contains(ByteBuffer.wrap(form))) {
            its.addLast(ByteBuffer.wrap(form));
        }
        return its.stream().map(ByteBuffer::array).toList();
    }

    /** Nobody answers there: the others come first from now on. */
    synchronized void turnFrom(String manager, byte[] form) {
        Deque<ByteBuffer> its = ways.get(manager);
        ByteBuffer way = ByteBuffer.wrap(form);
        if (its != null && its.remove(way)) {
            its.addLast(way);
        }
    }
}
