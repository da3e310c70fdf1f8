package org.gridspace.discovery;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.common.MachineName;
import org.gridspace.keys.Identity;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges membership information between processes, so that a grid keeps working without its trackers
 * (docs/internals/discovery.md). All objects that are created with the same {@link GridNetwork} share one instance. It
 * uses threads and a port only while a search or a registration is active. Thread-safe; it makes no callbacks while
 * holding its lock.
 */
public final class Gossip {
    /** An instance that disables gossip: only trackers are used, and nothing is sent or cached. */
    public static final Gossip NONE = new Gossip(false, List.of());

    private static final Logger LOG = System.getLogger(Gossip.class.getName());

    private final boolean isOn;

    private final MembershipTable known = new MembershipTable(new Random());
    private final QueryForwarding forwarding = new QueryForwarding();

    /** Gives each process its own stable order of endpoints, so that no member is first for all. */
    private final long salt = ThreadLocalRandom.current().nextLong();

    private final SharedSearches searches = new SharedSearches(Gossip::now);
    private final Map<UUID, Runnable> unannounced = new ConcurrentHashMap<>();
    private volatile List<HostPort> peers;
    private volatile @Nullable ActiveState active;
    private volatile long lastExchangeMillis = now() - GridMember.LEASE_MILLIS;
    private volatile boolean isAlone;
    private volatile int maxAnswers;
    private volatile boolean isBetweenGrids;
    private volatile @Nullable HostPort informant;
    private @Nullable GossipServer door; // guarded by this

    /** Whether this process can reach a tracker. */
    enum TrackerAvailability {
        /** At least one tracker answers. */
        LISTED,
        /** No tracker has answered yet, but one still may. */
        UNDECIDED,
        /** No tracker answers. */
        ALONE
    }

    private record ActiveState(
            GridNetwork network, PeerCache peerCache, GridContacts contacts, GossipScheduler rounds) {}

    private Gossip(boolean isOn, List<HostPort> peers) {
        this.isOn = isOn;
        this.peers = List.copyOf(peers);
    }

    /**
     * Returns an instance that gossips with the given members, with members that it discovers, and with members that
     * earlier processes of this user have cached.
     */
    public static Gossip with(List<HostPort> peers) {
        return new Gossip(true, peers);
    }

    /**
     * Parses the gossip address of a member: {@code HOST}, {@code HOST:PORT}, or the value of the member's {@code peer}
     * attribute. The default port is 4170.
     *
     * @throws IllegalArgumentException if the text is not a valid address
     */
    public static HostPort peer(String text) {
        return HostPort.parse(text.strip().replaceFirst("/\\p{XDigit}{8}$", ""), GossipServer.DEFAULT_PORT);
    }

    /** Returns the time of gossip, in milliseconds of a monotonic clock. */
    static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /**
     * Reconfigures all searches that share this instance.
     *
     * @param trackers the trackers to use
     * @param groups the Jini groups to search by multicast
     * @param members the members to contact if no tracker answers
     * @throws AddressRefused if the address of a tracker may not be used
     */
    public void aim(List<TrackerAddress> trackers, Set<String> groups, List<HostPort> members) {
        boolean hasOtherPeers = !peers.equals(members);
        peers = List.copyOf(members);
        searches.aim(trackers, groups);
        schedule(hasOtherPeers ? GossipScheduler::search : GossipScheduler::wakeUp);
    }

    /** Registers a search that has started. The first search starts gossiping. */
    void attach(TrackerDiscovery search, GridNetwork network) {
        if (!isOn) {
            return;
        }
        ActiveState now;
        synchronized (this) {
            searches.add(search);
            now = active;
            if (now == null) {
                now = new ActiveState(
                        network, new PeerCache(network), new GridContacts(), new GossipScheduler(this, network));
                active = now;
                now.contacts.subscribe(search, this::changed);
            }
        }
        searches.aim(search);
        search.learn(now.peerCache.trackers(), true);
        now.rounds.search();
    }

    /** Tells a search of the trackers that the contacts name, from now on. A search that only registers is not told. */
    void learnTrackers(TrackerDiscovery search) {
        if (searches.addLearner(search)) {
            changed();
        }
    }

    /** Unregisters a search that has ended. The last search closes the gossip port. */
    synchronized void detach(TrackerDiscovery search) {
        ActiveState last = active;
        boolean wasFirst = searches.remove(search);
        if (last == null || !wasFirst) {
            return;
        }
        Optional<TrackerDiscovery> next = searches.first();
        if (next.isPresent()) {
            last.contacts.subscribe(next.get(), this::changed);
        } else {
            active = null;
            last.contacts.close();
            last.rounds.close();
            GossipServer open = door;
            door = null;
            if (open != null) {
                open.close();
                if (open.endpoint().place().port() != GossipServer.DEFAULT_PORT) {
                    last.peerCache.forget(open.endpoint());
                }
            }
        }
    }

