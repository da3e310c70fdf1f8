package org.gridspace.server.replication;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gridspace.server.replication.disk.PeerHistoryStore;
import org.gridspace.server.replication.peers.EntryCopies;
import org.gridspace.server.replication.peers.ExtensionFields;
import org.gridspace.server.replication.peers.ExtensionFields.ExtensionField;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.HostRpc;
import org.gridspace.server.replication.peers.HostStatusMessage;
import org.gridspace.server.replication.peers.PossiblyStaleReplica;
import org.gridspace.server.replication.peers.ReplicaStatus;
import org.gridspace.server.replication.peers.TransferRoom;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges status with the hosts that share spaces with this host, to learn their current addresses, what happened to
 * a space while a host was down, and whether a host has lost data. Peers are polled before a replica is opened. They
 * are also polled while a space has no leader, or while its leader does not know this host's address. At other times,
 * this host only sends them the progress of its replicas once a minute. Thread-safe.
 *
 * <p>An address is trusted only if the host itself reports it. Addresses from other hosts or from trackers are only
 * used to search for the host.
 */
final class PeerHostCoordinator {
    private static final Logger LOG = System.getLogger(PeerHostCoordinator.class.getName());

    /** The local host: provides its state and reacts to what its peers report. */
    interface LocalHost {
        /** Returns this host's ID and addresses, or null before it stores any replica. */
        @Nullable
        HostPeer self();

        /** Returns this host's ID and the address for other hosts, even before it stores any replica. */
        HostPeer reached();

        /** Returns the extension fields that this host sends about itself. */
        ExtensionFields facts();

        /** Returns the local replicas. */
        Collection<HostedRaftGroup> groups();

        /** Returns whether the space has been destroyed. */
        boolean isDestroyed(UUID space);

        /** Called when a space has been destroyed through another host. */
        void destroyed(UUID space) throws IOException;

        /** Returns whether any data of the space is stored here. */
        boolean keeps(UUID space);

        /** Called when the leader of a space reports that this host is no longer a member. */
        void removed(HostedRaftGroup group);

        /** Called when another process has this host's identity and takes precedence. */
        void stopAsDuplicate(String address);

        /** Called when other hosts report that this host's directory has been restored from a backup. */
        void markOutOfDate() throws IOException;

        /** Called when enough members have confirmed this host's state for the replica to be opened. */
        void confirmedByMajority(HostedRaftGroup group);

        /** Schedules a poll of the other hosts. */
        void pollSoon();

        /** Called when a replica that may be missing entries should resume with the data it has. */
        void trust(HostedRaftGroup group);

        /** Called when a replica that may be missing entries must stay closed until the given hosts respond. */
        void warnWaitingFor(HostedRaftGroup group, List<HostPeer> hosts);

        /** Called when a host reports a new address or has restarted. {@code before} is null at the first contact. */
        void met(@Nullable HostPeer before, HostPeer withCurrentAddress, boolean restarted);

        /** Called when a member has sent a status message, which shows that it is running and reachable. */
        void heardFrom(HostPeer member);
    }

    private final LocalHost local;
    private final HostRpc line;
    private final HostIdentityCheck identityCheck;
    /** The addresses that each host last reported for itself, by host ID. */
    private final Map<String, HostPeer> met = new ConcurrentHashMap<>();
    /** The token of the process that each host last reported, by host ID. */
    private final Map<String, Long> runs = new ConcurrentHashMap<>();
    /** The replies of the other members to the most recent poll, by space. */
    private final Map<UUID, Collection<ReplicaStatus>> lastReplies = new ConcurrentHashMap<>();
    /** The extension fields that each host last sent, by host ID. */
    private final Map<String, ExtensionFields> facts = new ConcurrentHashMap<>();
    /** Unconfirmed addresses at which a host that has moved may be found, by host ID. */
    private final Map<String, Set<String>> candidateAddresses = new ConcurrentHashMap<>();
    /** The hosts that have asked for their replica to be rebuilt, by space. */
    private final Map<UUID, Set<HostPeer>> rebuildRequests = new ConcurrentHashMap<>();

