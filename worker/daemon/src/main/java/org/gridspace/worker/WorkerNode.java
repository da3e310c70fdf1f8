package org.gridspace.worker;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import org.gridspace.child.image.Jdk;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridMember;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.grid.ProgramTravel;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.OfferedJava;
import org.gridspace.job.Owner;
import org.gridspace.job.Share;
import org.gridspace.job.WorkerProxy;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.Resource;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.worker.idle.IdleWatch;
import org.gridspace.worker.idle.When;
import org.gridspace.worker.sandbox.Priority;
import org.gridspace.worker.sandbox.Sandbox;
import org.gridspace.worker.sandbox.SandboxConfig;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.jspecify.annotations.Nullable;

/**
 * A running worker: joined to its trackers, taking tasks from every space that they list. Thread-safe.
 *
 * <p>Its end in order gives everything back that it holds; if it is killed, its holds end by themselves after {@link
 * WorkerConfig#hold}, and others run its tasks.
 */
public final class WorkerNode implements AutoCloseable {
    private static final Logger LOG = System.getLogger(WorkerNode.class.getName());

    /** Where the machine's {@code proc}, {@code dev}, {@code run} and {@code sys} are, for a worker in a container. */
    private static final String MACHINE = "gridspace.machine";

    private final UUID id = UUID.randomUUID();
    private final WorkerConfig config;
    private final Sandbox sandbox;
    private final Admission admission;
    private final ChildJava usual;
    private final List<LaterJava> later;
    private final ChildRack rack;
    private final Workshop workshop;
    private final Bookkeeper books;
    private final Map<String, String> has;
    private final @Nullable IdleWatch watch;
    private final GridDiscovery discovery;
    private final GridMember member;
    private volatile String resting = "";
    private String notFree; // guarded by this, as all below
    private boolean isPaused;
    private boolean closed;

    private WorkerNode(WorkerConfig config, SandboxProfile profile, Sandbox sandbox, @Nullable IdleWatch watch) {
        this.watch = watch;
        this.notFree = watch == null ? "" : "the machine hasn't been looked at yet";
        this.config = config;
        this.sandbox = sandbox;
        admission = Admission.at(sandbox.level(), sandbox.holdsStrangers(), sandbox.missing(), config);
        TaskLine line = Workshop.line(config.slots(), sandbox.children(), true);
        ExecutorService answers = Workshop.answerers();
        rack = new ChildRack(sandbox, line::places, answers);
        books = new Bookkeeper(config);
        has = Map.of(
                "slots",
                String.valueOf(config.slots()),
                JobNeeds.MEMORY,
                String.valueOf(profile.limit(Resource.MEMORY)),
                JobNeeds.LABELS,
                String.join(",", config.lending().labels()),
                Owner.ATTRIBUTE,
                Owner.here(admission.owner()).told());
        workshop = new Workshop(
                new Workshop.Identity(id.toString(), has, config.holds(profile), books.ledger()), line, rack, answers);
        usual = new ChildJava.Usual(admission, sandbox);
        later = LaterJava.among(Jdk.installed(), sandbox, config, this::announce);
        discovery = GridDiscovery.open(config.network());
        member = discovery.join(info(), new WorkerProxy(id, address()));
    }

    /**
     * Starts a worker; returns when it's ready for tasks, whether or not a tracker answers yet.
     *
     * @throws PolicyProblem if the policy file is wrong, or asks for what can't be promised
     * @throws org.gridspace.worker.sandbox.SandboxUnavailable if the demanded sandbox can't be had on this machine
     * @throws IOException if no child process can be started
     */
    public static WorkerNode start(WorkerConfig config) throws PolicyProblem, IOException {
        return start(config, false);
    }

    /** As {@link #start(WorkerConfig)}, and {@linkplain #pause paused} from the beginning if told so. */
    public static WorkerNode start(WorkerConfig config, boolean isPaused) throws PolicyProblem, IOException {
        SandboxProfile profile = config.profile();
        When when = config.lending().when();
        IdleWatch watch = when.isAlways() ? null : new IdleWatch(when, Path.of(System.getProperty(MACHINE, "/")));
        Sandbox sandbox = Sandbox.open(
                profile,
                new SandboxConfig(
                        config.policy(),
                        config.sandbox(),
                        config.slots(),
                        config.slots() + Workshop.MOST_MORE + ChildRack.SPARE,
                        config.memory(),
                        when.isIdleOnly() ? Priority.LOWEST : Priority.USUAL));
        WorkerNode node;
        try {
            node = new WorkerNode(fitting(config, sandbox), profile, sandbox, watch);
        } catch (RuntimeException e) {
            sandbox.close();
            throw e;
        }
        node.pause(isPaused);
        node.begin();
        return node;
    }

