package org.gridspace.server.replication;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Stream;
import org.gridspace.server.replication.disk.DirectoryFingerprint;
import org.gridspace.server.replication.disk.DuplicateHostException;
import org.gridspace.server.replication.disk.HostDirectory;
import org.gridspace.server.replication.peers.ExtensionFields;
import org.gridspace.server.replication.peers.ExtensionFields.ExtensionField;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.HostRpc;
import org.gridspace.server.replication.peers.HostStatusMessage;
import org.gridspace.server.replication.peers.ReplicaStatus;

/**
 * Detects that another process runs with this host's identity, or that the data directory was restored from a backup
 * and has lost data. Each host counts its starts and sends the count to its peers, which remember it and can therefore
 * notice a count that is too low. A replica of a space with several hosts is opened only after a majority of those
 * hosts, including this host, has responded. Thread-safe.
 */
final class HostIdentityCheck {
    private static final Logger LOG = System.getLogger(HostIdentityCheck.class.getName());

    private final HostDirectory directory;
    private final HostRpc line;
    private final long run = UUID.randomUUID().getMostSignificantBits();
    /** The IDs of the hosts that have responded to this process. */
    private final Set<String> responders = ConcurrentHashMap.newKeySet();

    HostIdentityCheck(HostDirectory directory, HostRpc line) {
        this.directory = directory;
        this.line = line;
    }

    /**
     * Checks for a process with this host's identity at its last address and at the addresses that other members
     * report. Called before the host joins any space.
     *
     * @param own the address that this process will use
     * @throws DuplicateHostException if such a process is running
     */
    void requireNoDuplicate(String own, Executor threads) throws IOException {
        Set<HostPeer> members = new HashSet<>();
        for (UUID space : directory.spaces()) {
            members.addAll(directory.members(space));
        }
        Set<String> addresses = new HashSet<>(Set.of(directory.mark().address()));
        members.stream().filter(this::isThisHost).map(HostPeer::address).forEach(addresses::add);
        List<String> others = members.stream()
                .filter(member -> !isThisHost(member))
                .map(HostPeer::address)
                .toList();
        probe(others, Map.of(), own, threads)
                .flatMap(answer -> answer.others().stream())
                .filter(this::isThisHost)
                .map(HostPeer::address)
                .forEach(addresses::add);
        requireNotAt(addresses, own, threads);
    }

    /**
     * Checks for a process with this host's identity at the given addresses, other than its own.
     *
     * @throws DuplicateHostException if such a process is running
     */
    void requireNotAt(Set<String> addresses, String own, Executor threads) throws DuplicateHostException {
        List<String> elsewhere = addresses.stream()
                .filter(place -> !place.isEmpty() && !place.equals(own))
                .toList();
        Optional<HostPeer> duplicate = probe(elsewhere, Map.of(), own, threads)
                .map(HostStatusMessage::from)
                .filter(this::isThisHost)
                .findFirst();
        if (duplicate.isPresent()) {
            throw DuplicateHostException.byProcess(
                    directory.path(), duplicate.get().address());
        }
    }

    private boolean isThisHost(HostPeer host) {
        return host.id().equals(directory.id());
    }

    /** Returns whether another member of a space reports that it has been destroyed. Changes nothing on those hosts. */
    boolean isReportedDestroyed(UUID space, String own, Executor threads) throws IOException {
        List<HostPeer> others = directory.members(space).stream()
                .filter(host -> !isThisHost(host))
                .toList();
        List<String> ids = others.stream().map(HostPeer::id).toList();
        var question = Map.of(space, ReplicaStatus.of(ReplicaStatus.State.NOTHING));
        return probe(others.stream().map(HostPeer::address).toList(), question, own, threads)
                .filter(answer -> ids.contains(answer.from().id()))
                .map(answer -> answer.spaces().get(space))
                .anyMatch(status -> status != null && status.state() == ReplicaStatus.State.DESTROYED);
    }