    /** The last applied index that was reported to the other members, by space. */
    private final Map<UUID, Long> reportedIndexes = new ConcurrentHashMap<>();

    private final AtomicBoolean pollRequested = new AtomicBoolean();
    private long lastReportNanos = System.nanoTime(); // confined to the polling thread

    PeerHostCoordinator(LocalHost local, HostRpc line, HostIdentityCheck identityCheck) {
        this.local = local;
        this.line = line;
        this.identityCheck = identityCheck;
    }

    /** Returns the host with the addresses that it last reported, or {@code known} if it has not been contacted. */
    HostPeer withCurrentAddress(HostPeer known) {
        return met.getOrDefault(known.id(), known);
    }

    /** Returns the means to ask another member of a space for entries. */
    EntryCopies.Source entrySource(UUID space, HostPeer member) {
        return ids ->
                line.entries(withCurrentAddress(member).address(), new EntryCopies.Request(member.id(), space, ids));
    }

    /** Returns the extension fields that the host last sent, or null if it has not been contacted. */
    @Nullable
    ExtensionFields facts(HostPeer known) {
        return facts.get(known.id());
    }

    /** Requests the host's current extension fields. Returns null if it does not reply in time. */
    @Nullable
    ExtensionFields queryFields(HostPeer other, Duration timeout) {
        HostPeer self = local.reached();
        ExtensionFields own = local.facts();
        if (local.groups().stream().anyMatch(group -> group.has(other))) {
            HostStatusMessage soon = greet(self, other, Map.of());
            if (soon != null) {
                return soon.facts();
            }
            own = identityCheck.facts(own);
        }
        try {
            HostStatusMessage answer =
                    line.greet(other.address(), new HostStatusMessage(self, List.of(), Map.of(), own), timeout);
            return answer.from().id().equals(other.id()) ? answer.facts() : null;
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot get the status of the host at " + other.address(), e);
            return null;
        }
    }

    /**
     * Records addresses at which hosts may be found, and checks those that claim this host's identity for a duplicate
     * process.
     */
    void addCandidateAddresses(Collection<HostPeer> hosts) {
        HostPeer self = local.self();
        if (self != null) {
            hosts.stream()
                    .filter(host ->
                            host.id().equals(self.id()) && !host.address().equals(self.address()))
                    .filter(host -> identityCheck.yieldsToProcessAt(self, host.address()))
                    .findFirst()
                    .ifPresent(twin -> local.stopAsDuplicate(twin.address()));
        }
        Set<String> members = new HashSet<>();
        local.groups().forEach(group -> group.others().forEach(other -> members.add(other.id())));
        for (HostPeer host :
                hosts.stream().filter(host -> members.contains(host.id())).toList()) {
            candidateAddresses
                    .computeIfAbsent(host.id(), key -> ConcurrentHashMap.newKeySet())
                    .add(host.address());
        }
    }

    /** Returns and clears the hosts that have asked for their replica of the space to be rebuilt. */
    Set<HostPeer> rebuildRequests(UUID space) {
        Set<HostPeer> hosts = rebuildRequests.remove(space);
        return hosts == null ? Set.of() : hosts;
    }

