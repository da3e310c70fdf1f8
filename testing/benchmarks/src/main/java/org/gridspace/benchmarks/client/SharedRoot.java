package org.gridspace.benchmarks.client;

import java.net.URL;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.HeapCalls;
import org.gridspace.client.RemoteSpace;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.task.heap.SharedHeap;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.weaving.WeavingLoader;

/**
 * The shared object that all processes of a benchmark find by its class's name.
 *
 * @param object of that class as it's woven: only its interfaces are the same as here
 * @param port its way to the space
 */
record SharedRoot(HeapObject object, CountedPort port) {
    private static final long LEASE_MILLIS = TimeUnit.MINUTES.toMillis(1);
    private static final long ROOT = 1;

    /** Loads a shared class woven, with those in it, and all else as this process has it. */
    private static final class Program extends WeavingLoader {
        private final String shared;

        Program(Class<?> shared) {
            super(new URL[] {shared.getProtectionDomain().getCodeSource().getLocation()}, shared.getClassLoader());
            this.shared = shared.getName();
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.equals(shared) && !name.startsWith(shared + "$")) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded == null ? findClass(name) : loaded;
            }
        }
    }

    static SharedRoot open(Connected to, Class<? extends HeapObject> type) throws Exception {
        if (!(to.space() instanceof RemoteSpace space)) {
            throw new UnsupportedOperationException("has no shared objects");
        }
        Class<?> program = Class.forName(type.getName(), true, new Program(type));
        HeapCalls calls = HeapCalls.named(space, program);
        HeapId id = calls.find(type.getSimpleName(), LEASE_MILLIS);
        var port = new CountedPort(calls);
        return new SharedRoot(SharedHeap.open(id, port, LEASE_MILLIS).root(ROOT, () -> made(program)), port);
    }

    private static HeapObject made(Class<?> program) {
        try {
            return (HeapObject) program.getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
