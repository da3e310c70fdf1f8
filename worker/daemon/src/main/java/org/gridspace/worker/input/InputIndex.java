package org.gridspace.worker.input;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.disk.Os;
import org.jspecify.annotations.Nullable;

/**
 * Lists the cached inputs that a worker leaves to its successor. Each has a small file with the same name as its
 * directory. Nothing is forced to disk, because the successor verifies an input before it uses it. Thread-safe.
 *
 * @param folder the directory of the index, or null if the cache ends with the worker
 * @param listsData false if only the class paths of programs outlast the worker
 */
record InputIndex(@Nullable Path folder, boolean listsData) {
    private static final Logger LOG = System.getLogger(InputIndex.class.getName());

    /**
     * An input that an earlier worker has fetched, or has begun to download.
     *
     * @param place the name of the input's directory
     * @param files the number of files and directories, as in {@link DiskUsage}; 0 for an unfinished download
     */
    record Kept(String place, InputKey key, int files, long checksum) {
        boolean isUnfinished() {
            return files == 0;
        }

        /** Reads all files of the input, and returns whether they are unchanged. */
        boolean isIntact(Path directory) {
            try {
                return CachedFiles.checksum(directory, label(key, files)) == checksum;
            } catch (IOException e) {
                return false;
            }
        }
    }

    private static String label(InputKey key, long files) {
        return key.isFolder() + " " + key.isProgram() + " " + key.content() + " " + files + " " + key.name();
    }

    /** Adds a completely fetched input. If that fails, the successor fetches the input again. */
    void add(Path directory, InputKey key, long files) {
        if (folder == null || !listsData && !key.isProgram()) {
            return;
        }
        String label = label(key, files);
        try {
            long checksum = files == 0 ? 0 : CachedFiles.checksum(directory, label);
            if (!Files.isDirectory(folder)) {
                Files.createDirectory(folder, Os.mode(folder, "rwx------"));
            }
            Path record = folder.resolve(directory.getFileName());
            Files.deleteIfExists(record); // some file systems flush a file that is overwritten
            Files.writeString(record, checksum + " " + label);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot add an input to the index of the cache", e);
        }
    }

    /** Adds a download, so that the successor can verify its chunks by their hashes and continue it. */
    void addUnfinished(Path directory, InputKey key) {
        add(directory, key, 0);
    }

    /** Records that an input is still in use, which postpones its expiry. */
    void touch(Path directory) {
        if (folder != null
                && !folder.resolve(directory.getFileName()).toFile().setLastModified(System.currentTimeMillis())) {
            LOG.log(Level.DEBUG, "Cannot update the index of the cache");
        }
    }

    void remove(Path directory) {
        if (folder != null) {
            CachedFiles.delete(folder.resolve(directory.getFileName()));
        }
    }

    /** Returns the inputs, oldest first. An input whose record is malformed is deleted from the given directory. */
    List<Kept> read(Path inputs) throws IOException {
        List<Kept> all = new ArrayList<>();
        if (folder == null || !Files.isDirectory(folder)) {
            return all;
        }
        try (Stream<Path> records = Files.list(folder)) {
            for (Path record : records.sorted(
                            Comparator.comparingLong(each -> each.toFile().lastModified()))
                    .toList()) {
                try {
                    all.add(parse(record));
                } catch (IOException | IllegalArgumentException e) {
                    CachedFiles.delete(inputs.resolve(record.getFileName()));
                    CachedFiles.delete(record);
                }
            }
        }
        return all;
    }

    private static Kept parse(Path record) throws IOException {
        String[] words = Files.readString(record).split(" ", 6);
        BlobReference content = words.length < 6 ? null : BlobReference.parse(words[3]);
        if (content == null) {
            throw new IOException(record + " is malformed");
        }
        var key = new InputKey(words[5], Boolean.parseBoolean(words[1]), content, Boolean.parseBoolean(words[2]));
        return new Kept(record.getFileName().toString(), key, Integer.parseInt(words[4]), Long.parseLong(words[0]));
    }
}