    /** Handles a status message from another host and returns the reply. */
    HostStatusMessage answer(HostStatusMessage message) throws IOException {
        HostPeer self = local.self();
        if (message.spaces().isEmpty()) {
            self = local.reached(); // a message without spaces asks whether this host can store a replica
        } else if (self == null) {
            throw new IOException("this host is still starting");
        }
        HostPeer from = message.from();
        if (identityCheck.yieldsTo(from, message.facts())) {
            local.stopAsDuplicate(from.address());
        }
        Map<UUID, HostedRaftGroup> here = new HashMap<>();
        local.groups().forEach(group -> here.put(group.space(), group));
        ExtensionFields facts = identityCheck.facts(local.facts());
        boolean member = here.values().stream().anyMatch(group -> group.has(from));
        if (member || identityCheck.sharesSpaceWith(from)) {
            facts = identityCheck.answer(facts, message);
        }
        if (member) {
            if (facts.get(ExtensionField.PUT_BACK) == 0) {
                recordSender(message);
            }
            if (!identityCheck.hasResponded(from) && here.values().stream().anyMatch(HostedRaftGroup::isSuspected)) {
                local.pollSoon();
            }
        }
        Map<UUID, ReplicaStatus> answers = new HashMap<>();
        Map<String, HostPeer> others = new HashMap<>();
        TransferRoom room = message.facts().transferRoom();
        message.spaces().forEach((space, theirs) -> {
            HostedRaftGroup group = here.get(space);
            answers.put(space, statusFor(from, space, group, theirs));
            if (group != null) {
                group.others().forEach(other -> others.put(other.id(), other));
                if (!room.equals(TransferRoom.NONE)) {
                    group.shortages().record(from, room, System.nanoTime());
                }
            }
        });
        others.remove(from.id());
        others.putAll(met);
        return new HostStatusMessage(self, List.copyOf(others.values()), answers, facts);
    }

    /**
     * Returns the status to report for a space. A claim that the space was destroyed is accepted only from a member.
     */
    private ReplicaStatus statusFor(HostPeer from, UUID space, @Nullable HostedRaftGroup group, ReplicaStatus theirs) {
        boolean member = group != null && group.has(from);
        if (member) {
            recordIfDestroyed(space, theirs);
        }
        if (local.isDestroyed(space)) {
            return ReplicaStatus.of(ReplicaStatus.State.DESTROYED);
        } else if (group == null) {
            return ReplicaStatus.of(local.keeps(space) ? ReplicaStatus.State.CLOSED : ReplicaStatus.State.NOTHING);
        } else if (theirs.state() == ReplicaStatus.State.DOUBTFUL && group.leads()) {
            rebuildRequests
                    .computeIfAbsent(space, key -> ConcurrentHashMap.newKeySet())
                    .add(from);
        } else if (!member && mayBeRemoved(theirs) && group.confirmLeadership()) {
            return ReplicaStatus.of(ReplicaStatus.State.REMOVED);
        }
        return group.status();
    }

    /** Returns whether the status could be that of a removed replica, which closes when it learns of its removal. */
    private static boolean mayBeRemoved(ReplicaStatus theirs) {
        return theirs.state() == ReplicaStatus.State.LEADERLESS || theirs.state() == ReplicaStatus.State.CLOSED;
    }

    private void recordIfDestroyed(UUID space, @Nullable ReplicaStatus theirs) {
        if (theirs != null && theirs.state() == ReplicaStatus.State.DESTROYED && !local.isDestroyed(space)) {
            try {
                local.destroyed(space);
            } catch (IOException e) {
                LOG.log(
                        Level.WARNING,
                        "space " + space + " was destroyed, but this host cannot record that in its data"
                                + " directory and keeps its replica for now: " + e.getMessage());
            }
        }
    }

    private void recordSender(HostStatusMessage message) {
        HostPeer host = message.from();
        long run = message.facts().get(ExtensionField.RUN);
        Long runBefore = runs.put(host.id(), run);
        boolean restarted = runBefore != null && runBefore != run;
        HostPeer before = met.put(host.id(), host);
        candidateAddresses.remove(host.id());
        if (before == null || !before.equals(host) || restarted) {
            local.met(before, host, restarted);
        }
        local.heardFrom(host);
    }

    /**
     * Polls the other members of each space that has no known leader, or whose leader does not know this host's
     * address. Decisions need the replies of all reachable members, so only one thread polls at a time. A waiting
     * thread skips its poll if another poll started after its request.
     */
    void poll() {
        pollRequested.set(true);
        synchronized (pollRequested) {
            if (pollRequested.getAndSet(false)) {
                pollAll();
            }
        }
    }

