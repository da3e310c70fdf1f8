package org.gridspace.grid;

import java.net.ProtocolException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import net.jini.core.entry.Entry;
import org.gridspace.client.SpaceLease;
import org.gridspace.code.PackedTask;
import org.gridspace.code.SharedValues;
import org.gridspace.failure.RequestDenied;
import org.gridspace.job.AnnouncementEntry;
import org.gridspace.job.CodeEntry;
import org.gridspace.job.InputEntry;
import org.gridspace.job.JobEntry;
import org.gridspace.job.LaterTaskEntry;
import org.gridspace.job.Owner;
import org.gridspace.job.SandboxDemand;
import org.gridspace.job.Scheduling;
import org.gridspace.job.TaskEntry;
import org.gridspace.job.TaskJava;
import org.jspecify.annotations.Nullable;

/**
 * Puts a job into the space: its own entry, its code, its tasks. Thread-safe.
 *
 * <p>Order on the wire matters in one place: a job's entry and code are sent before the first task that needs them, under {@code order}; the
 * connection keeps the order.
 */
final class JobSender {
    /** Any worker may take the task. */
    static final int ANY = 0;

    private final UUID job;
    private final String name;
    private final JobOptions options;
    private final JobMaster.GridSession session;
    private final JobLeases leases;
    private final LongConsumer onBegun;
    private final Consumer<Throwable> onBroken;
    private final CodeShelf shelf; // filled under order
    private final JobInputs inputs;
    private final JobProgram program;
    private final SendWindow window = new SendWindow();
    private final Object order = new Object();
    private volatile boolean isReached;
    private boolean begun; // guarded by order

    /**
     * For one job.
     *
     * @param leases keeps what the job itself has in the space
     * @param onBegun called once, with the bytes of its inputs, when the job's entry is on its way
     * @param onBroken hears why something of the job itself couldn't be written, perhaps more than once
     */
    JobSender(
            UUID job,
            String name,
            JobOptions options,
            JobMaster.GridSession session,
            CodeShelf shelf,
            JobLeases leases,
            LongConsumer onBegun,
            Consumer<Throwable> onBroken) {
        this.job = job;
        this.name = name;
        this.options = options;
        this.session = session;
        this.shelf = shelf;
        this.isReached = session.travel() == ProgramTravel.REACHED;
        this.inputs = new JobInputs(job, session.client(), session.places(), session.timer());
        this.program =
                new JobProgram(inputs, options.resources(), session.travel() == ProgramTravel.LOCAL, session.secret());
        this.leases = leases;
        this.onBegun = onBegun;
        this.onBroken = onBroken;
    }

    /** Sends what such a task needs in the space before it. */
    void prepare(PackedTask task) {
        synchronized (order) {
            if (!begun) {
                List<InputEntry> stored = inputs.store(options.inputs());
                JobEntry entry = jobEntry();
                announce(entry, task, stored);
                sendStanding(entry, 0);
                stored.forEach(input -> sendStanding(input, 0));
                begun = true;
                onBegun.accept(stored.stream()
                        .mapToLong(input -> input.length == null ? 0 : input.length)
                        .sum());
            }
            for (CodeEntry piece : shelf.shelve(task.code())) {
                sendStanding(piece, CodeEntry.PIECE_BYTES);
            }
            shelf.classNames().addAll(task.ofLibraries());
        }
    }

    /**
     * Makes a task ready to travel, in the way that the workers know.
     *
     * @throws IllegalArgumentException if it can't travel
     */
    PackedTask pack(Object task, TaskFuture<?> future, Captured captured) {
        Map<String, byte[]> resources = isReached ? null : resources(future);
        return resources == null
                ? session.former().pack(task, options.resources(), captured)
                : session.packer().pack(task, future.program(), resources, captured);
    }

    /** What goes with tasks that have the program's class path; null if the space's hosts are of the first release, which keep no such things. */
    private @Nullable Map<String, byte[]> resources(TaskFuture<?> future) {
        try {
            return session.travel() == ProgramTravel.NEAR ? options.resources() : program.with(future.loader());
        } catch (RequestDenied e) {
            if (e.getCause() instanceof ProtocolException) {
                isReached = true;
                return null;
            }
            throw e;
        }
    }

