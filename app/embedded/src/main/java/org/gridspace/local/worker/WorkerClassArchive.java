package org.gridspace.local.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.gridspace.disk.OwnFolders;
import org.gridspace.disk.TreeDeleter;
import org.gridspace.disk.UserFolder;

/**
 * A class data sharing archive that speeds up the start of the worker process. The process loads its classes from the
 * archive or, if the archive does not exist yet, creates it on exit. An archive is valid for one Java installation and
 * one list of jars, and its file name is derived from both. The build puts one archive next to the distribution's jars;
 * all other archives are stored in the user's cache. Immutable.
 *
 * @param file the archive
 * @param exists false if the process records the archive
 */
public record WorkerClassArchive(Path file, boolean exists) {
    static final String FOLDER = "class-archives";

    /** The number of archives to keep in the cache. Each has about 10 MB. */
    static final int KEPT = 8;

    private static final String PREFIX = "worker-";

    /** Returns the archive for a class path, or empty if this Java installation cannot use or store one. */
    public static Optional<WorkerClassArchive> of(List<Path> classPath) {
        boolean hasBaseArchive = System.getProperty("java.vm.info", "").contains("sharing");
        return hasBaseArchive ? of(classPath, UserFolder.cache().resolve(FOLDER)) : Optional.empty();
    }

    /** Like {@link #of(List)}, with the directory in which archives are recorded. */
    static Optional<WorkerClassArchive> of(List<Path> classPath, Path cache) {
        for (Path entry : classPath) {
            if (!Files.isRegularFile(entry)) { // the JVM archives only classes from jars
                return Optional.empty();
            }
        }
        String name = name(classPath);
        Path jars = classPath.get(0).toAbsolutePath().resolveSibling("");
        File[] shipped = jars.resolveSibling(FOLDER).toFile().listFiles();
        return find(Stream.of(shipped == null ? new File[0] : shipped), name).or(() -> inCache(cache, name));
    }

    private static Optional<WorkerClassArchive> find(Stream<File> files, String name) {
        return files.filter(file -> file.getName().startsWith(name) && isComplete(file))
                .findFirst()
                .map(file -> new WorkerClassArchive(file.toPath(), true));
    }

    /** Gives each recording its own file, because several programs may record at the same time. */
    private static Optional<WorkerClassArchive> inCache(Path cache, String name) {
        List<Path> archives;
        try {
            archives = OwnFolders.find(OwnFolders.create(cache), PREFIX + "[0-9a-f]{1,8}-[0-9a-f]{9,16}\\.jsa");
        } catch (IOException e) {
            OwnFolders.reportUnusable(e);
            return Optional.empty();
        }
        Optional<WorkerClassArchive> found = find(archives.stream().map(Path::toFile), name);
        found.ifPresent(archive -> archive.file.toFile().setLastModified(System.currentTimeMillis()));
        if (found.isPresent() || !Files.isWritable(cache)) {
            return found;
        }
        OwnFolders.keepNewest(archives, KEPT - 1);
        String unique = Long.toHexString(ThreadLocalRandom.current().nextLong() | Long.MIN_VALUE);
        return Optional.of(new WorkerClassArchive(cache.resolve(name + unique + ".jsa"), false));
    }

    /** Returns the start of the file name. A collision is harmless, because the JVM ignores an archive of other jars. */
    private static String name(List<Path> classPath) {
        List<Path> files = new ArrayList<>(classPath);
        files.add(Path.of(System.getProperty("java.home"), "lib", "modules"));
        var facts = new StringBuilder();
        for (Path path : files) {
            File file = path.toFile();
            facts.append(file).append(' ').append(file.length()).append(' ').append(file.lastModified());
        }
        var checksum = new CRC32();
        checksum.update(facts.toString().getBytes(UTF_8));
        return PREFIX + Long.toHexString(checksum.getValue()) + "-";
    }

    /** The JVM writes the header last, so an archive that is still being written starts with zeros. */
    private static boolean isComplete(File file) {
        try (InputStream in = new FileInputStream(file)) {
            byte[] magic = in.readNBytes(Integer.BYTES);
            return magic.length == Integer.BYTES && !Arrays.equals(magic, new byte[Integer.BYTES]);
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the JVM options that use or record the archive, without warnings about classes that it cannot hold. */
    List<String> jvmOptions() {
        return List.of((exists ? "-XX:SharedArchiveFile=" : "-XX:ArchiveClassesAtExit=") + file, "-Xlog:disable");
    }

    /** Deletes an archive that may be damaged, so that a later start records it again. */
    void discard() {
        TreeDeleter.tryDelete(file);
    }
}