    /**
     * Sends status requests under a random ID. With its real ID, this process would make the peers record its address
     * for a host that may be running elsewhere.
     */
    private Stream<HostStatusMessage> probe(
            Collection<String> addresses, Map<UUID, ReplicaStatus> spaces, String own, Executor threads) {
        var anonymous = new HostPeer(UUID.randomUUID().toString(), own, own);
        var question = new HostStatusMessage(anonymous, List.of(), spaces, ExtensionFields.NONE);
        Function<String, CompletableFuture<List<HostStatusMessage>>> asking = place -> CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return List.of(line.greet(place, question));
                    } catch (IOException e) {
                        return List.of();
                    }
                },
                threads);
        return addresses.stream().map(asking).toList().stream().flatMap(answer -> answer.join().stream());
    }

    /**
     * Returns whether the sender has this host's identity and this process must stop. The process that runs on the
     * copied directory stops; otherwise the one with the higher start count, which was started later.
     *
     * @param from the ID and addresses that the other process reports
     */
    boolean yieldsTo(HostPeer from, ExtensionFields facts) {
        long theirs = facts.get(ExtensionField.RUN);
        if (!isThisHost(from) || theirs == run) {
            return false;
        }
        long starts = facts.get(ExtensionField.STARTS);
        long own = directory.mark().starts();
        long copies = directory.mark().copies() - facts.get(ExtensionField.COPIES);
        boolean gives = copies > 0 || (copies == 0 && (starts < own || (starts == own && theirs < run)));
        if (!gives) {
            LOG.log(
                    Level.WARNING,
                    "the process at " + from.address() + " is running on a copy of " + directory.path()
                            + "; that process must stop, and this host continues");
        }
        return gives;
    }

    /**
     * Returns whether a process with this host's identity runs at the address and this process must stop. The request
     * also informs that process about this one.
     */
    boolean yieldsToProcessAt(HostPeer self, String address) {
        try {
            HostStatusMessage answer =
                    line.greet(address, new HostStatusMessage(self, List.of(), Map.of(), facts(ExtensionFields.NONE)));
            return yieldsTo(answer.from(), answer.facts());
        } catch (IOException e) {
            return false; // an old address that is no longer in use
        }
    }

    /** Adds this host's start count, process token and copy count to the given fields. */
    ExtensionFields facts(ExtensionFields others) {
        DirectoryFingerprint mark = directory.mark();
        return others.with(ExtensionField.STARTS, mark.starts())
                .with(ExtensionField.RUN, run)
                .with(ExtensionField.COPIES, mark.copies());
    }

    /**
     * Returns whether the other host is a member of a space stored here, even one that is not open yet. Such a host
     * assumes that a reply contains everything this host knows about it.
     */
    boolean sharesSpaceWith(HostPeer other) throws IOException {
        for (UUID space : directory.spaces()) {
            if (directory.members(space).stream().anyMatch(member -> member.id().equals(other.id()))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Records a member's status, and returns the fields for the reply, which tell the member if its directory is out of
     * date.
     */
    ExtensionFields answer(ExtensionFields own, HostStatusMessage message) throws IOException {
        long known = directory.peerHistory().checkAndRecord(message.from(), message.facts(), message.spaces());
        if (known == 0) {
            return own;
        }
        LOG.log(
                Level.WARNING,
                "the host at " + message.from().address()
                        + " was restored from a backup or runs on a copy of another host's"
                        + " directory; it is being told that its replicas are out of date");
        return own.with(ExtensionField.PUT_BACK, known);
    }

    /** Handles the discovery that this host's directory was restored from a backup. */
    @FunctionalInterface
    interface OutOfDateHandler {
        void note() throws IOException;
    }

    /**
     * Records a member's reply. The member counts as having responded only after its information has been stored,
     * because several members may be polled at once.
     *
     * @param putBack called if the reply newly reveals that this host was restored from a backup
     */
    synchronized void recordReply(HostStatusMessage answer, OutOfDateHandler putBack) throws IOException {
        directory.peerHistory().checkAndRecord(answer.from(), answer.facts(), answer.spaces());
        long known = answer.facts().get(ExtensionField.PUT_BACK);
        if (known >= directory.mark().starts()) {
            putBack.note();
            directory.advanceStartCount(known);
        }
        responders.add(answer.from().id());
    }

    /** Returns whether the members that have responded form a majority together with this host. */
    boolean isConfirmedByMajority(Collection<HostPeer> others) {
        long answered = 1 + others.stream().filter(this::hasResponded).count();
        return answered > (others.size() + 1) / 2;
    }

    /** Returns whether the host has responded to this process. */
    boolean hasResponded(HostPeer host) {
        return responders.contains(host.id());
    }
}
