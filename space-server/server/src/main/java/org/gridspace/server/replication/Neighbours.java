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
import org.gridspace.server.replication.disk.HostMemory;
import org.gridspace.server.replication.peers.Facts;
import org.gridspace.server.replication.peers.Facts.Fact;
import org.gridspace.server.replication.peers.Greeting;
import org.gridspace.server.replication.peers.Holding;
import org.gridspace.server.replication.peers.HostLine;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.SuspectedReplica;
import org.jspecify.annotations.Nullable;

/**
 * The other hosts with which this one keeps spaces: where each is now, what has happened to the spaces while one of them was away, and whether
 * one of them has forgotten something. They are asked before a replica is opened, and as long as a space has no leader that knows where this host is;
 * else they are only told, once a minute, how far the replicas here have got. Thread-safe.
 *
 * <p>An address is believed to the host itself only: what others say about it, trackers included, is where it's looked for.
 */
final class Neighbours {
    private static final Logger LOG = System.getLogger(Neighbours.class.getName());

    /** What a host does when its neighbours have told it something. */
    interface Home {
        /** Who this host is and where; null before it keeps anything. */
        @Nullable
        HostPeer self();

        /** Who this host is and where other hosts reach it, also before. */
        HostPeer reached();

        /** What else this host tells others about itself. */
        Facts facts();

        /** The replicas here. */
        Collection<HostedGroup> groups();

        /** Whether the space was destroyed. */
        boolean isDestroyed(UUID space);

        /** The space was destroyed elsewhere. */
        void destroyed(UUID space) throws IOException;

        /** Whether something is kept of the space. */
        boolean keeps(UUID space);

        /** The space has a leader, and this host is no member any more. */
        void removed(HostedGroup group);

        /** Another process is this host, too, and goes on. */
        void giveWay(String address);

        /** Other hosts know that this one was put back from a backup. */
        void putBack() throws IOException;

        /** So many members know this host that the replica may be opened. */
        void recognised(HostedGroup group);

        /** Asks the others soon. */
        void lookSoon();

        /** A doubtful replica goes on with what it has. */
        void trust(HostedGroup group);

        /** A doubtful replica stays closed because these hosts don't answer. */
        void waitsFor(HostedGroup group, List<HostPeer> hosts);

        /** A host says where it is: for the first time, before which there is null, or something new. */
        void met(@Nullable HostPeer before, HostPeer now);
    }

    private final Home home;
    private final HostLine line;
    private final Recognition recognition;
    /** What each host said last about itself. */
    private final Map<String, HostPeer> met = new ConcurrentHashMap<>();
    /** What else each host said last. */
    private final Map<String, Facts> facts = new ConcurrentHashMap<>();
    /** Where a host may be that isn't where it was. */
    private final Map<String, Set<String>> rumours = new ConcurrentHashMap<>();
    /** Hosts that want to be given their replica of a space anew. */
    private final Map<UUID, Set<HostPeer>> returning = new ConcurrentHashMap<>();

    /** Up to which entry the others know each replica here to be. */
    private final Map<UUID, Long> told = new ConcurrentHashMap<>();

    private final AtomicBoolean wanted = new AtomicBoolean();
    private long toldNanos = System.nanoTime(); // confined to whoever looks

    Neighbours(Home home, HostLine line, Recognition recognition) {
        this.home = home;
        this.line = line;
        this.recognition = recognition;
    }

    /** What the host said last about itself, or this if it hasn't been met. */
    HostPeer now(HostPeer known) {
        return met.getOrDefault(known.id(), known);
    }

    /** What else the host said last about itself; null if it hasn't been met. */
    @Nullable
    Facts facts(HostPeer known) {
        return facts.get(known.id());
    }

    /** What the host says about itself now; null if it doesn't answer in time. */
    @Nullable
    Facts ask(HostPeer other, Duration patience) {
        HostPeer self = home.reached();
        Facts own = home.facts();
        if (home.groups().stream().anyMatch(group -> group.has(other))) {
            Greeting soon = greet(self, other, Map.of());
            if (soon != null) {
                return soon.facts();
            }
            own = recognition.facts(own);
        }
        try {
            Greeting answer = line.greet(other.address(), new Greeting(self, List.of(), Map.of(), own), patience);
            return answer.from().id().equals(other.id()) ? answer.facts() : null;
        } catch (IOException e) {
            LOG.log(Level.DEBUG, other.address() + " says nothing about itself", e);
            return null;
        }
    }

    /** Hosts may be found at these addresses, another process that is this one, too, among them. */
    void heardOf(Collection<HostPeer> hosts) {
        HostPeer self = home.self();
        if (self != null) {
            hosts.stream()
                    .filter(host ->
                            host.id().equals(self.id()) && !host.address().equals(self.address()))
                    .filter(host -> recognition.givesWayAt(self, host.address()))
                    .findFirst()
                    .ifPresent(twin -> home.giveWay(twin.address()));
        }
        Set<String> members = new HashSet<>();
        home.groups().forEach(group -> group.others().forEach(other -> members.add(other.id())));
        for (HostPeer host :
                hosts.stream().filter(host -> members.contains(host.id())).toList()) {
            rumours.computeIfAbsent(host.id(), key -> ConcurrentHashMap.newKeySet())
                    .add(host.address());
        }
    }

