package org.gridspace.grid;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.gridspace.code.CodeJar;
import org.gridspace.job.CodeEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.travel.allow.TaskCodeClasses;

/**
 * Tracks which jars of a job have already been written to the space. Tasks that use the same classes share a jar, and
 * each jar contains the job's resources. Guarded by its {@link JobEntryWriter}, except for {@link #classNames}, which is
 * thread-safe.
 */
final class UploadedJars {
    private static final String CLASS = ".class";
    private static final int HEADER = 8;
    private static final int VERSIONS_BEFORE_JAVA = 44;

    private final UUID job;
    private final Set<String> uploaded = new HashSet<>();
    private final Set<String> classNames = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> javaVersions = new ConcurrentHashMap<>();

    UploadedJars(UUID job) {
        this.job = job;
    }

    /**
     * Registers a jar and returns the chunks that must be written before a task can use it; empty if the jar is already
     * registered.
     */
    List<CodeEntry> register(CodeJar jar) {
        if (uploaded.contains(jar.sha256())) {
            return List.of();
        }
        List<CodeEntry> pieces = CodeEntry.split(job, jar.sha256(), jar.bytes());
        recordClasses(jar);
        uploaded.add(jar.sha256());
        return pieces;
    }

    /** Returns a live, growing set of the binary names of the classes that the registered jars contain or name. */
    Set<String> classNames() {
        return classNames;
    }

    /** Returns the oldest Java feature version that can load all classes of a registered jar. */
    int requiredJavaVersion(CodeJar jar) {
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
