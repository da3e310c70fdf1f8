package org.gridspace.cli.doctor;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gridspace.admin.finding.Finding;
import org.gridspace.client.SpaceAddress;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.DefaultAddress;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.JeriReference;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.RemoteCheck;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.discovery.TrackerListing;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.keys.ServicePort;
import org.gridspace.vocabulary.HostPort;

/** Checks the way between this machine and its grid: trackers, the clock, the ports, and full spaces. Confined to one thread. */
public final class GridChecks {
    private static final String GRID = "grid";
    private static final String JOIN = "to join a grid, run `gridspace join HOST TOKEN`";
    private static final String PORTS = "fix any problem with the ports below";
    private static final String ABSENT =
            PORTS + "; if the first machine has a new address, add it to the setting 'tracker'";
    private static final String STALLED = PORTS + "; if they are open, large packets probably get lost: lower the MTU"
            + " if `ping -M do -s 1472 HOST` gets no reply. Otherwise the tracker is overloaded or frozen: raise --timeout";
    private static final Duration SHORT_WAIT = Duration.ofSeconds(2);
    private static final int MAX_MACHINES_TO_ASK = 3;

    private final Duration timeout;
    private final Consumer<Finding> report;

    /**
     * Creates the checks.
     *
     * @param timeout how long to wait for each answer from another machine
     * @param report receives each result as soon as it is known
     */
    public GridChecks(Duration timeout, Consumer<Finding> report) {
        this.timeout = timeout;
        this.report = report;
    }

    /** Reports why this machine may not use a grid, and checks whether it could reach the given trackers. */
    public void runWithoutAccess(String reason, List<TrackerAddress> trackers) {
        report.accept(Check.problem(GRID, reason, "correct the address or the credentials; " + JOIN));
        OutboundCheck.of(trackerPorts(trackers).toList(), timeout).forEach(report);
    }

    /** Runs all checks for a network that has gossip enabled. */
    public void run(GridNetwork network) throws InterruptedException {
        List<TrackerListing> listings;
        List<MemberInfo> members;
        List<SpaceAddress> spaces;
        try (GridDiscovery discovery = GridDiscovery.open(network)) {
            Duration brief = timeout.compareTo(SHORT_WAIT) < 0 ? timeout : SHORT_WAIT;
            discovery.awaitTracker(new WaitLimit(timeout, network.trackers().isEmpty() ? brief : timeout, brief));
            listings = network.gossip().listings(timeout);
            members = Stream.concat(
                            listings.stream().flatMap(listing -> listing.members().stream()),
                            network.gossip().members())
                    .map(FoundMember::info)
                    .distinct()
                    .sorted(Comparator.comparing(member -> !member.kind().equals(MemberInfo.TRACKER)))
                    .toList();
            spaces = discovery.spaces().stream()
                    .map(FoundSpace::address)
                    .filter(space -> network.mayCall(space.host()))
                    .toList();
            checkTrackers(network, listings, members.size(), discovery.isAnythingThere());
        }
        // The search has renewed the certificate, if that was due and possible.
        Optional.ofNullable(network.identity().credentials())
                .flatMap(ClockCheck::against)
                .ifPresent(report);
        List<MemberPort> ports = members.stream()
                .flatMap(member -> MemberPort.of(member).stream())
                .filter(port -> network.mayCall(port.place().host()))
                .toList();
        Stream<MemberPort> lookups = listings.stream().map(listing -> port(listing.lookup(), "Jini calls"));
        OutboundCheck.of(
                        Stream.of(
                                        trackerPorts(network.trackers()),
                                        lookups,
                                        ports.stream().filter(MemberPort::isNeeded))
                                .flatMap(some -> some)
                                .toList(),
                        timeout)
                .forEach(report);
        if (members.isEmpty() && network.trackers().isEmpty()) {
            report.accept(freePorts());
        }
        FullSpaceCheck.of(spaces, network.identity(), timeout).forEach(report);
        checkFromOutside(
                network, members, ports.stream().filter(MemberPort::isHere).toList());
    }

    private static Stream<MemberPort> trackerPorts(List<TrackerAddress> trackers) {
        return trackers.stream().map(tracker -> port(tracker, "the tracker"));
    }

    private static MemberPort port(TrackerAddress address, String purpose) {
        return new MemberPort(new HostPort(address.host(), address.port()), purpose, true, false);
    }

