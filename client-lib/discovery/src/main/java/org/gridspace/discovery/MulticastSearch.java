package org.gridspace.discovery;

import com.sun.jini.discovery.Discovery;
import com.sun.jini.discovery.EncodeIterator;
import com.sun.jini.discovery.MulticastAnnouncement;
import com.sun.jini.discovery.MulticastAnnouncementDecoder;
import com.sun.jini.discovery.MulticastRequest;
import com.sun.jini.discovery.MulticastRequestEncoder;
import com.sun.jini.discovery.plaintext.Client;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import net.jini.core.constraint.InvocationConstraints;
import net.jini.core.lookup.ServiceID;
import net.jini.discovery.Constants;
import org.gridspace.common.Backoff;
import org.gridspace.common.DaemonThreads;
import org.gridspace.river.multicast.GroupSocket;
import org.jspecify.annotations.Nullable;

/**
 * Finds trackers by sending multicast requests and listening for multicast announcements on the interface of the local
 * address. It uses the same protocol as River's {@code LookupDiscovery}, which is unsuitable because it listens on
 * every address of the machine.
 *
 * <p>Uses two daemon threads, one for announcements and one for responses. Thread-safe.
 */
final class MulticastSearch implements AutoCloseable {
    private static final Logger LOG = System.getLogger(MulticastSearch.class.getName());
    private static final int MAX_PACKET = 512;
    private static final int HOPS = 15;

    /** Protocol version 1, which lookup services use for announcements by default. */
    private static final Discovery PROTOCOL_1 = Discovery.getProtocol1();

    /** Protocol version 2 in the plaintext format, which all lookup services understand. */
    private static final Discovery PROTOCOL_2 = protocol2();

    /** Pause after an error, so that a recurring error does not cause a busy loop. */
    private static final long PAUSE_NANOS = 50_000_000;

    /**
     * The intervals between multicast requests. River's lookup services announce themselves only every two minutes, but
     * must be found within 30 seconds.
     */
    private static final Backoff ASK_PAUSE_MILLIS = new Backoff(500, 20_000);

    private static final long WARN_ASK_MILLIS = 16_000;

    private final GridNetwork network;
    private final @Nullable Set<String> groups;
    private final Consumer<TrackerAddress> onTracker;
    private final GroupSocket announcements;
    private final GroupSocket requests;
    private final ServerSocket answers;

    /**
     * Starts listening.
     *
     * @param groups the groups whose trackers are wanted, or null for all groups
     * @param onTracker called for each tracker that is found, often repeatedly for the same one
     * @throws IOException if the interface does not support multicast
     */
    MulticastSearch(GridNetwork network, @Nullable Set<String> groups, Consumer<TrackerAddress> onTracker)
            throws IOException {
        this.network = network;
        this.groups = groups == null ? null : Set.copyOf(groups);
        this.onTracker = onTracker;
        InetAddress own = InetAddress.getByName(network.host());
        NetworkInterface nic = NetworkInterface.getByInetAddress(InetAddress.getByName(network.advertisedHost()));
        if (nic == null) {
            throw new IOException("no network interface has the address " + network.advertisedHost()
                    + " for multicast; specify --tracker");
        }
        announcements = new GroupSocket(Constants.discoveryPort);
        requests = new GroupSocket();
        answers = new ServerSocket(0, 0, own);
        try {
            announcements.setNetworkInterface(nic);
            announcements.joinGroup(Constants.getAnnouncementAddress());
            requests.setNetworkInterface(nic);
            requests.setTimeToLive(HOPS);
        } catch (IOException e) {
            close();
            throw e;
        }
        DaemonThreads.start("gridspace-multicast-announcements", this::receiveAnnouncements);
        DaemonThreads.start("gridspace-multicast-answers", this::accept);
    }

