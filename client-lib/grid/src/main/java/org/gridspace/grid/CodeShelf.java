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
import org.gridspace.job.LaterTaskEntry;

/**
 * Which jars of a job are in the space already. Tasks that reach the same classes share one; each carries the job's
 * resources. Guarded by its {@link JobSender}, except {@link #classNames}, which is thread-safe.
 */
final class CodeShelf {
    private static final String CLASS = ".class";
    /** These make whatever objects a stream names: good in a sandbox, never here. */
    private static final String UNPACKING = "org/gridspace/parcel/";

    private static final int HEADER = 8;
    private static final int VERSIONS_BEFORE_JAVA = 44;

    private final UUID job;
    private final Set<String> shelved = new HashSet<>();
    private final Set<String> classNames = ConcurrentHashMap.newKeySet();
    private final Map<String, Integer> javas = new ConcurrentHashMap<>();

    CodeShelf(UUID job) {
        this.job = job;
    }

    /** The pieces still to be written before a task can use the jar; none if it's there. */
    List<CodeEntry> shelve(CodeJar jar) {
        if (shelved.contains(jar.sha256())) {
            return List.of();
        }
        List<CodeEntry> pieces = CodeEntry.split(job, jar.sha256(), jar.bytes());
        noteClasses(jar);
        shelved.add(jar.sha256());
        return pieces;
    }

    /** Binary names of all classes on the shelf that results may be of; grows. */
    Set<String> classNames() {
        return classNames;
    }

    /** The oldest Java that can load all classes of a jar that is on the shelf, as a feature version. */
    int javaOf(CodeJar jar) {
        return javas.getOrDefault(jar.sha256(), LaterTaskEntry.USUAL);
    }

    private void noteClasses(CodeJar jar) {
        int newest = LaterTaskEntry.USUAL;
        try (var in = new ZipInputStream(new ByteArrayInputStream(jar.bytes()))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                String name = entry.getName();
                if (name.endsWith(CLASS) && !name.startsWith(UNPACKING)) {
                    newest = Math.max(newest, javaOf(in.readNBytes(HEADER)));
                    classNames.add(
                            name.substring(0, name.length() - CLASS.length()).replace('/', '.'));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a jar made here can't be read", e);
        }
        javas.put(jar.sha256(), newest);
    }

    /** By the beginning of a class file: four bytes, the minor version, and the major one. */
    private static int javaOf(byte[] classFile) {
        return ((classFile[HEADER - 2] & 0xff) << 8 | classFile[HEADER - 1] & 0xff) - VERSIONS_BEFORE_JAVA;
    }
}
