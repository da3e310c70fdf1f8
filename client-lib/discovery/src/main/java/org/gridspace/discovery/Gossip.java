package org.gridspace.discovery;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.keys.Keys;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * What the members of one process tell others, and hear of them, so that a grid goes on without its trackers (docs/design/discovery.md). All that is made with one
 * {@link GridNetwork} shares it. It has threads and a port only while something searches or is registered there. Thread-safe; calls nobody under its lock.
 */
public final class Gossip {
    /** Keeps to the trackers, tells nobody and keeps nothing. */
    public static final Gossip NONE = new Gossip(false, List.of());

    private static final Logger LOG = System.getLogger(Gossip.class.getName());
    private static final long FRESH_MILLIS = 3_000;

    private final boolean isOn;

    private final Acquaintances known = new Acquaintances();
    private final List<TrackerSearch> searches = new CopyOnWriteArrayList<>();
    private final Map<UUID, Runnable> untold = new ConcurrentHashMap<>();
    private volatile List<HostPort> peers;
    private volatile @Nullable Aim aim;
    private volatile @Nullable Life life;
    private volatile long toldMillis = now() - GridMember.LEASE_MILLIS;
    private volatile long listedMillis = toldMillis;
    private volatile boolean isAlone;
    private volatile int mostAnswers;
    private volatile boolean isBetweenGrids;
    private volatile @Nullable HostPort informant;
    private @Nullable GossipDoor door; // guarded by this

    /** How a process stands with its trackers. */
    enum Standing {
        /** One answers. */
        LISTED,
        /** One may yet. */
        UNDECIDED,
        /** None does. */
        ALONE
    }

    private record Life(GridNetwork network, Remembered remembered, GossipRounds rounds) {}

    private record Aim(List<TrackerAddress> trackers, Set<String> groups) {}

    private Gossip(boolean isOn, List<HostPort> peers) {
        this.isOn = isOn;
        this.peers = List.copyOf(peers);
    }

    /** With these members, those that it meets, and those that this user's earlier processes have met. */
    public static Gossip with(List<HostPort> peers) {
        return new Gossip(true, peers);
    }

    /** Reads {@code HOST} or {@code HOST:PORT} of a member, also as its attribute has it. */
    public static HostPort peer(String text) {
        return HostPort.parse(text.strip().replaceFirst("/\\p{XDigit}{8}$", ""), GossipDoor.USUAL_PORT);
    }

    private static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /**
     * From now on all that shares this uses these trackers and members, and searches these groups by multicast.
     *
     * @throws AddressRefused if a tracker may not be used
     */
    public void aim(List<TrackerAddress> trackers, Set<String> groups, List<HostPort> members) {
        var next = new Aim(List.copyOf(trackers), Set.copyOf(groups));
        peers = List.copyOf(members);
        if (!next.equals(aim)) {
            aim = next;
            searches.forEach(this::aim);
        }
        changed();
    }

    private void aim(TrackerSearch search) {
        Aim now = aim;
        if (now != null) {
            search.setGiven(now.trackers);
            if (!now.groups.equals(search.groups())) {
                search.setGroups(now.groups);
            }
        }
    }

    /** A search has begun. */
    void attach(TrackerSearch search, GridNetwork network) {
        if (!isOn) {
            return;
        }
        Life now;
        synchronized (this) {
            searches.add(search);
            now = life;
            if (now == null) {
                now = new Life(network, new Remembered(network), new GossipRounds(this, network));
                life = now;
            }
        }
        aim(search);
        search.learn(now.remembered.trackers(), true);
        now.rounds.hurry();
    }

    /** It has ended; with the last one the door closes. */
    synchronized void detach(TrackerSearch search) {
        Life last = life;
        if (searches.remove(search) && searches.isEmpty() && last != null) {
            life = null;
            last.rounds.close();
            GossipDoor open = door;
            door = null;
            if (open != null) {
                open.close();
                if (open.door().place().port() != GossipDoor.USUAL_PORT) {
                    last.remembered.forget(open.door());
                }
            }
        }
    }

    /** A tracker was found or lost, or somebody here has come. */
    void changed() {
        Life now = life;
        if (now != null) {
            now.rounds.hurry();
        }
    }

    /** What a member of this process registers: with its door, which opens now, and its trackers. */
    MemberInfo describe(MemberInfo info, List<TrackerAddress> trackers) {
        Door own = open();
        if (own == null) {
            return info;
        }
        var attributes = new HashMap<>(info.attributes());
        attributes.put(Door.ATTRIBUTE, own.toString());
        if (!trackers.isEmpty()) {
            attributes.put(
                    Hearsay.TRACKERS, trackers.stream().map(String::valueOf).collect(Collectors.joining(",")));
        }
        return new MemberInfo(info.kind(), info.name(), info.id(), info.address(), attributes);
    }

    private synchronized @Nullable Door open() {
        Life now = life;
        if (now != null && door == null) {
            try {
                GossipDoor opened = new GossipDoor(now.network, now.remembered.circle(), this::answer);
                door = opened;
                now.remembered.keepOwn(opened.door());
            } catch (IOException e) {
                LOG.log(
                        Level.WARNING,
                        "Without a tracker nobody finds this member, as it can't listen: " + e.getMessage());
            }
        }
        return ownDoor();
    }

    private synchronized @Nullable Door ownDoor() {
        return door == null ? null : door.door();
    }

    /** Where other members reach this process; empty while nothing is registered here. */
    public Optional<HostPort> place() {
        return Optional.ofNullable(ownDoor()).map(Door::place);
    }

    /** The member that has last answered a call. */
    public Optional<HostPort> informant() {
        return Optional.ofNullable(informant);
    }

    /** The members that were named. */
    List<HostPort> peers() {
        return peers;
    }