    /** The hosts that have asked since the last time to be given their replica anew. */
    Set<HostPeer> returning(UUID space) {
        Set<HostPeer> hosts = returning.remove(space);
        return hosts == null ? Set.of() : hosts;
    }

    /** Answers another host. */
    Greeting answer(Greeting greeting) throws IOException {
        HostPeer self = home.self();
        if (greeting.spaces().isEmpty()) {
            self = home.reached(); // who asks for nothing else wants to know whether this host can keep a space
        } else if (self == null) {
            throw new IOException("this host is only starting");
        }
        HostPeer from = greeting.from();
        if (recognition.givesWayTo(from, greeting.facts())) {
            home.giveWay(from.address());
        }
        Map<UUID, HostedGroup> here = new HashMap<>();
        home.groups().forEach(group -> here.put(group.space(), group));
        Facts facts = recognition.facts(home.facts());
        boolean member = here.values().stream().anyMatch(group -> group.has(from));
        if (member || recognition.keepsSpacesWith(from)) {
            facts = recognition.answer(facts, greeting);
        }
        if (member) {
            if (facts.said(Fact.PUT_BACK) == 0) {
                meet(from);
            }
            if (!recognition.hasHeard(from) && here.values().stream().anyMatch(HostedGroup::isSuspected)) {
                home.lookSoon();
            }
        }
        Map<UUID, Holding> answers = new HashMap<>();
        Map<String, HostPeer> others = new HashMap<>();
        greeting.spaces().forEach((space, theirs) -> {
            HostedGroup group = here.get(space);
            answers.put(space, ours(from, space, group, theirs));
            if (group != null) {
                group.others().forEach(other -> others.put(other.id(), other));
            }
        });
        others.remove(from.id());
        others.putAll(met);
        return new Greeting(self, List.copyOf(others.values()), answers, facts);
    }

    /** Only who is a member of the space, too, is listened to. */
    private Holding ours(HostPeer from, UUID space, @Nullable HostedGroup group, Holding theirs) {
        boolean member = group != null && group.has(from);
        if (member) {
            hear(space, theirs);
        }
        if (home.isDestroyed(space)) {
            return Holding.of(Holding.State.DESTROYED);
        } else if (group == null) {
            return Holding.of(home.keeps(space) ? Holding.State.CLOSED : Holding.State.NOTHING);
        } else if (theirs.state() == Holding.State.DOUBTFUL && group.leads()) {
            returning
                    .computeIfAbsent(space, key -> ConcurrentHashMap.newKeySet())
                    .add(from);
        } else if (!member && isLeft(theirs) && group.provesLeading()) {
            return Holding.of(Holding.State.REMOVED);
        }
        return group.holding();
    }

    /** A replica that learns of its own removal closes. */
    private static boolean isLeft(Holding theirs) {
        return theirs.state() == Holding.State.LEADERLESS || theirs.state() == Holding.State.CLOSED;
    }

    private void hear(UUID space, @Nullable Holding theirs) {
        if (theirs != null && theirs.state() == Holding.State.DESTROYED && !home.isDestroyed(space)) {
            try {
                home.destroyed(space);
            } catch (IOException e) {
                LOG.log(
                        Level.WARNING,
                        "space " + space + " was destroyed, but that can't be noted here: " + e.getMessage());
            }
        }
    }

    private void meet(HostPeer host) {
        HostPeer before = met.put(host.id(), host);
        rumours.remove(host.id());
        if (before == null || !before.equals(host)) {
            home.met(before, host);
        }
    }

    /**
     * Asks the other members of each space that has no leader here, or whose leader doesn't know where this host is. What follows rests on the answers of all
     * who can be reached: so one thread at a time looks, and whoever has waited for one that began later is content with that.
     */
    void look() {
        wanted.set(true);
        synchronized (wanted) {
            if (wanted.getAndSet(false)) {
                askAll();
            }
        }
    }

    private void askAll() {
        HostPeer self = home.self();
        if (self == null) {
            return;
        }
        Map<HostPeer, Map<UUID, Holding>> questions = new HashMap<>();
        for (HostedGroup group : home.groups()) {
            if (!group.isSettled()) {
                group.others()
                        .forEach(other -> questions
                                .computeIfAbsent(other, key -> new HashMap<>())
                                .put(group.space(), group.holding()));
            }
        }
        Map<String, Greeting> answers = new HashMap<>();
        questions.forEach((other, spaces) -> {
            Greeting answer = greet(self, other, spaces);
            if (answer != null) {
                answers.put(other.id(), answer);
            }
        });
        for (HostedGroup group : home.groups()) {
            if (!group.isSettled() && isLeft(group.holding())) {
                askOnwards(self, group.space(), group.holding(), answers);
            }
        }
        home.groups().forEach(group -> consider(group, holdings(group.space(), answers)));
        if (System.nanoTime() - toldNanos > HostMemory.TELL_NANOS) {
            toldNanos = System.nanoTime();
            home.groups().forEach(group -> tell(self, group));
        }
    }