    /** Returns what the other members reported when they were last polled about a space, without closed replicas. */
    Collection<ReplicaStatus> lastReplies(UUID space) {
        return lastReplies.getOrDefault(space, List.of());
    }

    private void pollAll() {
        HostPeer self = local.self();
        if (self == null) {
            return;
        }
        Map<HostPeer, Map<UUID, ReplicaStatus>> requests = new HashMap<>();
        for (HostedRaftGroup group : local.groups()) {
            if (!group.isSettled()) {
                group.others()
                        .forEach(other -> requests.computeIfAbsent(other, key -> new HashMap<>())
                                .put(group.space(), group.status()));
            }
        }
        Map<String, HostStatusMessage> answers = new HashMap<>();
        requests.forEach((other, spaces) -> {
            HostStatusMessage answer = greet(self, other, spaces);
            if (answer != null) {
                answers.put(other.id(), answer);
            }
        });
        for (HostedRaftGroup group : local.groups()) {
            if (!group.isSettled() && mayBeRemoved(group.status())) {
                pollReferredHosts(self, group.space(), group.status(), answers);
            }
        }
        requests.values().stream()
                .flatMap(spaces -> spaces.keySet().stream())
                .forEach(
                        space -> lastReplies.put(space, statuses(space, answers).values()));
        local.groups().forEach(group -> updateReplicaState(group, statuses(group.space(), answers)));
        if (System.nanoTime() - lastReportNanos > PeerHistoryStore.REPORT_INTERVAL_NANOS) {
            lastReportNanos = System.nanoTime();
            local.groups().forEach(group -> reportProgress(self, group));
        }
    }

    /** Also polls the hosts that the replies mention, because the leader may have joined after this host left. */
    private void pollReferredHosts(
            HostPeer self, UUID space, ReplicaStatus here, Map<String, HostStatusMessage> answers) {
        Map<String, HostPeer> named = new HashMap<>();
        for (HostStatusMessage answer : answers.values()) {
            ReplicaStatus theirs = answer.spaces().get(space);
            if (theirs != null && theirs.state() == ReplicaStatus.State.LED) {
                answer.others().forEach(other -> named.put(other.id(), other));
            }
        }
        named.remove(self.id());
        named.forEach((id, other) -> {
            HostStatusMessage before = answers.get(id);
            if (before == null || !before.spaces().containsKey(space)) {
                HostStatusMessage answer = greet(self, other, Map.of(space, here));
                if (answer != null) {
                    answers.put(id, before == null ? answer : answer.with(before.spaces()));
                }
            }
        });
    }

    /**
     * Reports a replica's applied index to the other members, so that they notice if it later comes back with fewer
     * entries.
     */
    private void reportProgress(HostPeer self, HostedRaftGroup group) {
        long reached = group.lastAppliedIndex();
        Long before = reportedIndexes.put(group.space(), reached);
        if (reached >= 0 && (before == null || before != reached)) {
            Map<UUID, ReplicaStatus> news =
                    Map.of(group.space(), new ReplicaStatus(ReplicaStatus.State.LED, 0, reached));
            group.others().forEach(other -> greet(self, other, news));
        }
    }

    private static Map<String, ReplicaStatus> statuses(UUID space, Map<String, HostStatusMessage> answers) {
        Map<String, ReplicaStatus> statuses = new HashMap<>();
        answers.forEach((other, answer) -> {
            ReplicaStatus theirs = answer.spaces().get(space);
            if (theirs != null && theirs.state() != ReplicaStatus.State.CLOSED) {
                statuses.put(other, theirs);
            }
        });
        return statuses;
    }

