package org.gridspace.client;

import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import org.gridspace.codec.EntryCodec;
import org.gridspace.task.heap.Cell;

/**
 * The classes whose objects may come out of what programs share by name, as names: those that may come out of entries. There's no list of them, so it can only be asked for one. Thread-safe.
 */
final class TrustedNames extends AbstractSet<String> {
    private final EntryCodec codec;
    private final ClassLoader loader;

    TrustedNames(EntryCodec codec, ClassLoader loader) {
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