    /** What a tracker has against this process's keys, or they against its. */
    public Optional<String> refusal() {
        return searches.stream()
                .flatMap(search -> search.refusal().stream())
                .map(IOException::getMessage)
                .findFirst();
    }

    /** The trackers that answer now. */
    public List<TrackerAddress> trackers() {
        return searches.stream()
                .flatMap(search -> search.answering().stream())
                .distinct()
                .toList();
    }

    /** A member has answered a call. */
    void answered(Door other, List<Sighting> sightings) {
        informant = other.place();
        told(sightings);
    }

    /** A member of this process has come; {@code told} is run when another process has heard of it for want of a tracker. */
    void joined(FoundMember member, Runnable told) {
        if (isOn) {
            known.add(member);
            untold.put(member.info().id(), told);
            changed();
            searches.forEach(TrackerSearch::heardOfMembers);
        }
    }

    /** It says something else of itself. */
    void replaced(FoundMember member) {
        if (isOn) {
            known.add(member);
        }
    }

    /** It has gone. */
    void left(UUID id) {
        known.remove(id);
        untold.remove(id);
    }

    /** Asks the searches, and notes what they say. */
    Standing standing() {
        Standing now = searches.stream().anyMatch(search -> search.getRegistrars().length > 0)
                ? Standing.LISTED
                : searches.stream().anyMatch(search -> search.isInVain(!peers.isEmpty()))
                        ? Standing.ALONE
                        : Standing.UNDECIDED;
        isAlone = now == Standing.ALONE;
        return now;
    }

    /** Whether members stand in for the trackers: none of those answers, and one of these has of late. */
    boolean stands() {
        return isAlone && now() - toldMillis < GridMember.LEASE_MILLIS;
    }

    /** Whether it's news that no tracker answers by multicast: a node needs none. */
    boolean missesTrackers() {
        return aim == null && !stands();
    }

    /** What the trackers have said, and those who reach none of them; or, if none has answered, what members say. */
    TrackerCalls.Look complete(TrackerCalls.Look look, Collection<TrackerAddress> learned) {
        Life now = life;
        if (now == null) {
            return look;
        } else if (look.answers() == 0) {
            return new TrackerCalls.Look(
                    members()
                            .filter(member -> !member.info().kind().equals(MemberInfo.TRACKER))
                            .sorted(Registrations.ORDER)
                            .toList(),
                    stands() ? 1 : 0,
                    false);
        }
        listedMillis = now();
        if (look.answers() >= mostAnswers) { // one that is gone says nothing about its grid
            mostAnswers = look.answers();
            isBetweenGrids = look.isSplit() && Keys.ofProcess() == null;
        }
        known.listed(look.members(), listedMillis);
        now.remembered.keep(doorsToKeep(), learned);
        return new TrackerCalls.Look(
                Stream.concat(look.members().stream(), known.firstHand(listedMillis).stream())
                        .sorted(Registrations.ORDER)
                        .toList(),
                look.answers(),
                look.isSplit());
    }

    /** All who were heard of within half a minute. */
    public Stream<FoundMember> members() {
        return known.sightings(now()).stream().map(Sighting::member);
    }

    /** What others are told. Who serves two grids tells neither of the other. */
    List<Sighting> sightings() {
        return known.sightings(now()).stream()
                .filter(sighting -> sighting.isOwn() || !isBetweenGrids)
                .toList();
    }

    /** Whether this user's processes have met members of a network. */
    public boolean remembers(GridNetwork network) {
        return !new Remembered(network).doors().isEmpty();
    }

    /** Hosts first, as they can be reached; in an order that stays. */
    private List<Door> doorsToKeep() {
        return members()
                .map(FoundMember::info)
                .sorted(Comparator.comparing((MemberInfo info) -> !info.kind().equals(MemberInfo.SPACE))
                        .thenComparing(MemberInfo::id))
                .flatMap(info -> Door.of(info).stream())
                .distinct()
                .toList();
    }

    /** Those that were named, those of whom it knows, and those that are remembered; not its own. */
    List<Door> doors() {
        Life now = life;
        return others(Stream.of(
                        peers.stream().map(place -> new Door(place, "")).toList(),
                        doorsToKeep(),
                        now == null ? List.<Door>of() : now.remembered.doors())
                .flatMap(List::stream));
    }

    /** Those of the spaces of which it knows. */
    List<Door> doorsOfHosts() {
        return others(members()
                .map(FoundMember::info)
                .filter(info -> info.kind().equals(MemberInfo.SPACE))
                .flatMap(info -> Door.of(info).stream()));
    }

    private List<Door> others(Stream<Door> doors) {
        Set<HostPort> seen = new HashSet<>();
        place().ifPresent(seen::add);
        return doors.filter(each -> seen.add(each.place())).toList();
    }

    /** Another process has told whom it knows, and heard the same. */
    private void told(List<Sighting> sightings) {
        boolean isNews = known.told(sightings, now());
        boolean stood = stands();
        toldMillis = now();
        Life now = life;
        if (now != null && (isNews || !stood)) {
            now.remembered.keep(doorsToKeep(), List.of());
            List<FoundMember> members = members().toList();
            for (TrackerSearch search : searches) {
                search.learnFrom(members, false);
                search.heardOfMembers();
            }
        }
        if (isAlone) {
            untold.values().forEach(Runnable::run);
            untold.clear();
        }
    }

    /** Who reaches no tracker gets what this process's say. */
    private List<Sighting> answer(List<Sighting> sightings) {
        if (now() - listedMillis > FRESH_MILLIS) {
            searches.stream().findFirst().ifPresent(search -> search.look(TrackerCalls.USUAL_NANOS));
        }
        told(sightings);
        return sightings();
    }
}
