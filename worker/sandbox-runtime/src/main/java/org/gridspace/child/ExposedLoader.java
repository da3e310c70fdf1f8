package org.gridspace.child;

import java.io.IOException;
import java.net.URL;
import java.security.AccessController;
import java.security.PrivilegedAction;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.Enumeration;
import org.jspecify.annotations.Nullable;

/**
 * What a job sees of the world: the platform's classes, {@code org.gridspace.task} and {@code net.jini.core.entry}. The child's own
 * runtime and whatever else is on its class path does not exist for it. Thread-safe.
 */
final class ExposedLoader extends ClassLoader {
    private static final String TASK_API = "org.gridspace.task.";
    private static final String SHARED = "org.gridspace.task.heap.";
    /** Stands for objects on their way, which are read here. */
    private static final String GRAPH = "org.gridspace.graph.";

    private static final String ENTRIES = "net.jini.core.entry.";

    static {
        registerAsParallelCapable();
    }

    private final ClassLoader own;
    private final ClassLoader platform;
    private final GridDoor door;
    private volatile boolean isSharing;

    /** @param door leads to what tasks share */
    ExposedLoader(GridDoor door) {
        super("exposed", ClassLoader.getPlatformClassLoader());
        this.own = ExposedLoader.class.getClassLoader();
        this.platform = ClassLoader.getPlatformClassLoader();
        this.door = door;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (!name.startsWith(TASK_API) && !name.startsWith(GRAPH) && !name.startsWith(ENTRIES)) {
            throw new ClassNotFoundException(name);
        }
        boolean isFirst = name.startsWith(SHARED) && !isSharing;
        try {
            if (isFirst) {
                AccessController.doPrivileged(new LoadingCodec(door));
                isSharing = true;
            }
            return AccessController.doPrivileged(new Loading(own, name));
        } catch (PrivilegedActionException e) {
            throw new ClassNotFoundException(name, e.getCause());
        }
    }

    /** Whether the job has shared objects, or had a look at their classes. */
    boolean isSharing() {
        return isSharing;
    }

    /** All that shared objects need, before a job's code is on the stack. */
    private static final class LoadingCodec implements PrivilegedAction<@Nullable Void> {
        private final GridDoor door;

        LoadingCodec(GridDoor door) {
            this.door = door;
        }

        @Override
        public @Nullable Void run() {
            CodecClasses.load();
            SharedEnd.install(door);
            return null;
        }
    }

    /** With the runtime's rights, whoever needs the class. */
    private static final class Loading implements PrivilegedExceptionAction<Class<?>> {
        private final ClassLoader loader;
        private final String name;

        Loading(ClassLoader loader, String name) {
            this.loader = loader;
            this.name = name;
        }

        @Override
        public Class<?> run() throws ClassNotFoundException {
            return loader.loadClass(name);
        }
    }

    /** Those of the JDK: what else lies beside the runtime isn't the program's. */
    @Override
    public @Nullable URL getResource(String name) {
        return platform.getResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return platform.getResources(name);
    }
}
