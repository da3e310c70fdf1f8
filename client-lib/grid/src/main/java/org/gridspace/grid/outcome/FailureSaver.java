package org.gridspace.grid.outcome;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.gridspace.cache.SavedFailure;
import org.gridspace.cache.SavedFailure.Key;
import org.gridspace.cache.SavedFailure.Reference;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.code.ClassPathResolver;
import org.gridspace.code.CountedBlob;
import org.gridspace.code.OpenJars;
import org.gridspace.code.PackedTask;
import org.gridspace.code.ReproducibleJarWriter;
import org.gridspace.code.digest.Digest;
import org.gridspace.code.digest.FileDigests;
import org.gridspace.common.Texts;
import org.gridspace.disk.PathFingerprint;
import org.gridspace.disk.TreeDeleter;
import org.gridspace.failure.WorkerLost;
import org.gridspace.grid.naming.ValueNamer;
import org.gridspace.grid.result.MapBatchResult;
import org.gridspace.grid.state.BatchAttempt;
import org.gridspace.grid.state.FailureCauses;
import org.gridspace.grid.state.JobContext;
import org.gridspace.grid.state.SubmittedTask;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.grid.submit.JobEntryWriter;
import org.gridspace.grid.upload.CapturedValueStore;
import org.gridspace.grid.upload.ClassPathContent;
import org.gridspace.grid.upload.JarContent;
import org.gridspace.grid.upload.JobInputStore;
import org.gridspace.job.ResultEntry;
import org.gridspace.task.file.FileContent;
import org.gridspace.task.file.LocalFile;
import org.gridspace.travel.ProgramEnvironment;
import org.gridspace.travel.SecretDetector;
import org.gridspace.travel.TaskEnvelope;
import org.jspecify.annotations.Nullable;

/** Saves the first failed tasks of a job for {@code gridspace replay}, exactly as they were sent. Thread-safe. */
public final class FailureSaver {
    private static final int MAX_FAILURES = 3;
    private static final int MAX_MESSAGE = 500;

    private final JobContext job;
    private final JobEntryWriter writer;
    private final AtomicInteger left = new AtomicInteger(MAX_FAILURES);
    private final FileDigests digests = new FileDigests();

    /** @param position that of the element in its batch, or -1 for a task that is no batch */
    private record Failed(int position, Throwable failure) {}

    public FailureSaver(JobContext job, JobEntryWriter writer) {
        this.job = job;
        this.writer = writer;
    }

    /**
     * Returns the action that saves what has failed for good in a task, or null if there is nothing to save. The action blocks.
     *
     * @param result null if no worker has answered
     */
    @Nullable
    Runnable saverOf(
            SubmittedTask task,
            PackedTask packed,
            CapturedValueStore captured,
            @Nullable Object value,
            @Nullable Throwable failure,
            @Nullable ResultEntry result) {
        BatchAttempt batch = task.future().attempt();
        if (failure == null && batch == null
                || left.get() <= 0
                || packed.usesSpaceState()
                || task.future().isDone()) {
            return null;
        }
        List<Failed> failed = new ArrayList<>();
        if (failure != null) { // a larger batch is divided and runs again
            boolean isOfTask = result == null
                    ? failure instanceof WorkerLost
                    : Stream.of(ResultEntry.Kind.THREW, ResultEntry.Kind.DIED)
                            .anyMatch(kind -> kind.toString().equals(result.kind));
            if (isOfTask && (batch == null || batch.count() == 1)) {
                failed.add(new Failed(batch == null ? -1 : 0, failure));
            }
        } else if (batch != null && batch.count() > 1 && batch.isLast()) {
            MapBatchResult reply = MapBatchResult.parse(value, 0, batch.count(), true, false);
            for (MapBatchResult.Part part : reply == null ? List.<MapBatchResult.Part>of() : reply.parts()) {
                if (part.failure() != null) {
                    failed.add(new Failed((int) part.index(), part.failure()));
                }
            }
        }
        failed.removeIf(each -> left.getAndDecrement() <= 0);
        String machine = result == null || job.trusted().areInProcess() ? "" : FailureCauses.machineOf(result);
        return failed.isEmpty() ? null : () -> failed.forEach(each -> save(task, packed, captured, each, machine));
    }