    /** Signals that a tracker was found or lost, or has sent other contacts. */
    void changed() {
        schedule(GossipScheduler::wakeUp);
    }

    private void schedule(Consumer<GossipScheduler> action) {
        ActiveState now = active;
        if (now != null) {
            action.accept(now.rounds);
        }
    }

    /**
     * Adds the gossip endpoint, the name of the machine and the given trackers to the attributes of a local member. Opens the gossip port if
     * necessary.
     */
    MemberInfo describe(MemberInfo info, List<TrackerAddress> trackers) {
        GossipEndpoint own = open();
        if (own == null) {
            return info;
        }
        var attributes = new HashMap<>(info.attributes());
        attributes.put(GossipEndpoint.ATTRIBUTE, own.toString());
        attributes.putIfAbsent(MemberInfo.MACHINE, MachineName.read());
        if (!trackers.isEmpty()) {
            attributes.put(
                    TrackerHints.TRACKERS,
                    trackers.stream().map(String::valueOf).collect(Collectors.joining(",")));
        }
        return new MemberInfo(info.kind(), info.name(), info.id(), info.address(), attributes);
    }

    private synchronized @Nullable GossipEndpoint open() {
        ActiveState now = active;
        if (now != null && door == null) {
            try {
                GossipServer opened = new GossipServer(now.network, now.peerCache.gridTag(), this::answer);
                door = opened;
                now.peerCache.storeOwn(opened.endpoint());
            } catch (IOException e) {
                String effect = "other members can find this one only through a tracker";
                LOG.log(Level.WARNING, "Cannot open a gossip port; " + effect + ": " + e.getMessage());
            }
        }
        return ownEndpoint();
    }

    private synchronized @Nullable GossipEndpoint ownEndpoint() {
        return door == null ? null : door.endpoint();
    }

    /**
     * Returns the address at which other members reach this process, or an empty optional while no member is registered
     * in this process.
     */
    public Optional<HostPort> place() {
        return Optional.ofNullable(ownEndpoint()).map(GossipEndpoint::place);
    }

    /** Returns the address of a member that has answered and is not a lender, preferably the last to name a space. */
    public Optional<HostPort> informant() {
        return Optional.ofNullable(informant);
    }

    /** Returns the members that the user specified. */
    public List<HostPort> peers() {
        return peers;
    }

    /** Returns the reason why authentication between this process and a tracker failed, if it did. */
    public Optional<String> refusal() {
        return searches.refusal();
    }

    /** Returns the trackers that currently answer. */
    public List<TrackerAddress> trackers() {
        return searches.answering();
    }

    /** Returns the trackers that should answer but do not. */
    public Stream<TrackerAddress> lostTrackers() {
        return searches.lost();
    }

    /** Asks each tracker that answers discovery for its members, and waits at most {@code timeout} for each. */
    public List<TrackerListing> listings(Duration timeout) {
        return searches.listings(timeout);
    }

    /** Returns the members that run in this process. */
    public List<MemberInfo> ownMembers() {
        return known.sightings(now()).stream()
                .filter(MemberSighting::isOwn)
                .map(sighting -> sighting.member().info())
                .toList();
    }

    /** Exchanges messages with another process, and returns its reply, which includes the result of the query. */
    GossipMessage exchange(GossipEndpoint other, Identity identity, @Nullable MemberQuery query) throws IOException {
        GossipMessage reply = GossipServer.call(other, identity, () -> message(null, query));
        forwarding.replied(other, reply, known.size());
        told(reply, other.place());
        return reply;
    }

    /**
     * Adds a member of this process.
     *
     * @param told runs when another process has learned of the member by gossip because no tracker answers
     */
    void joined(FoundMember member, Runnable told) {
        if (isOn) {
            replaced(member);
            unannounced.put(member.info().id(), told);
            schedule(GossipScheduler::search);
            searches.forEach(TrackerDiscovery::membersChanged);
        }
    }

    /** Updates the description of a member of this process. */
    void replaced(FoundMember member) {
        if (isOn && known.add(member)) {
            schedule(rounds -> rounds.spread(GossipPlan.WIDE));
        }
    }

    /** Removes a member of this process. */
    void left(UUID id) {
        known.remove(id);
        unannounced.remove(id);
    }

