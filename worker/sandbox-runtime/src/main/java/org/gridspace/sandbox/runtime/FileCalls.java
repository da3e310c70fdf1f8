package org.gridspace.sandbox.runtime;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.gridspace.weaving.FileCallWeaver;
import org.jspecify.annotations.Nullable;

/** Receives the paths of the file calls in the program's own classes, from any thread; see {@link FileCallWeaver}. */
public final class FileCalls {
    static final String NAME = "org.gridspace.sandbox.runtime.FileCalls";

    private static volatile @Nullable AccessAdvisor advisor;

    private FileCalls() {}

    /** Returns a class file of the program that reports its file calls to the advisor. */
    static byte[] watch(byte[] classFile, AccessAdvisor by) {
        advisor = by;
        String text = new String(classFile, StandardCharsets.ISO_8859_1); // Most classes need no weaver to be loaded.
        boolean mayUseFiles = text.contains("java/io/File")
                || text.contains("java/nio/file/")
                || text.contains("java/io/RandomAccessFile")
                || text.contains("java/util/zip/ZipFile")
                || text.contains("java/io/PrintWriter")
                || text.contains("/tmp/");
        return mayUseFiles ? FileCallWeaver.weave(classFile, NAME.replace('.', '/'), by::onConstant) : classFile;
    }

    /** Reports a file that is about to be read or examined. */
    public static void read(@Nullable Object file) {
        report(file, AccessAdvisor.Use.READ);
    }

    /** Reports a folder whose files are about to be listed. */
    public static void list(@Nullable Object file) {
        report(file, AccessAdvisor.Use.LIST);
    }

    /** Reports a file that is about to be created, changed or deleted. */
    public static void write(@Nullable Object file) {
        report(file, AccessAdvisor.Use.WRITE);
    }

    /** Reports a file that is passed to other code. */
    public static void pass(@Nullable Object file) {
        report(file, AccessAdvisor.Use.UNKNOWN);
    }

    /** Reports a file or folder that is meant to be temporary. */
    public static void temporary(@Nullable Object file) {
        report(file, AccessAdvisor.Use.TEMPORARY);
    }

    private static void report(@Nullable Object file, AccessAdvisor.Use use) {
        AccessAdvisor to = advisor;
        Path path = pathOf(file);
        if (to != null && path != null) {
            to.onUse(path, use);
        }
    }

    /** Returns the absolute path of a {@link Path}, {@link File} or name, or null if it is none of this machine's. */
    static @Nullable Path pathOf(@Nullable Object file) {
        try {
            Path path = file instanceof String name
                    ? Path.of(name)
                    : file instanceof File old ? old.toPath() : file instanceof Path same ? same : null;
            return path == null || !path.getFileSystem().equals(FileSystems.getDefault())
                    ? null
                    : path.toAbsolutePath().normalize();
        } catch (InvalidPathException e) {
            return null;
        }
    }
}