    /** Decides, from the replies of the other members, whether to open, remove or keep waiting with a replica. */
    private void updateReplicaState(HostedRaftGroup group, Map<String, ReplicaStatus> statuses) {
        if (group.isSuspected()) {
            if (identityCheck.isConfirmedByMajority(group.others())) {
                local.confirmedByMajority(group);
            }
            return;
        }
        PossiblyStaleReplica doubt = group.doubt();
        if (doubt == null) {
            if (statuses.values().stream().anyMatch(theirs -> theirs.state() == ReplicaStatus.State.REMOVED)) {
                local.removed(group);
            }
            return;
        }
        List<HostPeer> unheard = doubt.unresponsive(statuses);
        boolean led = statuses.values().stream().anyMatch(theirs -> theirs.state() == ReplicaStatus.State.LED);
        if (!unheard.isEmpty() && !led) {
            local.warnWaitingFor(group, unheard);
        } else if (doubt.mayResume(statuses)) {
            local.trust(group);
        }
    }

    /** Returns whether the leader of a space reports that this host is no longer a member. */
    boolean haveReplaced(HostPeer self, UUID space, Collection<HostPeer> members) {
        ReplicaStatus here = ReplicaStatus.of(ReplicaStatus.State.LEADERLESS);
        Map<String, HostStatusMessage> answers = new HashMap<>();
        for (HostPeer member : members) {
            HostStatusMessage answer = member.id().equals(self.id()) ? null : greet(self, member, Map.of(space, here));
            if (answer != null) {
                answers.put(member.id(), answer);
            }
        }
        pollReferredHosts(self, space, here, answers);
        return statuses(space, answers).values().stream()
                .anyMatch(theirs -> theirs.state() == ReplicaStatus.State.REMOVED);
    }

    /**
     * Tells the other members whether this host has room for the leader's snapshot.
     *
     * @return whether those that know a leader are a majority without this host, so that they could remove it
     */
    boolean reportRoom(HostedRaftGroup group, TransferRoom room) {
        List<HostPeer> others = group.others();
        Map<UUID, ReplicaStatus> here = Map.of(group.space(), ReplicaStatus.of(ReplicaStatus.State.LED));
        long led = others.stream()
                .map(other -> greet(group.self(), other, here, local.facts().with(room)))
                .filter(answer -> answer != null && answer.spaces().equals(here))
                .count();
        return led > (others.size() + 1) / 2;
    }

    /** Notifies the hosts that a space has been destroyed. Unreachable hosts find out by polling when they return. */
    void announceDestroyed(UUID space, Collection<HostPeer> others) {
        HostPeer self = local.self();
        if (self != null) {
            for (HostPeer other : others) {
                if (greet(self, other, Map.of(space, ReplicaStatus.of(ReplicaStatus.State.DESTROYED))) == null) {
                    LOG.log(
                            Level.INFO,
                            other.address() + " is unreachable; it will learn that space " + space
                                    + " was destroyed when it returns");
                }
            }
        }
    }

    /** Sends a status message to a host, trying each address at which it may be. Returns null if it is not found. */
    private @Nullable HostStatusMessage greet(HostPeer self, HostPeer other, Map<UUID, ReplicaStatus> spaces) {
        return greet(self, other, spaces, local.facts());
    }

    private @Nullable HostStatusMessage greet(
            HostPeer self, HostPeer other, Map<UUID, ReplicaStatus> spaces, ExtensionFields own) {
        Set<String> places = new HashSet<>(candidateAddresses.getOrDefault(other.id(), Set.of()));
        places.add(withCurrentAddress(other).address());
        places.add(other.address());
        for (String place : places) {
            try {
                HostStatusMessage answer =
                        line.greet(place, new HostStatusMessage(self, List.of(), spaces, identityCheck.facts(own)));
                if (answer.from().id().equals(other.id())) {
                    identityCheck.recordReply(answer, local::markOutOfDate);
                    recordSender(answer);
                    facts.put(other.id(), answer.facts());
                    addCandidateAddresses(answer.others());
                    spaces.keySet()
                            .forEach(space ->
                                    recordIfDestroyed(space, answer.spaces().get(space)));
                    return answer;
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "cannot reach host " + other.id() + " at " + place, e);
            }
        }
        return null;
    }
}