    /** Determines from the searches whether a tracker is available, and records the result. */
    TrackerAvailability trackerAvailability() {
        TrackerAvailability now = searches.withTracker().isPresent()
                ? TrackerAvailability.LISTED
                : searches.shouldGossip(!peers.isEmpty()) ? TrackerAvailability.ALONE : TrackerAvailability.UNDECIDED;
        isAlone = now == TrackerAvailability.ALONE;
        return now;
    }

    /**
     * Returns whether gossip currently replaces the trackers: no tracker answers, and a member has been in contact
     * recently.
     */
    public boolean replacesTrackers() {
        return isAlone && now() - lastExchangeMillis < GridMember.LEASE_MILLIS;
    }

    /**
     * Returns whether gossip can answer queries. Members that know no space prove nothing if they are lenders, or while
     * a tracker accepts connections and so may only be slow.
     */
    boolean canAnswer(TrackerDiscovery search) {
        return replacesTrackers()
                && (members().anyMatch(member -> MemberQuery.SPACES.matches(member.info()))
                        || informant != null && search.awaited().compareTo(TrackerStatus.SILENT) <= 0);
    }

    /** Returns whether this process has just lost its trackers, and waits for them before it contacts other members. */
    public boolean isPostponed() {
        ActiveState now = active;
        return now != null && now.rounds.isPostponed();
    }

    /** Returns whether to warn that no tracker answers by multicast. A node does not need a tracker. */
    boolean missesTrackers() {
        return !searches.isAimed() && !replacesTrackers();
    }

    /**
     * Adds the members that cannot reach a tracker to the trackers' answer to a query. If no tracker has answered,
     * answers the query from gossip instead.
     */
    TrackerClient.MemberList complete(TrackerDiscovery search, MemberQuery query, TrackerClient.MemberList look) {
        ActiveState now = active;
        if (now == null) {
            return look;
        } else if (look.answers() == 0) {
            if (search.getRegistrars().length > 0) { // the trackers are silent, but not yet known to be lost
                fallBackToContacts();
            }
            boolean isAnswered = canAnswer(search);
            if (isAnswered && known.isLarge(now())) {
                isAnswered = forwarding.forward(
                        query,
                        select(query),
                        now(),
                        other -> search.call(() -> exchange(other, now.network.identity(), query))
                                .isPresent());
            }
            return new TrackerClient.MemberList(select(query), isAnswered ? 1 : 0, false);
        }
        boolean showsAllGrids = query.equals(MemberQuery.STANDALONE_SPACES) || query.equals(MemberQuery.ALL);
        if (showsAllGrids && look.answers() >= maxAnswers) { // a missing tracker is no evidence about its grid
            maxAnswers = look.answers();
            isBetweenGrids = look.isSplit() && !now.network.identity().isMember();
        }
        known.replaceListed(query, look.members(), now());
        search.learnFrom(look.members(), true);
        cache(now, search.learned());
        Map<UUID, FoundMember> all = new HashMap<>();
        Stream.concat(known.firstHand(now()).stream(), look.members().stream())
                .forEach(member -> all.put(member.info().id(), member));
        return new TrackerClient.MemberList(query.select(all.values()), look.answers(), look.isSplit());
    }

    /**
     * Answers a query without asking anyone: from gossip or, while a tracker answers, from the members that have
     * contacted this process because they cannot reach one.
     */
    List<FoundMember> unlisted(MemberQuery query) {
        return searches.withTracker().isPresent() ? query.select(known.firstHand(now())) : select(query);
    }

    private List<FoundMember> select(MemberQuery query) {
        return query.select(members()
                .filter(member -> !member.info().kind().equals(MemberInfo.TRACKER))
                .toList());
    }

    /**
     * Answers a query from the trackers or from gossip, and may block for some seconds. The result is empty while no
     * search is active.
     */
    public List<FoundMember> members(MemberQuery query) {
        return searches.queryMembers(query);
    }

    /**
     * Returns the members that this process has recently seen, without asking anyone. While a tracker answers, these
     * are only the members that the process has looked up.
     */
    public Stream<FoundMember> members() {
        return known.sightings(now()).stream().map(MemberSighting::member);
    }

    /** Learns trackers from the contacts, and caches their endpoints. May block for some seconds. */
    void refreshContacts() {
        ActiveState now = active;
        TrackerDiscovery search = searches.withTracker().orElse(null);
        if (now == null || search == null) {
            return;
        }
        now.contacts.poll(search, now());
        if (search.getRegistrars().length > 1 && !now.network.identity().isMember()) {
            search.queryMembers(MemberQuery.STANDALONE_SPACES, TrackerClient.TIMEOUT_NANOS); // compares the grids
        }
        searches.learnFromContacts(now.contacts.records());
        cache(now, search.learned());
    }

