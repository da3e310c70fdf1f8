package org.gridspace.cache;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.gridspace.code.digest.Digest;
import org.gridspace.code.digest.FileDigests;
import org.gridspace.disk.Os;
import org.gridspace.disk.OwnFolders;
import org.gridspace.disk.PathFingerprint;
import org.gridspace.disk.PrivateFiles;
import org.gridspace.disk.TreeDeleter;
import org.gridspace.disk.UserFolder;
import org.gridspace.travel.ProgramEnvironment;
import org.jspecify.annotations.Nullable;

/** The folder with what is needed to run a failed task again. Its description is written last. Immutable. */
public record SavedFailure(Path folder) {
    /** The system property that turns the saving of failures on or off. */
    public static final String PROPERTY = "gridspace.save-failures";

    /** The most that the files of one failure take. */
    public static final long MAX_BYTES = 64 << 20;

    private static final long MAX_BYTES_OF_ALL = 1 << 30;
    private static final Duration RETENTION = Duration.ofDays(7);
    private static final String DESCRIPTION = "description";
    private static final String FILES = "task|task\\.jar|outline|description|copy-\\d+|\\." + OwnFolders.UUID;

    /** The names in a description. Those of the last two are followed by a space and a position or a name. */
    public enum Key {
        JOB_ID,
        JOB_NAME,
        TASK_NUMBER,
        /** Such as "Element 9000 (broken.jpg)". */
        WHAT,
        MACHINE,
        /** The working directory of the program. */
        DIRECTORY,
        FAILURE,
        /** The position of the element in its batch; absent for a task that is no batch. */
        POSITION,
        /** Present if the elements before it have to run too. */
        NEEDS_BATCH,
        /** A {@link Reference} for each entry. */
        CLASS_PATH,
        /** A {@link Reference} for each input of the job, and for each stored value and file. */
        INPUT;

        /** Returns the name of one of several values. */
        public String of(Object item) {
            return name() + " " + item;
        }
    }

    /** A copy in the folder of the failure, or else a file of the user and its digest at the time of the failure. */
    public record Reference(Path path, @Nullable Digest content) {
        /** The failure of a task should not wait until more is hashed. Larger files count by their sizes and times. */
        private static final long MAX_HASHED_BYTES = 256 << 20;

        /** Refers to a file or folder as it is now. */
        public static Reference to(Path path, FileDigests digests) throws IOException {
            PathFingerprint state = PathFingerprint.of(path);
            return new Reference(path, state.bytes() > MAX_HASHED_BYTES ? Digest.of(state.text()) : digests.of(path));
        }

        /** Returns whether the user's file is not what the failed task has read. */
        public boolean hasChanged(FileDigests digests) {
            try {
                return content != null && !content.equals(to(path, digests).content);
            } catch (IOException e) {
                return true;
            }
        }

        /** Reads the output of {@link #toString}. */
        public static Reference parse(String text, Path folder) {
            String[] parts = text.split(" ", 2);
            return new Reference(folder.resolve(parts[parts.length - 1]), Digest.parse(parts[0]));
        }

        @Override
        public String toString() {
            return content == null ? "copy " + path.getFileName() : content + " " + path.toAbsolutePath();
        }
    }

    private static Path root() {
        return UserFolder.gridspaceDirectory().resolve("failures");
    }

    /** Creates an empty folder for a failure of a job, and deletes old ones. */
    public static SavedFailure create(UUID job) throws IOException {
        deleteOld();
        Path parent = OwnFolders.create(root().resolve(job.toString().substring(0, 4)));
        for (int number = 1; ; number++) {
            try {
                return new SavedFailure(
                        Files.createDirectory(parent.resolve(Integer.toString(number)), Os.mode(parent, "rwx------")));
            } catch (FileAlreadyExistsException e) {
                continue;
            }
        }
    }

    private static void deleteOld() throws IOException {
        Instant oldest = Instant.now().minus(RETENTION);
        List<Path> all =
                folders().filter(each -> OwnFolders.holdsOnly(each, FILES)).toList();
        all.stream()
                .filter(each -> KeptFolders.usageOf(each).used().isBefore(oldest))
                .forEach(TreeDeleter::tryDelete);
        KeptFolders.trim(all, MAX_BYTES_OF_ALL - MAX_BYTES, each -> false);
        all.forEach(each -> each.resolveSibling("").toFile().delete()); // succeeds only for an empty folder
    }

    private static Stream<Path> folders() throws IOException {
        return OwnFolders.find(KeptFolders.createPrivate(root()), "[0-9a-f]{4}/").stream()
                .flatMap(job -> OwnFolders.find(job, "\\d{1,9}/").stream())
                .filter(each -> Files.exists(new SavedFailure(each).jar()));
    }

    /** Returns the complete failures, oldest first. */
    public static List<SavedFailure> all() throws IOException {
        return Files.isDirectory(root())
                ? folders()
                        .filter(each -> Files.exists(each.resolve(DESCRIPTION)))
                        .map(SavedFailure::new)
                        .sorted(Comparator.comparing(SavedFailure::time))
                        .toList()
                : List.of();
    }

    /** Returns the ID that the user types, such as {@code 3f2a/1}. */
    public String id() {
        return folder.resolveSibling("").getFileName() + "/" + folder.getFileName();
    }

    /** Returns the time at which the failure was saved. */
    public Instant time() {
        return Instant.ofEpochMilli(folder.resolve(DESCRIPTION).toFile().lastModified());
    }

    /** Returns the file with the serialized task. */
    public Path task() {
        return folder.resolve("task");
    }

    /** Returns the task's own jar. */
    public Path jar() {
        return folder.resolve("task.jar");
    }

    /** Returns the file with the task's {@link org.gridspace.code.TaskOutline}. */
    public Path outline() {
        return folder.resolve("outline");
    }

    /** Completes the failure. */
    public void describe(Map<String, String> description) throws IOException {
        PrivateFiles.replace(folder.resolve(DESCRIPTION), ProgramEnvironment.write(description));
    }

    /** Returns the values of the {@link Key}s. */
    public Map<String, String> description() throws IOException {
        return ProgramEnvironment.read(Files.readAllBytes(folder.resolve(DESCRIPTION)));
    }

    /** Returns the references under a key, by the rest of their names in sorted order. */
    public Map<String, Reference> references(Key key) throws IOException {
        Map<String, Reference> found = new TreeMap<>();
        description().forEach((name, value) -> {
            if (name.startsWith(key.of(""))) {
                found.put(name.substring(key.of("").length()), Reference.parse(value, folder));
            }
        });
        return found;
    }
}