    /** Starts listening, or logs a warning and returns null if the interface does not support multicast. */
    static @Nullable MulticastSearch open(
            GridNetwork network, @Nullable Set<String> groups, Consumer<TrackerAddress> onTracker) {
        try {
            return new MulticastSearch(network, groups, onTracker);
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "Multicast is not available on {0} ({1}); specify the address of a tracker instead",
                    network.host(),
                    e.getMessage());
            return null;
        }
    }

    /**
     * Sends requests with growing pauses until this search is closed.
     *
     * @param known supplies the trackers that need not answer
     * @param onAsked runs after each request
     */
    void keepAsking(Executor executor, Supplier<ServiceID[]> known, Runnable onAsked) {
        executor.execute(() -> ask(executor, known, onAsked, ASK_PAUSE_MILLIS.first()));
    }

    private void ask(Executor executor, Supplier<ServiceID[]> known, Runnable onAsked, long pauseMillis) {
        if (requests.isClosed()) {
            return;
        }
        ServiceID[] ids = known.get();
        sendRequest(ids);
        onAsked.run();
        if (pauseMillis == WARN_ASK_MILLIS
                && ids.length == 0
                && network.gossip().missesTrackers()) {
            LOG.log(Level.WARNING, "No tracker has answered by multicast yet; still listening");
        }
        long next = ASK_PAUSE_MILLIS.after(pauseMillis);
        DelayedTasks.schedule(() -> ask(executor, known, onAsked, next), DelayedTasks.jittered(pauseMillis), executor);
    }

    private static Discovery protocol2() {
        var plain = new Client();
        return Discovery.getProtocol2(
                new MulticastRequestEncoder[] {plain},
                null,
                null,
                new MulticastAnnouncementDecoder[] {plain},
                null,
                null);
    }

    /** Sends a multicast request to all trackers of the groups, except for those that are already known. */
    void sendRequest(ServiceID[] known) {
        String[] wanted =
                groups == null ? new String[0] : groups.toArray(String[]::new); // an empty array means all groups
        MulticastRequest request =
                new MulticastRequest(network.advertisedHost(), answers.getLocalPort(), wanted, known);
        EncodeIterator packets = PROTOCOL_2.encodeMulticastRequest(request, MAX_PACKET, InvocationConstraints.EMPTY);
        try {
            while (packets.hasNext()) {
                for (DatagramPacket packet : packets.next()) {
                    requests.send(packet);
                }
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot send a multicast request to find trackers", e);
        }
    }

    private void receiveAnnouncements() {
        byte[] buffer = new byte[MAX_PACKET];
        while (!announcements.isClosed()) {
            DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
            try {
                announcements.receive(packet);
                MulticastAnnouncement announcement = read(packet);
                accept(announcement.getHost(), announcement.getPort(), announcement.getGroups());
            } catch (IOException | RuntimeException e) {
                LOG.log(Level.DEBUG, "Ignoring a tracker's multicast announcement that cannot be read", e);
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private static MulticastAnnouncement read(DatagramPacket packet) throws IOException {
        boolean isFirst = packet.getLength() > Integer.BYTES
                && ByteBuffer.wrap(packet.getData()).getInt() == Discovery.PROTOCOL_VERSION_1;
        return (isFirst ? PROTOCOL_1 : PROTOCOL_2)
                .decodeMulticastAnnouncement(packet, InvocationConstraints.EMPTY, false);
    }

    private void accept() {
        while (!answers.isClosed()) {
            try (Socket socket = answers.accept()) {
                UnicastDiscovery.Response answer = UnicastDiscovery.ask(
                        socket, network.identity(), UnicastDiscovery.VERSION_2, UnicastDiscovery.READ_MILLIS);
                accept(answer.tracker().host(), answer.tracker().port(), answer.groups());
            } catch (IOException | RuntimeException e) {
                LOG.log(Level.DEBUG, "Cannot read a tracker's response to a multicast request", e);
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    /** Reports a tracker if its address is allowed and it belongs to one of the wanted groups. */
    private void accept(String host, int port, String[] theirs) throws IOException {
        boolean reachable = network.insecureNetwork()
                || network.identity().isMember()
                || InetAddress.getByName(host).isLoopbackAddress();
        if (reachable && (groups == null || Arrays.stream(theirs).anyMatch(groups::contains))) {
            onTracker.accept(new TrackerAddress(host, port));
        }
    }

    @Override
    public void close() {
        announcements.close();
        requests.close();
        try {
            answers.close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot close the socket for multicast responses", e);
        }
    }
}
