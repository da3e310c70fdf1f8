package org.gridspace.task.file;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.gridspace.disk.Os;

/**
 * Writes a folder as an uncompressed zip stream and extracts it again. The same files always produce the same bytes.
 * Symbolic links are followed; of timestamps and permissions, only the right to execute a file is preserved. Stateless.
 */
public final class FolderArchiver {
    /** Maximum number of files and folders in one archive. */
    public static final int MAX_FILES = 100_000;
    /** Maximum nesting depth. Walking a folder tree needs one open file for each level. */
    public static final int MAX_DEPTH = 100;

    private static final LocalDateTime FIXED_TIMESTAMP = LocalDateTime.of(1980, 1, 1, 0, 0);
    private static final int BUFFER = 1 << 16;

    /** An extra field of an entry, without data. */
    private static final byte[] EXECUTABLE = {'G', 'x', 0, 0};

    private FolderArchiver() {}

    /** Limits the files and folders that an extraction creates. */
    @FunctionalInterface
    public interface FileQuota {
        /**
         * Called before each file or folder is created.
         *
         * @throws IOException to stop the extraction
         */
        void reserveFile() throws IOException;
    }

    /**
     * Writes all files and subfolders of a folder to the stream.
     *
     * @throws IOException if the folder cannot be read, contains a cycle of links, or exceeds {@link #MAX_FILES} or
     *     {@link #MAX_DEPTH}
     */
    public static void write(Path folder, OutputStream to) throws IOException {
        write(folder, contentOf(folder), to);
    }

