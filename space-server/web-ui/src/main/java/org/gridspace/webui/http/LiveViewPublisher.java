package org.gridspace.webui.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.gridspace.access.Right;
import org.gridspace.admin.grid.GridMonitor;
import org.gridspace.admin.job.GridWorker;
import org.gridspace.admin.space.SpaceDirectory;
import org.gridspace.admin.space.SpacePoller;
import org.gridspace.admin.space.SpaceRightsLookup;
import org.gridspace.failure.PolicyDenied;
import org.jspecify.annotations.Nullable;

/**
 * Polls spaces and pushes their state to browsers. One update per second is created for each space and shared by all of
 * its viewers; a slow browser skips updates rather than queuing them. A space without viewers is polled every ten
 * seconds to keep its history, and is dropped after an hour. Thread-safe.
 */
final class LiveViewPublisher implements AutoCloseable {
    // Logging configurations may use this name.
    private static final Logger LOG = System.getLogger(LiveViewPublisher.class.getName());
    private static final long TICK_MILLIS = 1_000;
    private static final int IDLE_TICKS = 10;
    private static final int MAX_VIEWERS = 256;
    private static final int EVICTION_TICKS = 3_600;

    private final SpaceDirectory spaceDirectory;
    private final GridMonitor grid;
    private final ScheduledExecutorService timer;
    private final Map<String, WatchedSpace> seen = new ConcurrentHashMap<>();

    /** A space that is being polled, and its viewers. */
    private final class WatchedSpace implements Runnable {
        private final SpacePoller poller;
        private final SpaceRightsLookup rights;
        private final Map<Channel, Optional<BrowserLogin>> viewers = new ConcurrentHashMap<>();
        private final AtomicBoolean busy = new AtomicBoolean();
        private @Nullable ScheduledFuture<?> ticking;
        private int ticks;
        private volatile int lastViewed;

        WatchedSpace(String name) {
            poller = grid.poller(name);
            rights = poller.rights();
        }

        @Override
        @SuppressWarnings("checkstyle:IllegalCatch") // an exception would cancel the periodic task
        public void run() {
            if (busy.getAndSet(true)) {
                return; // a viewer that has just joined gets the next frame
            }
            try {
                ticks++;
                if (!viewers.isEmpty()) {
                    lastViewed = ticks;
                    send(ConsoleApi.JSON.writeValueAsString(poller.refreshIfDue()));
                } else if (ticks - lastViewed > EVICTION_TICKS) {
                    forget(this);
                } else if (ticks % IDLE_TICKS == 0 && needsPoll()) {
                    poller.refreshIfDue();
                }
            } catch (RuntimeException | JsonProcessingException e) {
                LOG.log(Level.WARNING, "cannot update the view of the space " + poller.name(), e);
            } finally {
                busy.set(false);
            }
        }

        /** The grid's monitor polls the spaces that it knows, and the search for a missing one would block this thread. */
        private boolean needsPoll() {
            return !grid.knownNames().contains(poller.name()) && isRegistered(poller.name());
        }

        private void send(String frame) throws JsonProcessingException {
            for (Map.Entry<Channel, Optional<BrowserLogin>> each : viewers.entrySet()) {
                Channel viewer = each.getKey();
                BrowserLogin who = each.getValue().orElse(null);
                if (who != null && who.isExpired()) {
                    viewer.close();
                } else if (viewer.isWritable()) {
                    viewer.writeAndFlush(
                            new TextWebSocketFrame(who != null && who.isGuest() ? frameFor(who, frame) : frame));
                }
            }
        }

        private String frameFor(BrowserLogin guest, String frame) throws JsonProcessingException {
            try {
                guest.in(rights).require(Right.READ);
                return frame;
            } catch (PolicyDenied e) {
                return ConsoleApi.JSON.writeValueAsString(poller.deniedBy(e));
            } catch (IOException e) {
                PolicyDenied ofConsole = poller.denial();
                return ConsoleApi.JSON.writeValueAsString(
                        ofConsole == null ? poller.withoutRules() : poller.deniedBy(ofConsole));
            }
        }
    }

    LiveViewPublisher(SpaceDirectory spaceDirectory, GridMonitor grid, ScheduledExecutorService timer) {
        this.spaceDirectory = spaceDirectory;
        this.grid = grid;
        this.timer = timer;
        timer.scheduleWithFixedDelay(grid::watch, TICK_MILLIS, IDLE_TICKS * TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Returns the view of the whole grid, which shares its pollers with this object. */
    GridMonitor grid() {
        return grid;
    }

    /** Returns the names of the registered spaces, and of those that are down. */
    List<String> names() {
        return Stream.concat(spaceDirectory.names().stream(), grid.knownNames().stream())
                .distinct()
                .sorted()
                .toList();
    }

    boolean isRegistered(String name) {
        return spaceDirectory.names().contains(name);
    }

    List<GridWorker> workers() {
        return spaceDirectory.workers();
    }

    /** Returns the command-line options that a command needs to find the same spaces. */
    String commandOptions() {
        return spaceDirectory.commandOptions();
    }

    /** Returns the view of a space, and starts polling the space if necessary. */
    SpacePoller of(String name) {
        return seen(name).poller;
    }

    /** Returns the lookup for access rights in a space. */
    SpaceRightsLookup rights(String name) {
        return seen(name).rights;
    }

    private WatchedSpace seen(String name) {
        WatchedSpace known = seen.get(name);
        if (known != null) {
            return known;
        }
        if (!names().contains(name)) {
            throw new HttpStatusException(
                    HttpResponseStatus.NOT_FOUND, "There is no space with that name. The first page lists the spaces.");
        }
        if (grid.overview(name).isPresent() && isRegistered(name)) { // that overview may be a minute old
            grid.poller(name).refreshIfDue();
        }
        return seen.computeIfAbsent(name, fresh -> {
            var made = new WatchedSpace(fresh);
            made.ticking = timer.scheduleWithFixedDelay(made, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
            return made;
        });
    }

    private void forget(WatchedSpace space) {
        seen.remove(space.poller.name(), space);
        ScheduledFuture<?> ticks = space.ticking;
        if (ticks != null) {
            ticks.cancel(false);
        }
    }

    /** Subscribes a browser to the frames of a space. Returns false if the space has too many viewers. */
    boolean view(String name, Channel viewer, @Nullable BrowserLogin who) {
        WatchedSpace space = seen(name);
        if (space.viewers.size() >= MAX_VIEWERS) {
            return false;
        }
        space.viewers.put(viewer, Optional.ofNullable(who));
        viewer.closeFuture().addListener(closed -> space.viewers.remove(viewer));
        timer.execute(space);
        return true;
    }

    @Override
    public void close() {
        seen.values().forEach(this::forget);
        grid.close();
        spaceDirectory.close();
    }
}
