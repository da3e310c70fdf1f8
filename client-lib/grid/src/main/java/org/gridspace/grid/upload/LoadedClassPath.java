package org.gridspace.grid.upload;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.gridspace.code.OpenJars;
import org.gridspace.code.ProgramJvm;
import org.gridspace.disk.Os;
import org.gridspace.disk.PathFingerprint;
import org.jspecify.annotations.Nullable;

/**
 * Compares the files on a program's class path with the code that the program runs, which differs after a deployment or
 * a build. Created for one job, and confined to one thread.
 */
public final class LoadedClassPath {
    /** The operating system may report a start time that is too early by this much. */
    private static final long START_PRECISION_MILLIS = 1_000;

    private static final long START_MILLIS = Math.min(
            System.currentTimeMillis(),
            ProcessHandle.current().info().startInstant().orElse(Instant.now()).toEpochMilli());

    /** The fingerprint of each open jar's path at the time when the jar was last found intact. */
    private static final Map<JarFile, String> INTACT = Collections.synchronizedMap(new WeakHashMap<>());

    /** The time of the first job of each loader. Files may have been written for a loader until then. */
    private static final Map<ClassLoader, Long> FIRST_JOB_MILLIS = Collections.synchronizedMap(new WeakHashMap<>());

    private final ClassLoader loader;
    private final OpenJars jars;
    private final long loadedMillis;
    private @Nullable String warning;

    public LoadedClassPath(ClassLoader loader) {
        this.loader = loader;
        loader.getResource("META-INF/gridspace/absent"); // opens all jars, so the program keeps what its tasks get
        this.jars = OpenJars.of(loader);
        this.loadedMillis = loader == ClassLoader.getSystemClassLoader()
                ? START_MILLIS + START_PRECISION_MILLIS
                : FIRST_JOB_MILLIS.computeIfAbsent(loader, unused -> System.currentTimeMillis());
    }

    /**
     * Returns the jar that the program has open if another file, or none, is at its path now. Otherwise returns null.
     *
     * @throws IllegalArgumentException if the open jar has been overwritten, so that its content is lost
     */
    public @Nullable JarFile replacedJar(Path file) throws IOException {
        JarFile open = jars.find(file);
        if (open == null) {
            return null;
        }
        boolean isAtItsPath = OpenJars.isAtItsPath(open);
        if (!isAtItsPath || mayHideAChange(file)) {
            String state = Files.exists(file) ? PathFingerprint.of(file).text() : "";
            if (!state.equals(INTACT.get(open))) {
                OpenJars.requireIntact(open);
                INTACT.put(open, state);
            }
        }
        return isAtItsPath ? null : open;
    }

    /** Returns whether a file may have been written since the program started, and have got its old time back. */
    private static boolean mayHideAChange(Path file) throws IOException {
        FileTime changed = Os.changeTime(file);
        return changed.toMillis() >= START_MILLIS && !changed.equals(Files.getLastModifiedTime(file));
    }

    /**
     * Records a warning if a class in a folder was compiled again after the program may have loaded it. The JVM keeps no copy of
     * such a class file.
     *
     * @param files the current fingerprint of the folder
     */
    public void checkFolder(Path folder, PathFingerprint files) {
        if (warning != null || files.newestMillis() <= loadedMillis) {
            return;
        }
        try (Stream<Path> all = Files.walk(folder.toRealPath())) {
            Path root = folder.toRealPath();
            for (Iterator<Path> each = all.iterator(); each.hasNext(); ) {
                Path file = each.next();
                if (isRecompiled(file, Os.relativeName(root, file))) {
                    warning = "Tasks may run other code than the program, because " + file
                            + " has changed while the program was running. Restart the program";
                    return;
                }
            }
        } catch (IOException | UncheckedIOException e) {
            System.getLogger(LoadedClassPath.class.getName())
                    .log(System.Logger.Level.DEBUG, "Cannot check " + folder + " for changed classes", e);
        }
    }

    /** Returns the warning about a changed folder, or null if there is none. */
    public @Nullable String warning() {
        return warning;
    }

    private boolean isRecompiled(Path file, String name) throws IOException {
        if (!name.endsWith(".class")) {
            return false;
        }
        long changedMillis = Os.changeTime(file).toMillis();
        String className = name.substring(0, name.lastIndexOf('.')).replace('/', '.');
        return changedMillis > loadedMillis
                && changedMillis <= System.currentTimeMillis() // otherwise the file server's clock differs
                && ProgramJvm.hasLoaded(loader, className);
    }
}
