package org.gridspace.benchmarks.scale;

import static org.gridspace.benchmarks.scale.GridProcesses.ask;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gridspace.benchmarks.process.ChildProcess;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * A secured grid of simulated nodes, each a member and an owner of its own. The tracker, the hosts of the jobs and the
 * masters each have a separate process, so that the counters of the other processes describe only ordinary nodes.
 * Used by one thread at a time, except for {@link #connections}.
 */
final class SimulatedGrid {
    static final int SLOTS = 2;

    /** The number of owners who compete. They have the indexes from 1, and owner 0 runs the large job. */
    static final int OWNERS = 10;

    /** The indexes of the addresses: the tracker, then the owners' hosts, then the nodes. */
    static final int TRACKER = 1;

    static final int FIRST_HOST = TRACKER + 1;
    static final int FIRST_NODE = FIRST_HOST + 1 + OWNERS;

    private static final String GRID = "bench";
    private static final String TRACKER_NAME = "tracker";

    /** Below the ports that the kernel assigns, so that no connection takes it while the tracker is down. */
    private static final int TRACKER_PORT = 14_160;

    /** With more threads in a process, waking one gets expensive, and a collection pauses the nodes for seconds. */
    private static final int MAX_NODES_PER_PROCESS = 200;

    private static final int BASE_HEAP_MEGABYTES = 512;

    /** A node keeps about 3 MB. The limit is far higher, because each space forces a collection if the heap looks full. */
    private static final int HEAP_MEGABYTES_PER_NODE = 16;

    private static final long POLL_MILLIS = 500;

    private final int size;
    private final Path folder;
    private final AddressBlock addresses;
    private final GridProcesses processes;
    private final HostPort trackerAddress;
    private final CertificateAuthority authority;
    private final List<ChildProcess> nodes = new ArrayList<>();
    private ChildProcess tracker;
    private @Nullable ChildProcess hosts;
    private @Nullable ChildProcess master;
    private int owners;
    private long baseThreads;

    /** Creates the grid's credentials in {@code folder}, and launches the tracker. */
    SimulatedGrid(int size, Path folder, AddressBlock addresses, GridProcesses processes) throws IOException {
        this.size = size;
        this.folder = folder;
        this.addresses = addresses;
        this.processes = processes;
        trackerAddress = new HostPort(addresses.text(TRACKER), TRACKER_PORT);
        authority = CertificateAuthority.create(
                new CredentialsDirectory(folder.resolve(TRACKER_NAME)),
                new Member(GRID, TRACKER_NAME, Set.of(Role.ADMIN), TRACKER_NAME),
                Clock.systemUTC());
        tracker = launchTracker();
    }

    static int processesFor(int nodes) {
        return (nodes + MAX_NODES_PER_PROCESS - 1) / MAX_NODES_PER_PROCESS;
    }

    static String owner(int index) {
        return "owner-" + index;
    }

    private ChildProcess launchTracker() throws IOException {
        ChildProcess process = processes.startNodeProcess(TRACKER_NAME, BASE_HEAP_MEGABYTES + size);
        process.send("start " + TRACKER_NAME + " --host=" + trackerAddress.host() + " --tracker-port=" + TRACKER_PORT
                + " --groups=gridspace-bench-" + ProcessHandle.current().pid() + " --space=none --work=false");
        return process;
    }

    /** Starts the nodes one at a time, so that the running ones keep some CPU time. Waits until the tracker lists all. */
    void startNodes() throws IOException, InterruptedException {
        int count = processesFor(size);
        for (int i = 0; i < count; i++) {
            nodes.add(processes.startNodeProcess(
                    "nodes-" + i, BASE_HEAP_MEGABYTES + HEAP_MEGABYTES_PER_NODE * size / count));
        }
        tracker.awaitReady(GridProcesses.TIMEOUT);
        setTaskMillis(0);
        baseThreads = ProcessCounters.of(nodes).threads();
        for (int i = 0; i < size; i++) {
            beginNode(nodes.get(i % count), "node-" + i, FIRST_NODE + i, "--slots=" + SLOTS);
            nodes.get(i % count).awaitReady(GridProcesses.TIMEOUT);
        }
        awaitListed();
    }

    private void beginNode(ChildProcess process, String name, int address, String option) throws IOException {
        authority.exportCredentials(
                new Member(GRID, name, Set.of(Role.HOST, Role.WORKER, Role.USER), name),
                new CredentialsDirectory(folder.resolve(name)),
                trackerAddress);
        process.send("start " + name + " --host=" + addresses.text(address) + " " + option);
    }

    /** Gives each of the first {@code count} owners a node without a worker, and connects the master to its space. */
    void connectOwners(int count) throws IOException, InterruptedException {
        if (hosts == null) {
            hosts = processes.startNodeProcess("hosts", BASE_HEAP_MEGABYTES + size);
            master = processes.startMaster(BASE_HEAP_MEGABYTES + size);
        }
        for (; owners < count; owners++) {
            beginNode(hosts(), owner(owners), FIRST_HOST + owners, "--work=false");
            hosts().awaitReady(GridProcesses.TIMEOUT);
            ask(master(), "connect " + owner(owners) + " " + trackerAddress);
        }
    }

    /** Starts a new tracker process, whose next answer says that it is ready. The previous one must have been killed. */
    ChildProcess relaunchTracker() throws IOException {
        tracker = launchTracker();
        return tracker;
    }

    /** Waits until the tracker lists every worker and every space. */
    void awaitListed() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + GridProcesses.TIMEOUT.toNanos();
        var address = new TrackerAddress(trackerAddress.host(), trackerAddress.port());
        try (var discovery = GridDiscovery.open(GridNetwork.loopback(Identity.of(authority.own()), address))) {
            discovery.awaitTracker(GridProcesses.TIMEOUT);
            while (true) {
                List<FoundMember> members = discovery.members();
                long workers = count(members, MemberInfo.WORKER);
                long spaces = count(members, MemberInfo.SPACE);
                if (workers >= size && spaces >= size + owners) {
                    return;
                } else if (System.nanoTime() - deadline > 0
                        || processes.shortage().isPresent()) {
                    throw new IOException("the tracker lists only " + workers + " workers and " + spaces + " spaces");
                }
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS + size);
            }
        }
    }

    private static long count(List<FoundMember> members, String kind) {
        return members.stream().filter(each -> each.info().kind().equals(kind)).count();
    }

    /** Sets the duration of all further tasks. */
    void setTaskMillis(long millis) throws IOException, InterruptedException {
        for (ChildProcess process : nodes) {
            ask(process, "duration " + millis);
        }
    }

    /** Returns the tasks that have started since {@link #setTaskMillis}. */
    List<TaskRun> runs() throws IOException, InterruptedException {
        List<TaskRun> runs = new ArrayList<>();
        for (ChildProcess process : nodes) {
            Stream.of(ask(process, "runs").split(" ", -1))
                    .filter(word -> !word.isEmpty())
                    .forEach(word -> runs.add(TaskRun.parse(word)));
        }
        return runs;
    }

    /** Returns the number of requests that the owners' spaces have received. */
    long requests() throws IOException, InterruptedException {
        return Long.parseLong(ask(hosts(), "requests"));
    }

    /** Returns the connections to the tracker, the hosts and the nodes. */
    ConnectionTable connections() throws IOException {
        return ConnectionTable.read(addresses);
    }

    int size() {
        return size;
    }

    /** Returns the number of threads that the nodes' processes had before their first node started. */
    long baseThreads() {
        return baseThreads;
    }

    List<ChildProcess> nodes() {
        return nodes;
    }

    ChildProcess tracker() {
        return tracker;
    }

    ChildProcess hosts() {
        return Objects.requireNonNull(hosts);
    }

    ChildProcess master() {
        return Objects.requireNonNull(master);
    }

    /** Returns the processes of the owners' hosts and of their master, if they have been started. */
    List<ChildProcess> ownersProcesses() {
        return hosts == null ? List.of() : List.of(hosts(), master());
    }
}
