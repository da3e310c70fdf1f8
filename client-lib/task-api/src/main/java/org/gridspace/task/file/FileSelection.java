package org.gridspace.task.file;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.gridspace.disk.Os;
import org.gridspace.disk.TextFileDecoder;

/** Finds the files of a folder, and the parts of a text file. Stateless. */
public final class FileSelection {
    private static final int MAX_PARTS = 10_000_000;

    /** A part of a file. */
    public record Part(String name, LocalFile file) {}

    private FileSelection() {}

    /** See {@link org.gridspace.task.GridFile#list}. */
    public static List<String> names(Path folder, String glob) throws IOException {
        if (!Files.readAttributes(folder, BasicFileAttributes.class).isDirectory()) {
            throw new NotDirectoryException(folder.toString());
        }
        PathMatcher matcher = folder.getFileSystem().getPathMatcher("glob:" + glob);
        int depth = glob.contains("**") ? Integer.MAX_VALUE : glob.split("/", -1).length;
        List<String> names = new ArrayList<>();
        Files.walkFileTree(folder, Set.of(FileVisitOption.FOLLOW_LINKS), depth, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path each, BasicFileAttributes attributes) {
                return isHidden(each) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile() && !isHidden(file) && matcher.matches(folder.relativize(file))) {
                    names.add(Os.relativeName(folder, file));
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                return isHidden(file) || e instanceof FileSystemLoopException
                        ? FileVisitResult.CONTINUE
                        : super.visitFileFailed(file, e);
            }

            private boolean isHidden(Path path) {
                return !path.equals(folder)
                        && String.valueOf(path.getFileName()).startsWith(".");
            }
        });
        names.sort(null);
        return names;
    }

    /** See {@link org.gridspace.task.GridFile#split}. */
    public static List<Part> parts(LocalFile file, String name, long bytes) throws IOException {
        if (file.size() / bytes > MAX_PARTS) {
            throw new IllegalArgumentException(
                    name + " would have more than " + MAX_PARTS + " parts; make them larger");
        }
        try (InputStream in =
                new BufferedInputStream(file.range(0, Math.min(2, file.size())).open())) {
            if (!TextFileDecoder.skipMark(in).equals(StandardCharsets.UTF_8)) {
                throw new IOException(
                        "cannot split " + name + " into lines, because it is in UTF-16; save it as UTF-8");
            }
        }
        int dot = name.lastIndexOf('.') > 0 ? name.lastIndexOf('.') : name.length();
        List<Part> parts = new ArrayList<>();
        for (long from = 0; from < file.size(); ) {
            long end = bytes >= file.size() - from ? file.size() : endOfLine(file, from + bytes - 1);
            String number = String.format(Locale.ROOT, "-%05d", parts.size() + 1);
            parts.add(new Part(name.substring(0, dot) + number + name.substring(dot), file.range(from, end - from)));
            from = end;
        }
        return parts;
    }

    private static long endOfLine(LocalFile file, long from) throws IOException {
        try (InputStream in = file.range(from, file.size() - from).open()) {
            long end = from;
            for (int next = in.read(); next >= 0; next = next == '\n' ? -1 : in.read()) {
                end++;
            }
            return end;
        }
    }
}
