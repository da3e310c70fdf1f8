package org.gridspace.client.heap;

import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import org.gridspace.codec.EntryCodec;
import org.gridspace.task.heap.Cell;

/**
 * The names of the classes that may be deserialized from shared objects that programs look up by name. The same classes
 * are allowed in entries. The names cannot be enumerated, so only {@link #contains} is meaningful. Thread-safe.
 */
public final class TrustedClassNames extends AbstractSet<String> {
    private final EntryCodec codec;
    private final ClassLoader loader;

    public TrustedClassNames(EntryCodec codec, ClassLoader loader) {
        this.codec = codec;
        this.loader = loader;
    }

    @Override
    public boolean contains(Object name) {
        if (name.equals(Cell.class.getName())) {
            return true;
        }
        try {
            return codec.isTrusted(Class.forName((String) name, false, loader));
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }

    @Override
    public Iterator<String> iterator() {
        return Collections.emptyIterator();
    }

    @Override
    public int size() {
        return 0;
    }
}