    /** Asks the hosts, too, that the others name: one may lead that became a member after this host had left. */
    private void askOnwards(HostPeer self, UUID space, Holding here, Map<String, Greeting> answers) {
        Map<String, HostPeer> named = new HashMap<>();
        for (Greeting answer : answers.values()) {
            Holding theirs = answer.spaces().get(space);
            if (theirs != null && theirs.state() == Holding.State.LED) {
                answer.others().forEach(other -> named.put(other.id(), other));
            }
        }
        named.remove(self.id());
        named.forEach((id, other) -> {
            Greeting before = answers.get(id);
            if (before == null || !before.spaces().containsKey(space)) {
                Greeting answer = greet(self, other, Map.of(space, here));
                if (answer != null) {
                    answers.put(id, before == null ? answer : answer.with(before.spaces()));
                }
            }
        });
    }

    /** Lets the others know how far a replica is: if it comes back with less, they remember. */
    private void tell(HostPeer self, HostedGroup group) {
        long reached = group.reached();
        Long before = told.put(group.space(), reached);
        if (reached >= 0 && (before == null || before != reached)) {
            Map<UUID, Holding> news = Map.of(group.space(), new Holding(Holding.State.LED, 0, reached));
            group.others().forEach(other -> greet(self, other, news));
        }
    }

    private static Map<String, Holding> holdings(UUID space, Map<String, Greeting> answers) {
        Map<String, Holding> holdings = new HashMap<>();
        answers.forEach((other, answer) -> {
            Holding theirs = answer.spaces().get(space);
            if (theirs != null && theirs.state() != Holding.State.CLOSED) {
                holdings.put(other, theirs);
            }
        });
        return holdings;
    }

    /** What to do about a replica, now that the others were asked. */
    private void consider(HostedGroup group, Map<String, Holding> holdings) {
        if (group.isSuspected()) {
            if (recognition.isBy(group.others())) {
                home.recognised(group);
            }
            return;
        }
        SuspectedReplica doubt = group.doubt();
        if (doubt == null) {
            if (holdings.values().stream().anyMatch(theirs -> theirs.state() == Holding.State.REMOVED)) {
                home.removed(group);
            }
            return;
        }
        List<HostPeer> unheard = doubt.unheard(holdings);
        boolean led = holdings.values().stream().anyMatch(theirs -> theirs.state() == Holding.State.LED);
        if (!unheard.isEmpty() && !led) {
            home.waitsFor(group, unheard);
        } else if (doubt.isOver(holdings)) {
            home.trust(group);
        }
    }

    /** Whether the leader of a space says that this host is none of its members any more. */
    boolean haveReplaced(HostPeer self, UUID space, Collection<HostPeer> members) {
        Holding here = Holding.of(Holding.State.LEADERLESS);
        Map<String, Greeting> answers = new HashMap<>();
        for (HostPeer member : members) {
            Greeting answer = member.id().equals(self.id()) ? null : greet(self, member, Map.of(space, here));
            if (answer != null) {
                answers.put(member.id(), answer);
            }
        }
        askOnwards(self, space, here, answers);
        return holdings(space, answers).values().stream().anyMatch(theirs -> theirs.state() == Holding.State.REMOVED);
    }

    /** Tells the hosts that a space was destroyed; those that don't hear it ask when they are back. */
    void tellDestroyed(UUID space, Collection<HostPeer> others) {
        HostPeer self = home.self();
        if (self != null) {
            for (HostPeer other : others) {
                if (greet(self, other, Map.of(space, Holding.of(Holding.State.DESTROYED))) == null) {
                    LOG.log(
                            Level.INFO,
                            other.address() + " will hear that space " + space + " was destroyed when it is back");
                }
            }
        }
    }

    /** Looks for a host at each place where it may be. */
    private @Nullable Greeting greet(HostPeer self, HostPeer other, Map<UUID, Holding> spaces) {
        Set<String> places = new HashSet<>(rumours.getOrDefault(other.id(), Set.of()));
        places.add(now(other).address());
        places.add(other.address());
        for (String place : places) {
            try {
                Greeting answer =
                        line.greet(place, new Greeting(self, List.of(), spaces, recognition.facts(home.facts())));
                if (answer.from().id().equals(other.id())) {
                    recognition.hear(answer, home::putBack);
                    meet(answer.from());
                    facts.put(other.id(), answer.facts());
                    heardOf(answer.others());
                    spaces.keySet().forEach(space -> hear(space, answer.spaces().get(space)));
                    return answer;
                }
            } catch (IOException e) {
                LOG.log(Level.DEBUG, other.id() + " isn't at " + place, e);
            }
        }
        return null;
    }
}
