package org.gridspace.sandbox.runtime;

import java.io.IOException;
import java.net.URL;
import java.util.Enumeration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The parent of a job's class loader, which exposes only the platform classes and the task API
 * ({@code org.gridspace.task} and {@code net.jini.core.entry}). The sandbox runtime and the rest of its class path are
 * invisible to the job. Thread-safe.
 *
 * <p>The runtime's loader is the parent only because {@link java.util.ServiceLoader} searches the modules of a loader's
 * ancestors, and some JDK modules, such as {@code jdk.random}, belong to that loader. Lookups of classes and resources
 * bypass the parent. The platform loader finds the classes of all JDK modules.
 */
final class TaskApiClassLoader extends ClassLoader {
    private static final String TASK_API = "org.gridspace.task.";
    private static final String SHARED = "org.gridspace.task.heap.";
    private static final String SYNCHRONIZERS = "org.gridspace.task.sync.";
    /** Also exposed, because serialized object graphs contain substitute classes from this package. */
    private static final String GRAPH = "org.gridspace.graph.";

    /** Also exposed, because the tasks of a mapping are instances of these classes. */
    private static final String BATCH = "org.gridspace.travel.batch.";

    /** Also exposed, because tasks hold the handles of broadcast and per-process values. */
    private static final String VALUES = "org.gridspace.travel.value.";

    private static final String ENTRIES = "net.jini.core.entry.";

    /** Also exposed, because Java ignores an annotation whose class is missing. */
    private static final Set<String> DECLARED_CHANGES =
            Set.of("org.gridspace.client.FormerName", "org.gridspace.client.RemovedFields");

    static {
        registerAsParallelCapable();
    }

    private final ClassLoader runtimeLoader;
    private final ClassLoader platform;
    private final JobSpaceProvider door;
    private volatile boolean usesSharedObjects;

    /** @param door provides access to shared objects */
    TaskApiClassLoader(JobSpaceProvider door) {
        super("exposed", TaskApiClassLoader.class.getClassLoader());
        this.runtimeLoader = TaskApiClassLoader.class.getClassLoader();
        this.platform = ClassLoader.getPlatformClassLoader();
        this.door = door;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(TASK_API)
                && !name.startsWith(GRAPH)
                && !name.startsWith(BATCH)
                && !name.startsWith(VALUES)
                && !name.startsWith(ENTRIES)
                && !DECLARED_CHANGES.contains(name)
                && !name.equals(FileCalls.NAME)) {
            if (name.startsWith("jdk.jfr.") || name.startsWith("jdk.management.jfr.")) {
                Preloader.beforeInstrumentation();
            }
            return platform.loadClass(name);
        }
        if ((name.startsWith(SHARED) || name.startsWith(SYNCHRONIZERS)) && !usesSharedObjects) {
            SharedHeapBridge.install(door);
            usesSharedObjects = true;
        }
        return runtimeLoader.loadClass(name);
    }

    JobSpaceProvider door() {
        return door;
    }

    /** Returns whether the job has loaded any of the classes that implement shared objects. */
    boolean usesSharedObjects() {
        return usesSharedObjects;
    }

    /** Returns JDK resources only. The rest of the runtime's class path does not belong to the program. */
    @Override
    public @Nullable URL getResource(String name) {
        return platform.getResource(name);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return platform.getResources(name);
    }
}
