package org.gridspace.server.engine.session;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import org.gridspace.entry.EntryType;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;

/** What all scoped sessions of one scope have in common: which types they have named, as types stay for good, and what they have written. */
public final class ScopeLedger {
    /** Bytes of the field's value. */
    public static final int MOST_VALUE_BYTES = 4096;
    /** Locks of one scope that are held or waited for at one time. */
    public static final int MOST_LOCKS = 1_000;

    /**
     * Which scope.
     *
     * @param field the field's name
     * @param value the bytes of its value, compared by content
     */
    public record Key(String field, ByteBuffer value) implements Comparable<Key> {
        private static final Comparator<Key> ORDER =
                Comparator.comparing(Key::field).thenComparing(Key::value);

        public static Key of(String field, byte[] value) {
            return new Key(field, ByteBuffer.wrap(value));
        }

        public static Key read(ByteSource source) throws MalformedBytesException {
            return of(source.string(EntryType.MAX_NAME_LENGTH, "field"), source.bytes(MOST_VALUE_BYTES, "value"));
        }

        public void write(ByteSink sink) {
            sink.string(field, EntryType.MAX_NAME_LENGTH);
            sink.bytes(value.array(), MOST_VALUE_BYTES);
        }

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    private final Key key;
    private final byte[] value;
    private final Set<EntryType> named = new HashSet<>();
    private final ScopeQuota quota = new ScopeQuota();
    private final LockNames locks = new LockNames(MOST_LOCKS);
    private int levels;
    private int sessions;
    private boolean made;

    public ScopeLedger(Key key) {
        this.key = key;
        this.value = key.value().array();
    }

    public Key key() {
        return key;
    }

    /** The bytes that the field has. Nobody changes them. */
    byte[] value() {
        return value;
    }

    /** The types that were named, in no order that may matter. */
    public EntryType[] named() {
        return named.toArray(EntryType[]::new);
    }

    /** Whether its sessions have made types that there weren't. */
    public boolean hasMade() {
        return made;
    }

    public void restoreMade(boolean was) {
        made = was;
    }

    public boolean hasNamed(EntryType type) {
        return named.contains(type);
    }

    /** How many classes the types have that were named, superclasses counted each time. */
    public int levels() {
        return levels;
    }

    /** Notes a type that was named for the first time. */
    public void name(EntryType type, boolean isNew) {
        named.add(type);
        levels += type.levels().size();
        made |= isNew;
    }

    /** What these sessions may still write; those that have ended count as long as their entries are there. */
    public ScopeQuota quota() {
        return quota;
    }

    /** The locks that these sessions have in common. */
    public LockNames locks() {
        return locks;
    }

    public int sessions() {
        return sessions;
    }

    public void count(int change) {
        sessions += change;
    }

    /** Whether nobody is the worse if this is forgotten. */
    public boolean isNothing() {
        return sessions == 0 && !made && quota.entries() == 0 && locks.isNothing();
    }
}
