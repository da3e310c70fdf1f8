package org.gridspace.cli.replay;

import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.jini.core.entry.Entry;
import org.gridspace.cache.SavedFailure;
import org.gridspace.cache.SavedFailure.Key;
import org.gridspace.cache.SavedFailure.Reference;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.code.digest.FileDigests;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobLock;
import org.gridspace.task.JobSpace;
import org.gridspace.task.JobSpaceException;
import org.gridspace.task.JobTransaction;
import org.gridspace.task.Shared;
import org.gridspace.task.Subtask;
import org.gridspace.task.file.FileContent;
import org.gridspace.task.file.FolderArchiver;
import org.gridspace.task.file.TaskFiles;
import org.gridspace.travel.value.PerProcessValueCache;
import org.jspecify.annotations.Nullable;

/** The {@code JobSpace} of a replayed task. It serves the saved inputs, and has no space behind it. Thread-safe. */
final class ReplaySpace implements JobSpace, PerProcessValueCache.Owner, TaskFiles.Owner, TaskFiles.Destination {
    /** A {@code GridFile} asks for its blob, its kind and its file name. */
    private static final Pattern FILE = Pattern.compile("(.+)/([fxd])/([^/]+)");

    private final Map<String, String> description;
    private final Map<String, Reference> inputs;
    private final PerProcessValueCache values;
    private final Path scratch;
    private final FileDigests digests = new FileDigests();
    private final TaskFiles files = new TaskFiles(this, Long.MAX_VALUE);
    private final Map<String, Path> served = new HashMap<>(); // guarded by this

    ReplaySpace(SavedFailure failure, PerProcessValueCache values, Path scratch) throws IOException {
        this.description = failure.description();
        this.inputs = failure.references(Key.INPUT);
        this.values = values;
        this.scratch = scratch;
    }

    /** Ends the process, because an exception would look like the task's own. */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava")
    private static IllegalStateException refuse(String why) {
        System.err.println("gridspace replay: cannot go on, because " + why + ". Run the program itself instead");
        System.exit(ExitCode.USAGE.number());
        return new IllegalStateException(why);
    }

    private static IllegalStateException needsGrid() {
        return refuse("the task uses subtasks, entries, locks or shared values, which need a grid");
    }

    @Override
    public synchronized Path input(String name) {
        return served.computeIfAbsent(name, unused -> {
            Matcher file = FILE.matcher(name);
            String[] parts =
                    file.matches() ? new String[] {file.group(1), file.group(2), file.group(3)} : new String[] {name};
            Reference saved = inputs.get(parts[0]);
            if (saved == null && parts.length == 1) {
                throw new JobSpaceException(
                        JobSpaceException.Reason.REFUSED,
                        JobSpaceException.Happened.NO,
                        "the job has no input named " + name,
                        null);
            } else if (saved == null) {
                throw refuse("the file " + parts[parts.length - 1] + " was too large to be saved");
            } else if (saved.hasChanged(digests)) {
                throw refuse(saved.path() + " has changed or is gone since the failure");
            }
            return parts.length < 3 ? saved.path() : unpack(saved.path(), parts[1].charAt(0), parts[2]);
        });
    }

    private Path unpack(Path content, char kind, String fileName) {
        try {
            Path target = Files.createTempDirectory(scratch, "input").resolve(fileName);
            if (kind != FileContent.FOLDER || Files.isDirectory(content)) {
                return String.valueOf(content.getFileName()).equals(fileName) ? content : Files.copy(content, target);
            }
            try (InputStream in = Files.newInputStream(content)) {
                FolderArchiver.read(in, target, Long.MAX_VALUE);
            }
            return target;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public UUID jobId() {
        return UUID.fromString(description.get(Key.JOB_ID.name()));
    }

    @Override
    public int taskNumber() {
        return Integer.parseInt(description.get(Key.TASK_NUMBER.name()));
    }

    @Override
    public PerProcessValueCache processValues() {
        return values;
    }

    @Override
    public TaskFiles files() {
        return files;
    }

    @Override
    public TaskFiles.@Nullable Upload begin() {
        return null;
    }

    @Override
    public Path temporaryFolder() {
        return scratch;
    }

    @Override
    public void progress(double fraction, String note) {}

    @Override
    public void checkpoint(Serializable state) {}

    @Override
    public <T extends Serializable> Optional<T> restore() {
        return Optional.empty();
    }

    @Override
    public JobTransaction begin(Duration lease) {
        throw needsGrid();
    }

    @Override
    public JobLock lock(String name) {
        throw needsGrid();
    }

    @Override
    public <T> Shared<T> shared(String name, T initial) {
        throw needsGrid();
    }

    @Override
    public <T extends @Nullable Object> Subtask<T> submit(GridCallable<T> task) {
        throw needsGrid();
    }

    @Override
    public Duration write(Entry entry, Duration lease) {
        throw needsGrid();
    }

    @Override
    public <T extends Entry> Optional<T> read(T template, Duration wait) {
        throw needsGrid();
    }

    @Override
    public <T extends Entry> Optional<T> take(T template, Duration wait) {
        throw needsGrid();
    }

    @Override
    public <T extends Entry> Optional<T> readIfExists(T template, Duration wait) {
        throw needsGrid();
    }

    @Override
    public <T extends Entry> Optional<T> takeIfExists(T template, Duration wait) {
        throw needsGrid();
    }
}
