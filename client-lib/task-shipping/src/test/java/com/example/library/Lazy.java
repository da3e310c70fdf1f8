package com.example.library;

import java.util.function.Supplier;

/** A value whose hash code calls a function, which is how chains of deserialization attacks start. */
public final class Lazy {
    public Supplier<Object> source;
    public Lazy next;

    @Override
    public int hashCode() {
        int hash = 0;
        for (Lazy each = this; each != null; each = each.next) {
            hash += each.source == null ? 0 : each.source.get().hashCode();
        }
        return hash;
    }

    @Override
    public boolean equals(Object other) {
        return other == this;
    }

    /** A function with state. */
    public static final class Constant implements Supplier<Object> {
        public Object value = "value";

        @Override
        public Object get() {
            return value;
        }
    }
}
