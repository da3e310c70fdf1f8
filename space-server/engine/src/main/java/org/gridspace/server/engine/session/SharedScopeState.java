package org.gridspace.server.engine.session;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import org.gridspace.entry.EntryType;
import org.gridspace.server.bytes.ByteSink;
import org.gridspace.server.bytes.ByteSource;
import org.gridspace.server.bytes.MalformedBytesException;

/**
 * The state that is common to all sessions of one scope, such as the tasks of one job. It consists of the entry types
 * that the sessions have defined, their write quota and their locks. Types are tracked because a space never removes a
 * type.
 */
public final class SharedScopeState {
    /** Maximum size in bytes of the value of the scope's field. */
    public static final int MAX_VALUE_BYTES = 4096;
    /** Maximum number of locks in one scope that can be owned or waited for at the same time. */
    public static final int MAX_LOCKS = 1_000;

    /**
     * Identifies a scope.
     *
     * @param field the name of the field
     * @param value the encoded value of the field, compared by content
     */
    public record Key(String field, ByteBuffer value) implements Comparable<Key> {
        private static final Comparator<Key> ORDER =
                Comparator.comparing(Key::field).thenComparing(Key::value);

        public static Key of(String field, byte[] value) {
            return new Key(field, ByteBuffer.wrap(value));
        }

        public static Key read(ByteSource source) throws MalformedBytesException {
            return of(source.string(EntryType.MAX_NAME_LENGTH, "field"), source.bytes(MAX_VALUE_BYTES, "value"));
        }

        public void write(ByteSink sink) {
            sink.string(field, EntryType.MAX_NAME_LENGTH);
            sink.bytes(value.array(), MAX_VALUE_BYTES);
        }

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    private final Key key;
    private final byte[] value;
    private final Set<EntryType> definedTypes = new HashSet<>();
    private final ScopeQuota quota = new ScopeQuota();
    private final LockNamespace locks = new LockNamespace(MAX_LOCKS);
    private int levels;
    private int sessions;
    private boolean createdTypes;

    public SharedScopeState(Key key) {
        this.key = key;
        this.value = key.value().array();
    }

    public Key key() {
        return key;
    }

    /** Returns the encoded value of the scope's field. The caller must not modify the array. */
    byte[] value() {
        return value;
    }

    /** Returns the types that the scope's sessions have defined, in no particular order. */
    public EntryType[] definedTypes() {
        return definedTypes.toArray(EntryType[]::new);
    }

    /** Returns whether the scope's sessions have defined any type that was new to the space. */
    public boolean hasCreatedTypes() {
        return createdTypes;
    }

    public void restoreCreatedTypes(boolean was) {
        createdTypes = was;
    }

    public boolean hasDefined(EntryType type) {
        return definedTypes.contains(type);
    }

    /**
     * Returns the total number of classes in the defined types. A superclass is counted once for each type that has it.
     */
    public int levels() {
        return levels;
    }

    /**
     * Records a type that this scope defines for the first time. {@code isNew} is true if the type is also new to the
     * space.
     */
    public void addDefinedType(EntryType type, boolean isNew) {
        definedTypes.add(type);
        levels += type.levels().size();
        createdTypes |= isNew;
    }

    /**
     * Returns the write quota of the scope. Entries count against it for as long as they exist, even after their
     * session has ended.
     */
    public ScopeQuota quota() {
        return quota;
    }

    /** Returns the lock namespace that the scope's sessions share. */
    public LockNamespace locks() {
        return locks;
    }

    public int sessions() {
        return sessions;
    }

    public void count(int change) {
        sessions += change;
    }

    /** Returns whether this object has no state that must be kept, so that it can be discarded. */
    public boolean isUnused() {
        return sessions == 0 && !createdTypes && quota.entries() == 0 && locks.isUnused();
    }
}