    /** For what a task has captured. */
    Captured captured(@Nullable SharedValues shared) {
        return new Captured(inputs, shared);
    }

    /** The job is over. */
    void close() {
        inputs.close();
    }

    private JobEntry jobEntry() {
        JobEntry entry = JobEntry.template(job);
        entry.name = name;
        entry.owner = owner();
        entry.sandbox = options.sandbox().toString();
        entry.leaseMillis = options.lease().toMillis();
        entry.proof = session.secret() == null ? null : session.secret().proof(entry);
        return entry;
    }

    /** A program's own workers serve nobody else, and need no word of a job like any other. */
    private void announce(JobEntry of, PackedTask first, List<InputEntry> stored) {
        Scheduling terms = options.scheduling();
        WorkerLookout lookout = session.lookout();
        if (lookout != null
                && (terms.isGranted()
                        || options.sandbox() != SandboxDemand.PROCESS && first.java() <= LaterTaskEntry.USUAL)) {
            lookout.needed(name, terms.isGranted() ? terms.needs() : null, options.sandbox());
        }
        if (terms.equals(Scheduling.STANDARD) && (lookout == null || session.travel() == ProgramTravel.LOCAL)) {
            return;
        }
        AnnouncementEntry entry = AnnouncementEntry.template(job);
        entry.user = Owner.here(owner()).name();
        entry.attestation = Owner.attest(AnnouncementEntry.words(of));
        entry.priority = terms.priority();
        if (terms.isGranted()) {
            entry.ask(terms.needs());
            entry.code = first.code().sha256();
            entry.inputs = stored.stream().map(input -> input.root).collect(Collectors.joining(","));
        }
        sendStanding(entry, 0);
    }

    private String owner() {
        return session.secret() == null ? JobEntry.NOBODY : session.secret().owner();
    }

    private void sendStanding(Entry entry, int bytes) {
        window.send(bytes, () -> session.client().write(entry, options.lease().toMillis()))
                .whenComplete((lease, failure) -> {
                    if (failure != null) {
                        onBroken.accept(failure);
                    } else {
                        leases.keep(lease);
                    }
                });
    }

    /**
     * Which workers may take a task whose code is {@linkplain #prepare prepared}: {@value #ANY}, or those that know of inputs and have at least this Java.
     *
     * @param captured what the task has captured
     */
    int javaOf(PackedTask packed, Captured captured) {
        if (session.lookout() == null) {
            return ANY;
        }
        int java = Math.max(packed.java(), shelf.javaOf(packed.code()));
        if (packed.hasProgram()) {
            return TaskJava.WITH_PROGRAM + Math.max(LaterTaskEntry.USUAL, java);
        }
        boolean isUsual = java <= LaterTaskEntry.USUAL;
        return isUsual && options.inputs().isEmpty() && captured.isNothing()
                ? ANY
                : Math.max(LaterTaskEntry.USUAL, java);
    }

    /** The entry of a task for workers with that Java, or {@value #ANY}. The program is told if there is none. */
    TaskEntry entry(int number, int java, PackedTask packed) {
        TaskEntry entry = TaskEntry.template(job, number);
        entry.owner = owner();
        entry.demand(options.sandbox());
        entry.code = packed.code().sha256();
        entry.task = packed.bytes();
        entry.proof = session.secret() == null ? null : session.secret().proof(entry);
        WorkerLookout lookout = session.lookout();
        int feature = LaterTaskEntry.feature(java);
        if (feature > LaterTaskEntry.USUAL && lookout != null) {
            lookout.needed(name, feature, options.sandbox());
        }
        return entry;
    }

    /** Sends a task for whoever takes it. */
    CompletableFuture<SpaceLease> send(int number, int java, PackedTask packed, long leaseMillis) {
        TaskEntry entry = entry(number, java, packed);
        Entry fitting = java == ANY ? entry : LaterTaskEntry.of(entry, java);
        return window.send(packed.bytes().length, () -> session.client().write(fitting, leaseMillis));
    }
}
