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

/** A folder as one stream: a zip archive that packs nothing, with the same bytes for the same files. Links are followed; times and rights don't travel. Static functions. */
public final class FolderStream {
    /** Most files and folders in one. */
    public static final int MOST_FILES = 100_000;
    /** How deep they may lie: whoever walks through them has a file open for each folder on the way. */
    public static final int MOST_DEPTH = 100;

    private static final LocalDateTime SAME_TIME = LocalDateTime.of(1980, 1, 1, 0, 0);
    private static final int BUFFER = 1 << 16;

    private FolderStream() {}

    /**
     * Writes all files and folders that are in a folder.
     *
     * @throws IOException if that can't be read, links lead in a circle, or there is more than {@link #MOST_FILES} or deeper than {@link #MOST_DEPTH}
     */
    public static void write(Path folder, OutputStream to) throws IOException {
        List<Path> all;
        try (Stream<Path> files = Files.walk(folder, MOST_DEPTH + 1, FileVisitOption.FOLLOW_LINKS)) {
            all = files.skip(1)
                    .filter(FolderStream::hasContent)
                    .limit(MOST_FILES + 1L)
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        write(folder, all, to);
    }

    /**
     * Writes some of the files and folders in a folder.
     *
     * @param all the files and folders to write, sorted
     * @throws IOException if one cannot be read, or if there are more than {@link #MOST_FILES} or they lie deeper than {@link #MOST_DEPTH}
     */
    public static void write(Path folder, List<Path> all, OutputStream to) throws IOException {
        requireFew(all.size(), MOST_FILES);
        ZipOutputStream zip = new ZipOutputStream(to);
        zip.setLevel(Deflater.NO_COMPRESSION);
        for (Path file : all) {
            requireFlat(file.getNameCount() - folder.getNameCount());
            String name = Os.nameIn(folder, file);
            boolean isFolder = Files.isDirectory(file);
            ZipEntry entry = new ZipEntry(isFolder ? name + "/" : name);
            entry.setTimeLocal(SAME_TIME);
            zip.putNextEntry(entry);
            if (!isFolder) {
                Files.copy(file, zip);
            }
            zip.closeEntry();
        }
        zip.finish();
    }

    /** Whether it's a file or a folder. A socket, a pipe, a device or a link to nothing has no bytes that could be copied; to open one may take for ever. */
    public static boolean hasContent(Path place) {
        return Files.isRegularFile(place) || Files.isDirectory(place);
    }

    private static void requireFlat(int depth) throws IOException {
        if (depth > MOST_DEPTH) {
            throw new IOException("folders within folders, more than " + MOST_DEPTH + " deep; pack them into one file");
        }
    }

    private static void requireFew(int files, int most) throws IOException {
        if (files > most) {
            throw new IOException("a folder with more than " + most + " files; pack it into one");
        }
    }

    /**
     * Makes a folder of what somebody wrote, who may mean no good: nothing gets out of it, it takes no more room than it says, and has no more files and folders than {@link #write} allows.
     *
     * @param folder is made
     * @param mostBytes of all files together
     */
    public static void read(InputStream from, Path folder, long mostBytes) throws IOException {
        read(from, folder, mostBytes, MOST_FILES);
    }

    static void read(InputStream from, Path folder, long mostBytes, int mostFiles) throws IOException {
        Files.createDirectory(folder);
        ZipInputStream zip = new ZipInputStream(new BufferedInputStream(from, BUFFER));
        byte[] buffer = new byte[BUFFER];
        long left = mostBytes;
        int made = 0;
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            Path file = within(folder, entry.getName());
            int depth = file.getNameCount() - folder.getNameCount();
            made += makeFolders(folder, file, entry.isDirectory() ? depth : depth - 1, mostFiles - made);
            if (entry.isDirectory()) {
                continue;
            }
            requireFew(++made, mostFiles);
            try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW)) {
                for (int read = zip.read(buffer); read >= 0; read = zip.read(buffer)) {
                    left -= read;
                    if (left < 0) {
                        throw new IOException("a folder that is larger than it says");
                    }
                    out.write(buffer, 0, read);
                }
            }
        }
    }

    /** Makes the first folders on the way to a file, and answers how many weren't there: one name may stand for many. */
    private static int makeFolders(Path folder, Path file, int count, int most) throws IOException {
        int made = 0;
        for (int i = 1; i <= count; i++) {
            Path each = folder.resolve(folder.relativize(file).subpath(0, i));
            if (!Files.isDirectory(each)) {
                requireFew(++made, most);
                Files.createDirectory(each);
            }
        }
        return made;
    }

    private static Path within(Path folder, String name) throws IOException {
        try {
            Path file = folder.resolve(name).normalize();
            if (file.startsWith(folder) && !file.equals(folder)) {
                requireFlat(file.getNameCount() - folder.getNameCount());
                return file;
            }
        } catch (InvalidPathException e) {
            throw new IOException("a file whose name this machine can't have: " + e.getReason(), e);
        }
        throw new IOException("a file that would be outside of its folder");
    }
}