    private void checkTrackers(GridNetwork network, List<TrackerListing> listings, int members, boolean isPortOpen) {
        Optional<String> refusal = network.gossip().refusal();
        refusal.ifPresent(why -> report.accept(Check.problem(
                GRID, why, "check the clocks, and this machine's state in `gridspace keys list`; " + JOIN)));
        for (TrackerListing listing : listings) {
            String tracker = "the tracker at " + listing.tracker();
            report.accept(
                    listing.answers()
                            ? Check.ok(
                                    GRID,
                                    tracker + " lists " + listing.members().size() + " members")
                            : Check.problem(
                                    GRID, tracker + " does not answer lookups at " + listing.lookup(), STALLED));
        }
        if (!listings.isEmpty() || refusal.isPresent()) {
            return;
        } else if (!network.trackers().isEmpty()) {
            report.accept(
                    Check.problem(GRID, "no tracker answers at " + network.trackers(), isPortOpen ? STALLED : ABSENT));
        } else if (members > 0) {
            report.accept(Check.ok(GRID, "no tracker is configured; " + members + " members are known by gossip"));
        } else if (!network.gossip().peers().isEmpty()) {
            report.accept(Check.problem(
                    GRID, "no member answers at " + network.gossip().peers(), "check the address and its firewall"));
        } else {
            report.accept(
                    Check.skipped(GRID, "no tracker is configured or found", JOIN + "; `Grid.local` needs no grid"));
        }
    }

    /** Checks that no other program has the default ports. Binds them without listening. */
    private static Finding freePorts() {
        String address = DefaultAddress.find().orElse(GridNetwork.LOOPBACK);
        List<Integer> taken = Stream.concat(
                        Stream.of(TrackerAddress.DEFAULT_PORT),
                        Arrays.stream(ServicePort.values()).map(ServicePort::number))
                .filter(port -> !isFree(address, port))
                .toList();
        return taken.isEmpty()
                ? Check.ok("ports", "the default ports are free")
                : Check.warning(
                        "ports",
                        "another process uses the TCP ports " + taken,
                        "find it with `ss -ltnp`; a tracker needs its port, and other services use a spare one");
    }

    private static boolean isFree(String address, int port) {
        try (var socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(address, port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Asks the first other machine that answers for its time, and to connect to this machine's ports. */
    private void checkFromOutside(GridNetwork network, List<MemberInfo> members, List<MemberPort> own)
            throws InterruptedException {
        List<MemberInfo> others = members.stream()
                .filter(member -> member.attributes().containsKey(RemoteCheck.ATTRIBUTE)
                        && !member.attributes().containsKey(FoundSpace.DIRECT)
                        && !MemberPort.isHere(member))
                .limit(MAX_MACHINES_TO_ASK)
                .toList();
        for (MemberInfo member : others) {
            Optional<List<Finding>> findings = withinTimeout(() -> {
                String reference = member.attributes().getOrDefault(RemoteCheck.ATTRIBUTE, "");
                RemoteCheck check = JeriReference.to(reference, RemoteCheck.class, network.identity());
                String other = JeriReference.place(check).host();
                if (!network.mayCall(other)) {
                    throw new IOException("this process may not connect to " + other);
                }
                List<Finding> found = new ArrayList<>(InboundCheck.of(check, other, own));
                found.add(ClockCheck.against(check, other, Clock.systemUTC()));
                return found;
            });
            if (findings.isPresent()) {
                findings.get().forEach(report);
                return;
            }
        }
        String why = others.isEmpty() ? "no tracker or node on another machine offers" : "no other machine answered";
        report.accept(Check.skipped(
                InboundCheck.NAME,
                why + " the check of incoming connections",
                "to check this machine's ports, run `gridspace doctor` on another machine of the grid"));
        report.accept(Check.skipped(
                ClockCheck.NAME,
                "the clock shows " + Clock.systemUTC().instant().truncatedTo(ChronoUnit.SECONDS)
                        + ", and was not compared",
                ""));
    }

    private <T> Optional<T> withinTimeout(Callable<T> calls) throws InterruptedException {
        var result = new FutureTask<>(calls);
        DaemonThreads.start("gridspace-doctor", result);
        try {
            return Optional.of(result.get(timeout.toMillis() + RemoteCheck.PROBE_MILLIS, TimeUnit.MILLISECONDS));
        } catch (ExecutionException | TimeoutException e) {
            result.cancel(true);
            return Optional.empty();
        }
    }
}
