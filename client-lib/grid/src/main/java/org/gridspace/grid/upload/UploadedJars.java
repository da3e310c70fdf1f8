package org.gridspace.grid.upload;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.gridspace.code.CodeJar;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.travel.allow.TaskCodeClasses;

/**
 * Records what the jars of a job contain. Tasks that use the same classes share a jar, and each jar contains the job's
 * resources. Guarded by its {@code JobEntryWriter}, except for {@link #classNames}, which is
 * thread-safe.
 */
public final class UploadedJars {
    private static final String CLASS = ".class";
    private static final int HEADER = 8;
    private static final int VERSIONS_BEFORE_JAVA = 44;

    private final Set<String> classNames = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> javaVersions = new ConcurrentHashMap<>();

    /** Examines a jar, unless it is already registered. */
    public void register(CodeJar jar) {
        if (!isRegistered(jar)) {
            recordClasses(jar);
        }
    }

    public boolean isRegistered(CodeJar jar) {
        return javaVersions.containsKey(jar.sha256());
    }

    /** Returns a live, growing set of the binary names of the classes that the registered jars contain or name. */
    public Set<String> classNames() {
        return classNames;
    }

    /** Returns the oldest Java feature version that can load all classes of a registered jar. */
    public int requiredJavaVersion(CodeJar jar) {
        return javaVersions.getOrDefault(jar.sha256(), QueuedTaskEntry.OLDEST_JAVA);
    }

    private void recordClasses(CodeJar jar) {
        int newest = QueuedTaskEntry.OLDEST_JAVA;
        try (var in = new ZipInputStream(new ByteArrayInputStream(jar.bytes()))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                String name = entry.getName();
                if (name.equals(TaskCodeClasses.FILE)) {
                    classNames.addAll(TaskCodeClasses.decode(in.readAllBytes()).named());
                } else if (name.endsWith(CLASS)) {
                    newest = Math.max(newest, requiredJavaVersion(in.readNBytes(HEADER)));
                    classNames.add(
                            name.substring(0, name.length() - CLASS.length()).replace('/', '.'));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read a jar that this process created", e);
        }
        javaVersions.put(jar.sha256(), newest);
    }

    /**
     * Returns the Java feature version of a class file, whose header has four magic bytes, the minor version and the
     * major version.
     */
    private static int requiredJavaVersion(byte[] classFile) {
        return ((classFile[HEADER - 2] & 0xff) << 8 | classFile[HEADER - 1] & 0xff) - VERSIONS_BEFORE_JAVA;
    }
}