    /** With as many slots as there is memory for children. */
    private static WorkerConfig fitting(WorkerConfig config, Sandbox sandbox) {
        if (config.slots() <= sandbox.children()) {
            return config;
        }
        LOG.log(
                Level.WARNING,
                "Runs " + sandbox.children() + " slots instead of " + config.slots()
                        + ": a child under this policy can take " + (sandbox.childBytes() >> 20)
                        + " MiB of memory, and all together may have " + (config.memory() >> 20) + " MiB (--memory)");
        return config.withSlots(sandbox.children());
    }

    private void begin() {
        if (watch != null) {
            watch.start(this::rest);
        }
        if (!config.alone()) {
            workshop.onCounted(() -> {
                books.changed();
                announce();
            });
        }
        workshop.begin();
        if (admission.template().isPresent()) {
            discovery.onSpaces(this::listed);
        }
        LOG.log(Level.INFO, "Worker " + id + " with " + config.slots() + " slots, " + sandbox.describe());
    }

    /** What its tasks can have, oldest first. */
    private String javas() {
        return OfferedJava.told(Stream.concat(Stream.of(usual), later.stream())
                .flatMap(java -> java.offer().stream())
                .toList());
    }

    /** @param why empty if it may work */
    private synchronized void rest(String why) {
        notFree = why;
        restIfDue();
        Bookkeeper.LOG.log(
                Level.INFO, resting.isEmpty() ? "Takes tasks: the machine is free" : "Takes no tasks: " + resting);
    }

    /** Gives all tasks back, ends all children and takes nothing; or works again as its terms allow. Returns at once. */
    public synchronized void pause(boolean is) {
        if (!closed) {
            isPaused = is;
            sandbox.keepSpares(!is);
            restIfDue();
        }
    }

    private void restIfDue() {
        String why = isPaused ? "it is paused" : notFree;
        if (!why.equals(resting)) {
            resting = why;
            workshop.suspend(!why.isEmpty());
            announce();
        }
    }

    /** Why it takes no tasks; empty if it does. */
    public String resting() {
        return resting;
    }

    /** Whether it runs anybody's tasks, and not only its user's. */
    public boolean takesStrangers() {
        return admission.strangers();
    }

    /** How many tasks it runs at a time. */
    public int slots() {
        return config.slots();
    }

    private synchronized void announce() {
        if (!closed) {
            member.replace(info(), new WorkerProxy(id, address()), Map.of());
        }
    }

    private MemberInfo info() {
        var attributes = new HashMap<>(has);
        attributes.put(Share.ATTRIBUTE, books.told());
        attributes.put(JobNeeds.RESTING, resting);
        attributes.values().removeIf(String::isEmpty);
        attributes.put("sandbox", sandbox.level().toString());
        attributes.put("accepts", admission.strangers() ? "all" : "own");
        attributes.put("owner", admission.owner());
        attributes.put(ProgramTravel.ATTRIBUTE, ProgramTravel.WHOLE);
        attributes.put("missing", String.join("; ", sandbox.missing()));
        attributes.put(OfferedJava.ATTRIBUTE, javas());
        attributes.put("pid", String.valueOf(ProcessHandle.current().pid()));
        return new MemberInfo(
                MemberInfo.WORKER, "worker-" + ProcessHandle.current().pid(), id, address(), attributes);
    }

    /** Its identity, as in {@code /peers} and in results. */
    public String id() {
        return id.toString();
    }

    /** {@code host:pid}. */
    public String address() {
        return HostPort.text(
                config.network().advertisedHost(), ProcessHandle.current().pid());
    }

    /** The sandbox level that its tasks run at. */
    public SandboxLevel sandboxLevel() {
        return sandbox.level();
    }

    /** What keeps it from a higher level, each in one line; empty at the highest. */
    public List<String> missing() {
        return sandbox.missing();
    }

    /** Waits for the first registration with a tracker. */
    public boolean awaitRegistered(Duration timeout) throws InterruptedException {
        return member.awaitRegistered(timeout);
    }

    /** What it has done so far. */
    public WorkerStats stats() {
        return workshop.stats(rack.size());
    }

    private void listed(List<FoundSpace> spaces) {
        workshop.serve(spaces.stream().map(FoundSpace::address).toList(), usual, later);
    }

    /** Gives everything back, ends its children and leaves, within 5 seconds. Harmless when repeated. */
    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        if (watch != null) {
            watch.close();
        }
        workshop.stop();
        member.close();
        discovery.close();
        workshop.close();
        books.close();
        later.forEach(LaterJava::close);
        sandbox.close();
    }
}
