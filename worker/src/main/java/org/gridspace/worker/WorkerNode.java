package org.gridspace.worker;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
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
import org.gridspace.job.OfferedJava;
import org.gridspace.job.WorkerProxy;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.worker.sandbox.Sandbox;
import org.gridspace.worker.sandbox.SandboxConfig;
import org.gridspace.worker.sandbox.SandboxLevel;

/**
 * A running worker: joined to its trackers, taking tasks from every space that they list. Thread-safe.
 *
 * <p>Its end in order gives everything back that it holds; if it is killed, its holds end by themselves after {@link
 * WorkerConfig#hold}, and others run its tasks.
 */
public final class WorkerNode implements AutoCloseable {
    private static final Logger LOG = System.getLogger(WorkerNode.class.getName());

    private final UUID id = UUID.randomUUID();
    private final WorkerConfig config;
    private final Sandbox sandbox;
    private final Admission admission;
    private final ChildJava usual;
    private final List<LaterJava> later;
    private final ChildRack rack;
    private final Workshop workshop;
    private final GridDiscovery discovery;
    private final GridMember member;
    private boolean closed; // guarded by this

    private WorkerNode(WorkerConfig config, Sandbox sandbox) {
        this.config = config;
        this.sandbox = sandbox;
        admission = Admission.at(sandbox.level(), sandbox.holdsStrangers(), sandbox.missing(), config);
        TaskLine line = Workshop.line(config.slots(), sandbox.children(), true);
        ExecutorService answers = Workshop.answerers();
        rack = new ChildRack(sandbox, line::places, answers);
        workshop = new Workshop(id.toString(), config.hold(), line, rack, answers);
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
        Sandbox sandbox = Sandbox.open(
                config.profile(),
                new SandboxConfig(
                        config.policy(),
                        config.sandbox(),
                        config.slots(),
                        config.slots() + Workshop.MOST_MORE + ChildRack.SPARE,
                        config.memory()));
        WorkerNode node;
        try {
            node = new WorkerNode(fitting(config, sandbox), sandbox);
        } catch (RuntimeException e) {
            sandbox.close();
            throw e;
        }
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

    private void announce() {
        member.replace(info(), new WorkerProxy(id, address()), Map.of());
    }

    private MemberInfo info() {
        return new MemberInfo(
                MemberInfo.WORKER,
                "worker-" + ProcessHandle.current().pid(),
                id,
                address(),
                Map.of(
                        "slots",
                        String.valueOf(config.slots()),
                        "sandbox",
                        sandbox.level().toString(),
                        "accepts",
                        admission.strangers() ? "all" : "own",
                        "owner",
                        admission.owner(),
                        ProgramTravel.ATTRIBUTE,
                        ProgramTravel.WHOLE,
                        "missing",
                        String.join("; ", sandbox.missing()),
                        OfferedJava.ATTRIBUTE,
                        javas(),
                        "pid",
                        String.valueOf(ProcessHandle.current().pid())));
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
        workshop.stop();
        member.close();
        discovery.close();
        workshop.close();
        later.forEach(LaterJava::close);
        sandbox.close();
    }
}