    static List<Path> contentOf(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder, MAX_DEPTH + 1, FileVisitOption.FOLLOW_LINKS)) {
            return files.skip(1)
                    .filter(FolderArchiver::hasContent)
                    .limit(MAX_FILES + 1L)
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Returns the total size of the files that {@link #write} would write. */
    static long sizeOf(Path folder) throws IOException {
        return contentOf(folder).stream()
                .filter(Files::isRegularFile)
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    /** Copies the files that {@link #write} would write to a new folder. */
    static void copy(Path folder, Path target) throws IOException {
        List<Path> all = contentOf(folder);
        checkFileCount(all.size(), MAX_FILES);
        Files.createDirectory(target);
        for (Path file : all) {
            checkDepth(file.getNameCount() - folder.getNameCount());
            Files.copy(file, target.resolve(folder.relativize(file))).toFile().setWritable(true);
        }
    }

    /** On Windows, every file counts as executable. */
    static boolean isExecutable(Path file) {
        return File.separatorChar == '/' && Files.isExecutable(file);
    }

    /**
     * Writes the selected files and subfolders of a folder to the stream.
     *
     * @param all the files and folders to write, sorted
     * @throws IOException if one cannot be read, or they exceed {@link #MAX_FILES} or {@link #MAX_DEPTH}
     */
    public static void write(Path folder, List<Path> all, OutputStream to) throws IOException {
        checkFileCount(all.size(), MAX_FILES);
        ZipOutputStream zip = new ZipOutputStream(to);
        zip.setLevel(Deflater.NO_COMPRESSION);
        for (Path file : all) {
            checkDepth(file.getNameCount() - folder.getNameCount());
            String name = Os.relativeName(folder, file);
            boolean isFolder = Files.isDirectory(file);
            ZipEntry entry = new ZipEntry(isFolder ? name + "/" : name);
            entry.setTimeLocal(FIXED_TIMESTAMP);
            if (!isFolder && isExecutable(file)) {
                entry.setExtra(EXECUTABLE.clone());
            }
            zip.putNextEntry(entry);
            if (!isFolder) {
                Files.copy(file, zip);
            }
            zip.closeEntry();
        }
        zip.finish();
    }

    /**
     * Returns whether the path is a regular file or a folder. Sockets, pipes, devices and dangling links have no
     * content to copy, and opening one may block forever.
     */
    public static boolean hasContent(Path path) {
        return Files.isRegularFile(path) || Files.isDirectory(path);
    }

    private static void checkDepth(int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new IOException(
                    "folders are nested more than " + MAX_DEPTH + " levels deep; pack them into a single archive file");
        }
    }

    private static void checkFileCount(int files, int max) throws IOException {
        if (files > max) {
            throw new IOException(
                    "the folder contains more than " + max + " files; pack them into a single archive file");
        }
    }

    /**
     * Extracts an archive that may come from an untrusted source. No file is created outside the folder, the total size
     * is limited, and the archive may not contain more files and folders than {@link #write} allows.
     *
     * @param folder the folder to create
     * @param maxBytes the maximum total size of all files
     */
    public static void read(InputStream from, Path folder, long maxBytes) throws IOException {
        read(from, folder, maxBytes, MAX_FILES);
    }

    /** Like {@link #read(InputStream, Path, long)}, but also asks a quota before each file or folder is created. */
    public static void read(InputStream from, Path folder, long maxBytes, FileQuota quota) throws IOException {
        extract(from, Files.createDirectory(folder), maxBytes, MAX_FILES, quota);
    }

    /** Like {@link #read(InputStream, Path, long, FileQuota)}, but adds the files to an existing folder. Replaces none. */
    public static void add(InputStream from, Path folder, long maxBytes, FileQuota quota) throws IOException {
        extract(from, folder, maxBytes, MAX_FILES, quota);
    }

    static void read(InputStream from, Path folder, long maxBytes, int maxFiles) throws IOException {
        extract(from, Files.createDirectory(folder), maxBytes, maxFiles, () -> {});
    }

    private static void extract(InputStream from, Path folder, long maxBytes, int maxFiles, FileQuota quota)
            throws IOException {
        ZipInputStream zip = new ZipInputStream(new BufferedInputStream(from, BUFFER));
        byte[] buffer = new byte[BUFFER];
        long left = maxBytes;
        int made = 0;
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            Path file = resolveInside(folder, entry.getName());
            int depth = file.getNameCount() - folder.getNameCount();
            made += makeFolders(folder, file, entry.isDirectory() ? depth : depth - 1, maxFiles - made, quota);
            if (entry.isDirectory()) {
                if (zip.read() >= 0) { // skipping it would inflate it, whatever its size
                    throw new IOException(
                            "the archive is malformed: an entry that is marked as a folder has file content");
                }
                continue;
            }
            checkFileCount(++made, maxFiles);
            quota.reserveFile();
            try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
                for (int read = zip.read(buffer); read >= 0; read = zip.read(buffer)) {
                    left -= read;
                    if (left < 0) {
                        throw new IOException(
                                "cannot unpack the folder: the contents of the folder are larger than its declared size");
                    }
                    out.write(buffer, 0, read);
                }
            }
            byte[] extra = entry.getExtra(); // A timestamp may come first.
            if (extra != null
                    && Arrays.equals(
                            extra,
                            Math.max(0, extra.length - EXECUTABLE.length),
                            extra.length,
                            EXECUTABLE,
                            0,
                            EXECUTABLE.length)) {
                file.toFile().setExecutable(true, false);
            }
        }
    }

    /** Returns at least the number of files and folders that {@link #read} would create, with those that names imply. */
    static long count(InputStream from, long maxBytes) throws IOException {
        var zip = new ZipInputStream(new BufferedInputStream(from, BUFFER));
        byte[] buffer = new byte[BUFFER];
        String[] previous = {};
        long count = 0;
        long left = maxBytes;
        try {
            while (left >= 0) {
                ZipEntry entry = zip.getNextEntry();
                if (entry == null) {
                    break;
                }
                String[] parts = entry.getName().split(Os.isWindows() ? "[/\\\\]" : "/", -1);
                int known = Arrays.mismatch(previous, parts);
                count += known < 0 ? 0 : parts.length - known - (entry.isDirectory() ? 1 : 0);
                previous = Arrays.asList(parts).contains("..") ? new String[0] : parts;
                for (int read = 0; read >= 0 && left >= 0; read = zip.read(buffer)) {
                    left -= read;
                }
            }
            return count;
        } catch (ZipException | EOFException | IllegalArgumentException e) {
            return count; // an extraction ends here too
        }
    }

    /**
     * Creates the first {@code count} folders on the path to a file and returns how many were new. A single archive
     * entry can imply many folders.
     */
    private static int makeFolders(Path folder, Path file, int count, int max, FileQuota quota) throws IOException {
        int made = 0;
        for (int i = 1; i <= count; i++) {
            Path each = folder.resolve(file.subpath(folder.getNameCount(), folder.getNameCount() + i));
            if (!Files.isDirectory(each)) {
                checkFileCount(++made, max);
                quota.reserveFile();
                Files.createDirectory(each);
            }
        }
        return made;
    }

    private static Path resolveInside(Path folder, String name) throws IOException {
        try {
            Path inside = folder.getFileSystem().getPath(name).normalize();
            if (inside.getRoot() == null
                    && !inside.startsWith("..")
                    && !inside.toString().isEmpty()) {
                checkDepth(inside.getNameCount());
                return folder.resolve(inside);
            }
        } catch (InvalidPathException e) {
            throw new IOException(
                    "the folder contains a file name that is not valid on this machine: " + e.getReason(), e);
        }
        throw new IOException("the archive contains a path that leads outside its folder");
    }
}
