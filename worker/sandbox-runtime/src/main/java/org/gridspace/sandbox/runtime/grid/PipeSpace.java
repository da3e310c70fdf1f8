package org.gridspace.sandbox.runtime.grid;

import java.io.Serializable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import net.jini.core.entry.Entry;
import org.gridspace.child.protocol.UntrustedDataException;
import org.gridspace.codec.EntryCodec;
import org.gridspace.sandbox.runtime.protocol.TaskRequestChannel;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobLock;
import org.gridspace.task.JobSpace;
import org.gridspace.task.JobSpaceException;
import org.gridspace.task.JobTransaction;
import org.gridspace.task.Shared;
import org.gridspace.task.Subtask;
import org.gridspace.task.TaskCheckpoint;
import org.gridspace.task.TaskProgress;
import org.gridspace.task.file.TaskFiles;
import org.gridspace.task.heap.MemoryOrder;
import org.gridspace.task.heap.ReferencedSharedObjects;
import org.gridspace.task.heap.SharedHeap;
import org.gridspace.task.heap.TaskHeaps;
import org.gridspace.travel.Subtasks;
import org.gridspace.travel.TaskDataKey;
import org.gridspace.travel.UncopiedValues;
import org.gridspace.travel.value.PerProcessValueCache;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/** The {@code JobSpace} of one task, implemented over the pipe to the worker. Thread-safe. */
final class PipeSpace extends PipeOperations implements JobSpace, PerProcessValueCache.Owner, TaskFiles.Owner {
    private static final int MAX_NOTE = 1_000;
    private static final int MAX_NAME = 200;
    /**
     * Prefix of a lock's name in the space, which keeps a job's own locks separate from the locks of its shared values.
     */
    private static final String LOCK_PREFIX = "lock ";

    private static final String SHARED_PREFIX = "shared ";
    private static final long REPLACE_LEASE_MILLIS = 60_000;

    private final UUID job;
    private final int task;
    private final AttemptGuard guard;
    private final SubtaskPublisher publisher;
    private final ConcurrentHashMap<String, PipeLock> locks = new ConcurrentHashMap<>();
    private @Nullable TaskFiles files; // guarded by this

    /** Keeps the shared objects that subtasks have captured alive until those subtasks have finished. */
    private final Set<ReferencedSharedObjects> captured = ConcurrentHashMap.newKeySet();

    private PipeSpace(TaskContext link, UUID job, int task) {
        super(link, 0);
        this.job = job;
        this.task = task;
        TaskRequestChannel port = link.requester().port();
        this.guard = new AttemptGuard(this, port);
        this.publisher = new SubtaskPublisher(!port.lineage().subtasks().isEmpty());
    }

    AttemptGuard guard() {
        return guard;
    }

    SubtaskPublisher publisher() {
        return publisher;
    }

    static PipeSpace of(TaskRequestChannel port, EntryCodec codec) {
        UUID job = new UUID(port.jobHigh(), port.jobLow());
        SpaceRequester requester = new SpaceRequester(port);
        return new PipeSpace(
                new TaskContext(requester, new EntryTypeIdCache(requester), new JobEntryPacker(codec, job), codec),
                job,
                port.task());
    }

    @Override
    public UUID jobId() {
        return job;
    }

    @Override
    public int taskNumber() {
        return task;
    }

    @Override
    public JobTransaction begin(Duration lease) {
        return begin(DurationMillis.lease(lease));
    }

    private PipeTransaction begin(long leaseMillis) {
        Reply reply = link().requester().call(n -> new Request.Begin(n, 0, leaseMillis));
        if (!(reply instanceof Reply.Begun begun)) {
            throw SpaceRequester.unexpected(reply);
        }
        return new PipeTransaction(link(), begun.transaction());
    }

    @Override
    public void progress(double fraction, String note) {
        if (!(fraction >= 0 && fraction <= 1)) {
            throw new IllegalArgumentException("the progress fraction must be between 0 and 1, but was " + fraction);
        }
        if (note.length() > MAX_NOTE) {
            throw new IllegalArgumentException("the progress note must not be longer than " + MAX_NOTE + " characters");
        }
        TaskProgress now = TaskProgress.template(job, task);
        now.fraction = fraction;
        now.note = note;
        replace(List.of(TaskProgress.template(job, task)), List.of(now));
    }

    @Override
    public void checkpoint(Serializable state) {
        TaskCheckpoint now = checkpointTemplate();
        now.state = seal(CheckpointAndSubtaskSerializer.bytes(state), state, TaskDataKey.CHECKPOINT, task);
        if (keepsCheckpoints()) {
            MemoryOrder.release();
            guard.save(now);
        }
    }

    /** One element of a batch would mislead the next with its checkpoint, and so could a shared one under a quorum. */
    private boolean keepsCheckpoints() {
        TaskRequestChannel port = link().requester().port();
        return !port.lineage().isBatch()
                && !(port.hasQuorum() && port.lineage().checkpointOwner().isEmpty());
    }

    TaskCheckpoint checkpointTemplate() {
        return TaskCheckpoint.template(
                job, task, link().requester().port().lineage().checkpointOwner());
    }