    /** Adds the contacts to the known members because no tracker answers, and returns whether the grid has more. */
    boolean fallBackToContacts() {
        ActiveState now = active;
        if (now == null) {
            return false;
        }
        List<FoundMember> contacts = now.contacts.members();
        known.assume(contacts, now());
        return GridContacts.areSample(contacts);
    }

    /**
     * Returns the next message to send. A process that serves two grids sends only its own members, so that the grids
     * stay separate.
     *
     * @param answered the query of the other process, if there is one
     * @param asked the query of this process, if there is one
     */
    private GossipMessage message(@Nullable MemberQuery answered, @Nullable MemberQuery asked) {
        List<MemberSighting> sample = known.sample(answered, now());
        return isBetweenGrids
                ? new GossipMessage(
                        null, sample.stream().filter(MemberSighting::isOwn).toList(), 0, asked)
                : new GossipMessage(null, sample, known.size(), asked);
    }

    /** Returns whether processes of this user have cached the addresses of members of the given network. */
    public boolean remembers(GridNetwork network) {
        return !new PeerCache(network).endpoints().isEmpty();
    }

    /**
     * Returns the endpoints of the contacts and the known members, in a stable order. Hosts come first, because they
     * accept incoming connections.
     */
    private Stream<GossipEndpoint> knownEndpoints(ActiveState now) {
        Stream<FoundMember> all = isAlone ? members() : Stream.concat(now.contacts.members().stream(), members());
        return all.map(FoundMember::info)
                .sorted(Comparator.comparing((MemberInfo info) -> !info.kind().equals(MemberInfo.SPACE))
                        .thenComparingLong(info -> info.id().getLeastSignificantBits() ^ salt))
                .flatMap(info -> GossipEndpoint.of(info).stream())
                .distinct();
    }

    private void cache(ActiveState now, List<TrackerAddress> learned) {
        now.peerCache.store(knownEndpoints(now).limit(PeerCache.MAX_LINES).toList(), learned);
    }

    /** Returns the specified, the known and the cached endpoints, excluding that of this process. */
    GossipPlan.Targets targets() {
        ActiveState now = active;
        Stream<GossipEndpoint> all = Stream.concat(
                peers.stream().map(place -> new GossipEndpoint(place, "")),
                now == null ? Stream.empty() : Stream.concat(knownEndpoints(now), earlierEndpoints(now)));
        Stream<GossipEndpoint> hosts = members()
                .map(FoundMember::info)
                .filter(MemberQuery.SPACES::matches)
                .flatMap(info -> GossipEndpoint.of(info).stream());
        return new GossipPlan.Targets(others(all), others(hosts), replacesTrackers(), known.isLarge(now()));
    }

    /** The records of the contacts can expire before the first exchange, and a process may have no cache. */
    private static Stream<GossipEndpoint> earlierEndpoints(ActiveState now) {
        return Stream.concat(
                now.peerCache.endpoints().stream(),
                now.contacts.members().stream().flatMap(member -> GossipEndpoint.of(member.info()).stream()));
    }

    private List<GossipEndpoint> others(Stream<GossipEndpoint> endpoints) {
        Set<HostPort> seen = new HashSet<>();
        place().ifPresent(seen::add);
        return endpoints.filter(each -> seen.add(each.place())).toList();
    }

    /** Merges the sightings that another process has sent. {@code replier} is its address, or null if it has called. */
    private void told(GossipMessage message, @Nullable HostPort replier) {
        MembershipTable.News news = known.merge(message, now());
        boolean isFirst = !replacesTrackers() || informant == null && replier != null && !message.isFromLender();
        if (!message.isFromLender()) { // a lender must not choose addresses to which this process connects
            List<FoundMember> members =
                    message.sightings().stream().map(MemberSighting::member).toList();
            searches.forEach(search -> search.learnFrom(members, false));
            boolean namesSpace = members.stream().map(FoundMember::info).anyMatch(MemberQuery.SPACES::matches);
            informant = replier != null && (namesSpace || informant == null) ? replier : informant;
        }
        lastExchangeMillis = now();
        ActiveState now = active;
        if (now != null && (news != MembershipTable.News.NONE || isFirst || !isAlone)) {
            if (news == MembershipTable.News.DEMAND) {
                now.rounds.spread(GossipPlan.RELAYED);
            }
            cache(now, List.of());
            searches.forEach(TrackerDiscovery::membersChanged);
        }
        if (isAlone) {
            unannounced.values().forEach(Runnable::run);
            unannounced.clear();
        }
    }

    /** Answers a gossip request. Asks this process's trackers first, because the caller cannot reach any. */
    private GossipMessage answer(GossipMessage request) {
        searches.lookUpFor(request);
        told(request, null);
        return message(request.query(), null);
    }
}
