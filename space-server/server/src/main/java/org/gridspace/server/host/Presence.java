package org.gridspace.server.host;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.client.HostCalls;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceTransactions;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.discovery.GridMember;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.JeriReference;
import org.gridspace.discovery.Marks;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Membership;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.service.Standing;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * A replica's standing with the trackers: registered while it leads the space. One that leads no longer lets go without a word, for the
 * next leader takes the registration over. What takes long is done on a thread of its own. Thread-safe.
 */
final class Presence implements Standing, AutoCloseable {
    private static final Logger LOG = System.getLogger(Presence.class.getName());
    private static final long CLOSE_MILLIS = 3_000;
    /** The attribute that says where the space's {@link org.gridspace.client.SpaceControl} is. */
    static final String CONTROL = "control";

    private static final Duration ALIVE = Duration.ofMillis(500);

    private final GridNetwork network;
    private final Map<String, String> attributes;
    private final HostControl.Exported control;
    private final Runnable destroy;
    private final Marks marks;
    private final ExecutorService thread;
    private final CompletableFuture<Void> led = new CompletableFuture<>();
    private final CompletableFuture<GridMember> joined = new CompletableFuture<>();
    private final CompletableFuture<Void> ledElsewhere = new CompletableFuture<>();
    private volatile boolean open;
    // What follows is confined to the thread.
    private @Nullable GridMember member;
    private @Nullable SpaceAddress address;
    private @Nullable NameWatch names;
    private @Nullable HostPort relayed;
    private List<CommandLog.Member> replicas = List.of();

    /**
     * Not registered yet.
     *
     * @param attributes more about the space, for people
     * @param destroy ends the host
     * @param marks what administrators have added to what it's registered with
     */
    Presence(
            GridNetwork network,
            String name,
            Map<String, String> attributes,
            HostControl.Exported control,
            Runnable destroy,
            Marks marks) {
        this.network = network;
        this.attributes = new HashMap<>(attributes);
        this.attributes.put(CONTROL, JeriReference.of(control.stub()));
        this.control = control;
        this.destroy = destroy;
        this.marks = marks;
        this.thread = Executors.newSingleThreadExecutor(task -> {
            var made = new Thread(task, "gridspace-presence-" + name);
            made.setDaemon(true);
            return made;
        });
    }

    /** Where the replica serves, from which moment on it can be registered. */
    void at(SpaceAddress place) {
        execute(() -> {
            address = place;
            learn();
            join();
        });
    }

    @Override
    public void opened() {
        led.complete(null);
        open = true;
        execute(this::join);
    }

    @Override
    public void closed() {
        open = false;
        execute(this::letGo);
    }

    @Override
    public void members(List<CommandLog.Member> members) {
        execute(() -> {
            replicas = List.copyOf(members);
            learn();
        });
    }

    /** Waits until this replica serves the space, or another one leads it. */
    boolean awaitLed(Duration timeout) throws InterruptedException {
        return await(CompletableFuture.anyOf(led, ledElsewhere), timeout);
    }

    /** Waits for the first registration with a tracker; if another replica leads, that's its business, and there's nothing to wait for. */
    boolean awaitRegistered(Duration timeout) throws InterruptedException {
        long start = System.nanoTime();
        if (!await(CompletableFuture.anyOf(joined, ledElsewhere), timeout)) {
            return false;
        }
        return !joined.isDone() || joined.join().awaitRegistered(timeout.minusNanos(System.nanoTime() - start));
    }