    /** Replaces Gridspace's own entries atomically, so that readers see exactly one of the two versions. */
    void replace(List<Entry> old, List<Entry> now) {
        List<NewEntry> written =
                now.stream().map(entry -> newEntry(entry, Long.MAX_VALUE)).toList();
        try (PipeTransaction both = beginReplacing()) {
            old.forEach(both::takeAll);
            both.commit(written);
        }
    }

    PipeTransaction beginReplacing() {
        return begin(REPLACE_LEASE_MILLIS);
    }

    @Override
    public Path input(String name) {
        Reply reply = link().requester().call(n -> new ChunkRequest.OpenInput(n, name));
        if (reply instanceof Reply.InputIs found) {
            return Path.of(found.path());
        }
        throw SpaceRequester.unexpected(reply);
    }

    @Override
    public synchronized TaskFiles files() {
        if (files == null) {
            files = PipeFiles.of(link().requester());
        }
        return files;
    }

    @Override
    public PerProcessValueCache processValues() {
        return link().requester().port().processValues();
    }

    @Override
    public JobLock lock(String name) {
        return lockNamed(prefixed(LOCK_PREFIX, name));
    }

    private static String prefixed(String kind, String name) {
        if (name.isEmpty() || name.length() > MAX_NAME) {
            throw new IllegalArgumentException("the name must have 1 to " + MAX_NAME + " characters");
        }
        return kind + name;
    }

    private PipeLock lockNamed(String name) {
        return locks.computeIfAbsent(name, key -> new PipeLock(link().requester(), key));
    }

    @Override
    public <T> Shared<T> shared(String name, T initial) {
        String own = prefixed(SHARED_PREFIX, name);
        guard.beforeAccess();
        boolean isSealed = link().requester().port().isGuardedLibrary(initial.getClass());
        if (!isSealed) {
            link().codec().trust(initial.getClass());
        }
        return new PipeSharedValue<>(this, name, lockNamed(own), initial, isSealed);
    }

    @Override
    public <T extends @Nullable Object> Subtask<T> submit(GridCallable<T> task) {
        link().requester().requireRunning();
        var mentions = new ReferencedSharedObjects();
        TaskRequestChannel port = link().requester().port();
        PipeSubtask.Code code = send(mentions, () -> {
            if (UncopiedValues.includesSubtask(task)) {
                return new PipeSubtask.Code(
                        task,
                        () -> mentions.writing(() -> CheckpointAndSubtaskSerializer.subtask(task, port)),
                        Subtasks.packer());
            }
            byte[] bytes = CheckpointAndSubtaskSerializer.subtask(task, port);
            return new PipeSubtask.Code(null, () -> bytes, Subtasks.packer());
        });
        var subtask = new PipeSubtask<T>(this, code, guard.onSubmit(), () -> captured.remove(mentions));
        if (code.uncopied() != null || !mentions.isEmpty()) {
            captured.add(mentions);
        }
        publisher.add(subtask);
        return subtask;
    }

    /** Serializes a value for another task, and publishes the calling thread's changes to shared objects. */
    <T, E extends Exception> T send(ReferencedSharedObjects mentions, SharedHeap.Serialization<T, E> writing) throws E {
        return mentions.writing(
                () -> TaskHeaps.send(job.getMostSignificantBits(), job.getLeastSignificantBits(), writing));
    }

    @Override
    @SuppressWarnings("unchecked") // The task knows the type of its own checkpoint.
    public <T extends Serializable> Optional<T> restore() {
        if (!keepsCheckpoints()) {
            return Optional.empty();
        }
        return readIfExists(checkpointTemplate(), Duration.ofMillis(OWN_TIMEOUT_MILLIS))
                .map(found -> (T) restored(found.state == null ? new byte[0] : found.state));
    }

    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // The warning is part of the task's own output.
    private @Nullable Object restored(byte[] state) {
        try {
            return open(state, TaskDataKey.CHECKPOINT, task);
        } catch (UntrustedDataException e) {
            guard.onCheckpointUnusable();
            System.err.println("Warning: task " + task
                    + " ignores its checkpoint, because there is no proof that a trusted worker wrote it: "
                    + e.getMessage());
            return null;
        }
    }

    /** See {@link TaskRequestChannel#seal}. */
    byte[] seal(byte[] serialized, Object value, String purpose, long number) {
        try {
            return link().requester().port().seal(serialized, value, purpose, number);
        } catch (Exception e) { // Serialization runs the job's code, which may throw anything.
            throw new IllegalArgumentException("cannot serialize the " + purpose + ": " + e.getMessage(), e);
        }
    }

    /** See {@link TaskRequestChannel#open}. */
    @Nullable
    Object open(byte[] bytes, String purpose, long number) throws UntrustedDataException {
        try {
            return link().requester().port().open(bytes, purpose, number);
        } catch (UntrustedDataException e) {
            throw e;
        } catch (Exception e) { // Deserialization runs the job's code, which may throw anything.
            throw unreadable(purpose, e);
        }
    }

    static JobSpaceException unreadable(String purpose, Exception why) {
        return new JobSpaceException(
                JobSpaceException.Reason.UNREADABLE,
                JobSpaceException.Happened.NO,
                "cannot deserialize the " + purpose + ": " + why.getMessage(),
                why);
    }
}