    private void save(
            SubmittedTask task, PackedTask packed, CapturedValueStore captured, Failed failed, String machine) {
        BatchAttempt batch = task.future().attempt();
        String name = job.lifecycle().statistics().names().nameOf(task.future(), failed.position);
        String what = batch == null
                ? ValueNamer.label("Task", task.number(), name)
                : ValueNamer.label("Element", batch.index() + failed.position, name);
        String headline = what + " failed" + (machine.isEmpty() ? "" : " on " + machine);
        SavedFailure saved = null;
        try {
            saved = SavedFailure.create(job.id());
            var files = new Saving(saved);
            files.put(Key.JOB_ID, job.id());
            files.put(Key.JOB_NAME, job.name());
            files.put(Key.TASK_NUMBER, task.number());
            files.put(Key.WHAT, what);
            files.put(Key.MACHINE, machine);
            files.put(Key.DIRECTORY, Path.of("").toAbsolutePath());
            files.put(Key.FAILURE, Texts.cleaned(FailureCauses.describe(failed.failure), MAX_MESSAGE));
            if (batch != null) {
                files.put(Key.POSITION, failed.position);
            }
            if (batch != null && batch.drawsNumbers()) {
                files.put(Key.NEEDS_BATCH, true);
            }
            files.addTask(packed);
            files.addClassPath(task.future());
            files.addValues(captured);
            saved.describe(files.description);
            job.print(headline + ". To reproduce: gridspace replay " + saved.id());
        } catch (IOException | RuntimeException e) {
            if (saved != null) {
                TreeDeleter.tryDelete(saved.folder());
            }
            job.print(headline + ", and cannot be saved for a replay: " + e.getMessage());
        }
    }

    /** Fills the folder of one failure. */
    private final class Saving {
        private final SavedFailure saved;
        private final Map<String, String> description = new TreeMap<>();
        private long roomBytes = SavedFailure.MAX_BYTES;
        private int copies;

        Saving(SavedFailure saved) {
            this.saved = saved;
        }

        void put(Key key, Object value) {
            description.put(key.name(), value.toString());
        }

        private void write(Path file, long length, JobInputStore.ContentWriter content) throws IOException {
            if (length > roomBytes) {
                throw new IOException("its code and values take more than " + (SavedFailure.MAX_BYTES >> 20) + " MiB");
            }
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
                content.to(out);
            }
            roomBytes -= Files.size(file);
        }

        private void copy(String name, long length, JobInputStore.ContentWriter content) throws IOException {
            Path file = saved.folder().resolve("copy-" + ++copies);
            write(file, length, content);
            description.put(name, new Reference(file, null).toString());
        }

        /** @param isAsSent if not, the replay is refused when it needs the file */
        private void refer(String name, Path file, boolean isAsSent) throws IOException {
            description.put(
                    name, (isAsSent ? Reference.to(file, digests) : new Reference(file, Digest.NONE)).toString());
        }

        /** Returns whether a file or folder has stayed the same since the job read it for its first task. */
        private boolean isAsAtStart(Path file) {
            try {
                long newestMillis = PathFingerprint.of(file).newestMillis();
                long nowMillis = System.currentTimeMillis();
                return newestMillis <= nowMillis - job.lifecycle().statistics().ageMillis() + 1
                        || newestMillis > nowMillis;
            } catch (IOException e) {
                return false;
            }
        }

        /** Adds the system properties that were sent apart, and leaves out those and the variables that look like credentials. */
        void addTask(PackedTask packed) throws IOException {
            TaskEnvelope sent = TaskEnvelope.of(packed.bytes());
            Map<String, String> settings = ProgramEnvironment.read(sent.environment());
            if (settings.remove(ProgramEnvironment.WITHHELD) != null) {
                ProgramEnvironment.properties(Set.of())
                        .forEach((name, value) -> settings.putIfAbsent("-" + name, value));
            }
            settings.entrySet()
                    .removeIf(each -> each.getKey().startsWith("-")
                            && SecretDetector.isProperty(each.getKey().substring(1), each.getValue()));
            byte[] task = new TaskEnvelope(
                            ProgramEnvironment.write(settings), sent.constant(), sent.body(), sent.isBodyInBlob())
                    .toByteArray();
            write(saved.task(), task.length, out -> out.write(task));
            SortedMap<String, byte[]> jar =
                    ReproducibleJarWriter.read(packed.code().bytes());
            jar.computeIfPresent(ProgramEnvironment.VARIABLES_FILE, (name, file) -> {
                Map<String, String> variables = ProgramEnvironment.read(file);
                variables
                        .entrySet()
                        .removeIf(each -> each.getKey().equals(ProgramEnvironment.OTHER_VARIABLES)
                                || SecretDetector.isProperty(each.getKey(), each.getValue()));
                return ProgramEnvironment.write(variables);
            });
            write(saved.jar(), packed.code().bytes().length, out -> out.write(ReproducibleJarWriter.write(jar)));
            write(saved.outline(), 0, out -> out.write(packed.outline().get().encode()));
        }

