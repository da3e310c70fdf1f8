package org.gridspace.task;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.common.ByteSizes;
import org.gridspace.task.file.FileContent;
import org.gridspace.task.file.FileSaver;
import org.gridspace.task.file.FileSelection;
import org.gridspace.task.file.LocalFile;
import org.gridspace.task.file.TaskFiles;
import org.jspecify.annotations.Nullable;

/**
 * A file or folder as a value. A task can hold it or return it, alone or inside any object, and its content is then copied
 * between the machines.
 *
 * <pre>{@code
 * pool.map(GridFile.list(Path.of("photos"), "**.jpg"), photo -> GridFile.write(photo.name(), out -> shrink(photo.open(), out)))
 *         .stream()
 *         .forEach(thumbnail -> thumbnail.replaceIn(Path.of("thumbnails")));
 * }</pre>
 *
 * <p>Methods report problems with files as {@link UncheckedIOException}. Immutable and thread-safe.
 */
@PublicApi
public final class GridFile implements Serializable {
    private static final long serialVersionUID = 1L;

    static {
        TaskFiles.findTasksWith(() -> TaskHost.ofThread() instanceof TaskFiles.Owner owner ? owner : null);
    }

    private final String name;
    private final FileContent content;

    /** Writes the content of a file. */
    @FunctionalInterface
    public interface Writer {
        /** Writes all bytes to the stream, which it need not close. */
        void writeTo(OutputStream out) throws IOException;
    }

    private interface Access<T> {
        T run() throws IOException;
    }

    private GridFile(String name, FileContent content) {
        this.name = Objects.requireNonNull(name, "name");
        this.content = content;
    }

    /**
     * Returns a file or folder under its own name. A task's file is copied at once, so the task may then change or delete
     * it. The program's file is read when it is needed, and must not change until then.
     */
    public static GridFile of(Path path) {
        return unchecked(() -> of(nameOf(path), LocalFile.of(path)));
    }

    private static GridFile of(String name, LocalFile file) throws IOException {
        return new GridFile(name, TaskFiles.contentOf(file));
    }

    private static String nameOf(Path path) {
        return Objects.toString(path.toAbsolutePath().normalize().getFileName(), "root");
    }

    /**
     * Returns the files below a folder that match a pattern, sorted by name. Each name is relative to the folder and has
     * slashes as separators. Files and folders whose names start with a dot are left out.
     *
     * @param glob a {@linkplain java.nio.file.FileSystem#getPathMatcher pattern} for those names, such as {@code *.jpg}, or
     *     {@code **.jpg} to include subfolders
     */
    public static Stream<GridFile> list(Path folder, String glob) {
        return unchecked(() -> FileSelection.names(folder, glob)).stream()
                .map(name -> unchecked(() -> of(name, LocalFile.of(folder.resolve(name)))));
    }

    /**
     * Cuts a text file into parts of whole lines. A part ends with the first line that makes it at least as long as the given
     * size, such as {@code "64m"}. The parts of {@code a.txt} are named {@code a-00001.txt} and so on.
     */
    public static Stream<GridFile> split(Path file, String size) {
        long bytes = ByteSizes.parse(size);
        if (bytes < 1) {
            throw new IllegalArgumentException("the size of a part must be positive, but was " + size);
        }
        return unchecked(() -> FileSelection.parts(LocalFile.of(file), nameOf(file), bytes)).stream()
                .map(part -> unchecked(() -> of(part.name(), part.file())));
    }

    /**
     * Returns consecutive bytes of a file, under the file's name.
     *
     * @throws IllegalArgumentException if the range does not lie within the file
     */
    public static GridFile range(Path file, long from, long length) {
        return unchecked(() -> of(nameOf(file), LocalFile.of(file).range(from, length)));
    }

    /** Creates a file from the bytes that a function writes. In a task, they take no temporary space. */
    public static GridFile write(String name, Writer writer) {
        return unchecked(() -> new GridFile(name, TaskFiles.contentOf(writer::writeTo)));
    }

    /** Creates an empty folder that is deleted when the task or the element ends, or else when the program exits. */
    public static Path tempFolder() {
        return unchecked(TaskFiles::newFolder);
    }

    /** Returns the name, which may contain slashes. */
    public String name() {
        return name;
    }

    /** Returns the same content under another name. */
    public GridFile named(String other) {
        return new GridFile(other, content);
    }

    /** Returns the number of bytes, which for a folder are those of all its files. Transfers nothing. */
    public long size() {
        return content.size();
    }

    /** Returns whether this is a folder. */
    public boolean isFolder() {
        return content.kind() == FileContent.FOLDER;
    }

    /**
     * Returns the place of the content on this machine, and fetches it if necessary. The content must not be changed. In a
     * task, the path is valid until the task or the element ends, and in the program until {@link #release}.
     */
    public Path path() {
        return unchecked(() -> content.path(name));
    }

    /** Opens a file for reading, and fetches it if necessary. */
    public InputStream open() {
        return unchecked(() -> content.open(name));
    }

    /**
     * Saves the content under its name in a folder, and returns its path. It appears whole or not at all. Missing folders
     * are created. Saving the same content again does nothing. A private file stays private.
     *
     * @throws UncheckedIOException if the name leads out of the folder or through a link, if it has a control character, or
     *     if other content has that name
     */
    public Path saveIn(Path folder) {
        return unchecked(() -> FileSaver.saveIn(content, name, folder));
    }

    /**
     * Like {@link #saveIn}, but replaces a file that has other content, and keeps its permissions. The files of a folder are
     * added to an existing folder one by one, and its other files stay.
     *
     * @throws UncheckedIOException if {@code saveIn} refuses the name, or if a link, a folder, or a file in the place of a
     *     folder would have to be replaced
     */
    public Path replaceIn(Path folder) {
        return unchecked(() -> FileSaver.replaceIn(content, name, folder));
    }

    /**
     * Saves the content at a path, and returns that. It appears whole or not at all, and replaces a file that is there. A
     * replaced file keeps its permissions.
     *
     * @throws UncheckedIOException if a folder is at the path, unless it is empty and this is a folder too
     */
    public Path saveAs(Path path) {
        return unchecked(() -> FileSaver.saveAs(content, name, path));
    }

    /**
     * Frees the disk space of a file that a task has returned or that {@link #write} has made, without waiting for the
     * garbage collector. No unfinished task may need it, and no equal value may be read afterwards, such as one that a
     * task has passed back. Saved copies and the program's own files stay.
     */
    public void release() {
        content.release();
    }

    /** Returns the serializable content. */
    @Internal
    public FileContent content() {
        return content;
    }

    private static <T> T unchecked(Access<T> access) {
        try {
            return access.run();
        } catch (IOException e) {
            boolean namesOnlyPath = e instanceof FileSystemException file && file.getReason() == null;
            String text = e.toString().replaceAll("\\p{Cc}", "?"); // a worker may have chosen the names in it
            throw new UncheckedIOException(
                    text + (namesOnlyPath ? "; check the path and its permissions" : ""),
                    text.equals(e.toString()) ? e : new IOException(text));
        }
    }

    /** Two values are equal if they have the same name and are copies of one value. Their content is not compared. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GridFile file && name.equals(file.name) && content.isSameAs(file.content);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name;
    }
}
