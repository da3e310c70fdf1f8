package com.example.library;

import java.io.Serializable;
import java.util.concurrent.atomic.AtomicInteger;

/** Classes whose instances must not be created from untrusted data in the usual way. */
public final class Resources {
    private Resources() {}

    /** Has a finalizer. */
    public static class Finalized implements Serializable {
        private static final long serialVersionUID = 1L;
        public boolean isClosed;

        @Override
        @SuppressWarnings({"deprecation", "removal", "Finalize", "checkstyle:NoFinalizer"})
        protected void finalize() {
            isClosed = true;
        }
    }

    /** Holds a native address. */
    public static final class Native implements Serializable {
        private static final long serialVersionUID = 1L;
        public long address;

        public native void free();
    }

    /** Counts the calls of its {@code readResolve} method. */
    public static class Resolved implements Serializable {
        private static final long serialVersionUID = 1L;
        public final AtomicInteger calls = new AtomicInteger();

        protected Object readResolve() {
            calls.incrementAndGet();
            return this;
        }
    }

    /** A key whose hash code follows a chain. */
    public static final class Link implements Serializable {
        private static final long serialVersionUID = 1L;
        public Link next;

        @Override
        public int hashCode() {
            return next == null ? 0 : 1 + next.hashCode();
        }

        @Override
        public boolean equals(Object other) {
            return other == this;
        }
    }
}
