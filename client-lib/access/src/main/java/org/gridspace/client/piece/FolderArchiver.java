package org.gridspace.client.piece;

import java.io.BufferedInputStream;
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
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.gridspace.disk.Os;

/**
 * Writes a folder as an uncompressed zip stream and extracts it again. The same files always produce the same bytes.
 * Symbolic links are followed; timestamps and permissions are not preserved. Stateless.
 */
public final class FolderArchiver {
    /** Maximum number of files and folders in one archive. */
    public static final int MAX_FILES = 100_000;
    /** Maximum nesting depth. Walking a folder tree needs one open file for each level. */
    public static final int MAX_DEPTH = 100;

    private static final LocalDateTime FIXED_TIMESTAMP = LocalDateTime.of(1980, 1, 1, 0, 0);
    private static final int BUFFER = 1 << 16;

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
        List<Path> all;
        try (Stream<Path> files = Files.walk(folder, MAX_DEPTH + 1, FileVisitOption.FOLLOW_LINKS)) {
            all = files.skip(1)
                    .filter(FolderArchiver::hasContent)
                    .limit(MAX_FILES + 1L)
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        write(folder, all, to);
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
        }
    }

    /**
     * Creates the first {@code count} folders on the path to a file and returns how many were new. A single archive
     * entry can imply many folders.
     */
    private static int makeFolders(Path folder, Path file, int count, int max, FileQuota quota) throws IOException {
        int made = 0;
        for (int i = 1; i <= count; i++) {
            Path each = folder.resolve(folder.relativize(file).subpath(0, i));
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
            Path file = folder.resolve(name).normalize();
            if (file.startsWith(folder) && !file.equals(folder)) {
                checkDepth(file.getNameCount() - folder.getNameCount());
                return file;
            }
        } catch (InvalidPathException e) {
            throw new IOException(
                    "the folder contains a file name that is not valid on this machine: " + e.getReason(), e);
        }
        throw new IOException("the archive contains a path that leads outside its folder");
    }
}
