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
 * A shared object that all processes of a benchmark look up by its class name.
 *
 * @param object an instance of the shared class, loaded with rewritten (woven) bytecode; callers can use it only
 *     through its interfaces, because the class has a different class loader
 * @param port the object's connection to the space
 */
record SharedRootObject(HeapObject object, SharedObjectRequestCounter port) {
    private static final long LEASE_MILLIS = TimeUnit.MINUTES.toMillis(1);
    private static final long ROOT = 1;

    /**
     * Weaves and loads one shared class and its nested classes, and delegates all other classes to the parent loader.
     */
    private static final class SharedClassLoader extends WeavingLoader {
        private final String shared;

        SharedClassLoader(Class<?> shared) {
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

    static SharedRootObject open(ServerEndpoint server, Class<? extends HeapObject> type) throws Exception {
        if (!(server.space() instanceof RemoteSpace space)) {
            throw new UnsupportedOperationException("this space does not support shared objects");
        }
        Class<?> program = Class.forName(type.getName(), true, new SharedClassLoader(type));
        HeapCalls calls = HeapCalls.named(space, program);
        HeapId id = calls.find(type.getSimpleName(), LEASE_MILLIS);
        var port = new SharedObjectRequestCounter(calls);
        return new SharedRootObject(
                SharedHeap.open(id, port, LEASE_MILLIS).root(ROOT, () -> newInstance(program)), port);
    }

    private static HeapObject newInstance(Class<?> program) {
        try {
            return (HeapObject) program.getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
