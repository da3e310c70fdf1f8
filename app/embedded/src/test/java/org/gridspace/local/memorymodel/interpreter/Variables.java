package org.gridspace.local.memorymodel.interpreter;

import java.io.Serializable;
import org.gridspace.local.memorymodel.interpreter.ObjectFactory.Atomic;
import org.gridspace.local.memorymodel.program.Location.Part;

/** A shared object and an atomic number, which together have one variable of each {@link Part}. */
record Variables(Store store, Atomic atomic) implements Serializable {
    /** Returns the array that a thread keeps. Also reads the number until later reads can use the local copy. */
    long[] begin() {
        for (int i = 0; i < 3; i++) {
            atomic.getter().get();
        }
        return store.held();
    }

    long get(Part part, long[] kept) {
        return part == Part.ATOMIC ? atomic.getter().get() : store.get(part, kept);
    }

    void set(Part part, long[] kept, long value) {
        if (part == Part.ATOMIC) {
            atomic.setter().set(value);
        } else {
            store.set(part, kept, value);
        }
    }

    void add(Part part, long[] kept, long value) {
        if (part == Part.ATOMIC) {
            set(part, kept, get(part, kept) + value);
        } else {
            store.add(part, kept, value);
        }
    }
}