    private static boolean await(CompletableFuture<?> what, Duration timeout) throws InterruptedException {
        try {
            what.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    private void join() {
        SpaceAddress place = address;
        if (member != null || place == null || !open) {
            return;
        }
        GridMember now =
                GridMember.join(network, info(place), proxy(place), companions(place), marks, this::registered);
        member = now;
        control.control().begin(now.control(), destroy);
        joined.complete(now);
        LOG.log(
                Level.INFO,
                "space " + place.name() + " (" + place.spaceId() + ") is led at "
                        + HostPort.text(place.host(), place.port()));
    }

    private MemberInfo info(SpaceAddress place) {
        Map<String, String> all = new HashMap<>(attributes);
        if (!place.replicas().isEmpty()) {
            all.put("replicas", Integer.toString(1 + place.replicas().size()));
        }
        String listening = HostPort.text(place.host(), place.port());
        Membership keys = Keys.ofProcess();
        if (relayed != null && keys != null) {
            all.put(FoundSpace.DIRECT, keys.member().name() + "@" + listening);
            listening = relayed.toString();
        }
        String name = names == null ? place.name() : names.name();
        return new MemberInfo(MemberInfo.SPACE, name, place.spaceId(), listening, all);
    }

    /** Others reach it there from now on: at a relay, or where it listens. */
    void reachedAt(HostPort place) {
        change(() -> {
            SpaceAddress own = address;
            relayed = own != null && place.equals(new HostPort(own.host(), own.port())) ? null : place;
        });
    }

    /** Says more of itself; what has an empty value, no longer. */
    void tell(Map<String, String> more) {
        change(() -> {
            attributes.putAll(more);
            attributes.values().removeIf(String::isEmpty);
        });
    }

    private void change(Runnable change) {
        execute(() -> {
            change.run();
            GridMember present = member;
            SpaceAddress place = address;
            if (present != null && place != null) {
                present.replace(info(place), proxy(place), companions(place));
            }
        });
    }

    /** As clients are told. */
    private SpaceAddress outward(SpaceAddress place) {
        HostPort relay = relayed;
        return relay == null
                ? place
                : new SpaceAddress(relay.host(), relay.port(), place.spaceId(), place.name(), place.replicas());
    }

    /** From here on the name is shared out with other spaces that have it; before, whoever starts the space sees to that. */
    void defendName() {
        execute(() -> {
            SpaceAddress place = address;
            if (place != null && names == null) {
                names = new NameWatch(place.spaceId(), place.name(), Presence::isAlive);
                lookNowAndThen();
            }
        });
    }

    private void lookNowAndThen() {
        lookAtNames();
        after(NameWatch.PAUSE, this::lookNowAndThen);
    }

    /** Who registers at the same moment may not have been seen. */
    private void registered() {
        lookAtNames();
        after(NameWatch.SOON, this::lookAtNames);
    }

    private void after(Duration pause, Runnable task) {
        CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS, this::execute)
                .execute(task);
    }

    /** The trackers are asked on a thread that may wait for them. */
    private void lookAtNames() {
        execute(() -> {
            GridMember present = member;
            if (present != null && names != null) {
                present.neighbours().thenAccept(found -> execute(() -> share(found)));
            }
        });
    }

    private void share(List<FoundMember> found) {
        GridMember present = member;
        SpaceAddress place = address;
        NameWatch watch = names;
        if (present != null && place != null && watch != null && watch.look(found)) {
            present.replace(info(place), proxy(place), companions(place));
        }
    }

    private static boolean isAlive(FoundMember space) {
        return FoundSpace.of(space.info()).filter(found -> found.isAlive(ALIVE)).isPresent();
    }

    private RemoteSpace proxy(SpaceAddress own) {
        SpaceAddress place = outward(own);
        return new RemoteSpace(place, HostCalls.at(place.host(), place.port(), place.spaceId()));
    }

    private Map<UUID, Object> companions(SpaceAddress place) {
        var manager = new SpaceTransactions(outward(place));
        return Map.of(manager.managerId(), manager);
    }

    private void letGo() {
        GridMember left = member;
        member = null;
        control.control().rest();
        if (left != null) {
            left.abandon();
        }
    }

    /** The proxy that clients get knows all replicas. */
    private void learn() {
        SpaceAddress place = address;
        if (place == null) {
            return;
        }
        List<CommandLog.Member> others = replicas.stream()
                .filter(other -> !other.host().equals(place.host()) || other.port() != place.port())
                .toList();
        if (others.stream().anyMatch(CommandLog.Member::leads)) {
            ledElsewhere.complete(null);
        }
        SpaceAddress now = new SpaceAddress(
                place.host(),
                place.port(),
                place.spaceId(),
                place.name(),
                others.stream()
                        .map(other -> new SpaceAddress.Replica(other.host(), other.port()))
                        .toList());
        if (!now.equals(place)) {
            address = now;
            GridMember present = member;
            if (present != null) {
                present.replace(info(now), proxy(now), companions(now));
            }
        }
    }

    private void execute(Runnable task) {
        try {
            thread.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException e) {
                    LOG.log(Level.ERROR, "the registration of a space couldn't be changed", e);
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.log(Level.DEBUG, "the host is closing");
        }
    }

    /** Takes the registrations back. */
    @Override
    public void close() {
        led.completeExceptionally(new IllegalStateException("the host has ended"));
        execute(() -> {
            address = null; // whoever comes after this finds nothing to register
            GridMember present = member;
            member = null;
            if (present != null) {
                present.close();
            }
        });
        thread.shutdown();
        try {
            if (!thread.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS)) {
                LOG.log(Level.DEBUG, "a tracker doesn't answer");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