        /** Copies the program's own classes, because the user is about to change them. */
        void addClassPath(TaskFuture<?> future) throws IOException {
            OpenJars loaded = OpenJars.of(future.loader());
            int position = 0;
            for (URL place : ClassPathContent.placesOf(future.loader(), future.program())) {
                String name = Key.CLASS_PATH.of(String.format(Locale.ROOT, "%05d", position++));
                Path file = ClassPathResolver.file(place);
                try (ClassPathContent content = ClassPathContent.open(place, future.program(), loaded)) {
                    if (content == null) {
                        continue;
                    }
                    List<String> names = content.names().stream()
                            .filter(each -> !content.isDoubtful(each))
                            .toList();
                    if (file != null
                            && Files.isDirectory(file)
                            && !names.stream()
                                    .filter(content::isOwnClass)
                                    .map(file::resolve)
                                    .allMatch(this::isAsAtStart)) {
                        throw new IOException("the classes in " + file + " have changed while the job was running");
                    } else if (file == null
                            || file.toFile().length() < roomBytes / 2
                                    && names.stream().anyMatch(content::isOwnClass)) {
                        copy(name, 0, out -> JarContent.write(names, content::open, out));
                    } else if (!names.isEmpty()) {
                        refer(name, file, isAsAtStart(file));
                    }
                }
            }
            if (roomBytes < 0) {
                throw new IOException("the program takes more than " + (SavedFailure.MAX_BYTES >> 20) + " MiB");
            }
        }

        /** A file for which there is no room is left out, because the failed element may not need it. */
        void addValues(CapturedValueStore captured) throws IOException {
            for (Map.Entry<String, Path> input : job.options().inputs().entrySet()) {
                refer(Key.INPUT.of(input.getKey()), input.getValue(), isAsAtStart(input.getValue()));
            }
            Map<String, FileContent> files = captured.files();
            for (CountedBlob blob : Stream.concat(captured.blobs().stream(), writer.factories().blobs().stream())
                    .flatMap(CountedBlob::stored)
                    .toList()) {
                if (!files.containsKey(blob.name()) && !description.containsKey(Key.INPUT.of(blob.name()))) {
                    copy(Key.INPUT.of(blob.name()), blob.bytes(), out -> read(blob.name(), out));
                }
            }
            for (Map.Entry<String, FileContent> each : files.entrySet()) {
                LocalFile file = Objects.requireNonNull(each.getValue().local());
                Path original = file.original();
                if (original != null) {
                    refer(Key.INPUT.of(each.getKey()), original, isUnchanged(file));
                } else if (file.size() <= roomBytes) {
                    copy(Key.INPUT.of(each.getKey()), file.size(), file::writeTo);
                }
            }
        }

        private static boolean isUnchanged(LocalFile file) {
            try {
                file.requireUnchanged();
                return true;
            } catch (IOException e) {
                return false;
            }
        }

        private void read(String blob, OutputStream to) throws IOException {
            BlobReference stored = BlobReference.parse(blob);
            LocalFile shared = LocalFile.sharedAs(blob);
            JobInputStore.ContentWriter local = writer.inputs().localValues().find(blob);
            if (local != null) {
                local.to(to);
            } else if (stored != null) {
                try (InputStream in = job.grid()
                        .client()
                        .blobClient()
                        .retrying(nanos -> false)
                        .read(stored)) {
                    in.transferTo(to);
                }
            } else if (shared != null) {
                shared.writeTo(to);
            } else {
                Files.copy(Path.of(blob), to); // tasks in this process read their values from temporary files
            }
        }
    }
}
