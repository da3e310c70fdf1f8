package org.gridspace.viewer.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.server.access.Right;
import org.gridspace.viewer.sight.GridWorker;
import org.gridspace.viewer.sight.SpaceRights;
import org.gridspace.viewer.sight.SpaceSight;
import org.gridspace.viewer.sight.Spaces;
import org.jspecify.annotations.Nullable;

/**
 * The spaces that somebody looks at, and the browsers that do. One frame a second a space, made once for all; a browser that is slow misses some, none is queued. A space that nobody looks at is asked every ten seconds, so
 * that there's something to see of the last hour, and left alone after that. Thread-safe.
 */
final class Sights implements AutoCloseable {
    private static final Logger LOG = LogManager.getLogger(Sights.class);
    private static final long TICK_MILLIS = 1_000;
    private static final int IDLE_TICKS = 10;
    private static final int MOST_VIEWERS = 256;
    private static final int FORGOTTEN_TICKS = 3_600;

    private final Spaces spaces;
    private final ScheduledExecutorService timer;
    private final Map<String, Seen> seen = new ConcurrentHashMap<>();

    /** A space that is looked at. */
    private final class Seen implements Runnable {
        private final SpaceSight sight;
        private final SpaceRights rights;
        private final Map<Channel, Optional<Login>> viewers = new ConcurrentHashMap<>();
        private final AtomicBoolean busy = new AtomicBoolean();
        private @Nullable ScheduledFuture<?> ticking;
        private int ticks;
        private volatile int lastViewed;

        Seen(String name) {
            sight = new SpaceSight(name, spaces);
            rights = new SpaceRights(sight);
        }

        @Override
        @SuppressWarnings("checkstyle:IllegalCatch") // or there would never be another tick
        public void run() {
            if (busy.getAndSet(true)) {
                return; // whoever has come meanwhile sees the next frame
            }
            try {
                ticks++;
                if (!viewers.isEmpty()) {
                    lastViewed = ticks;
                    send(Api.JSON.writeValueAsString(sight.refresh()));
                } else if (ticks - lastViewed > FORGOTTEN_TICKS) {
                    forget(this);
                } else if (ticks % IDLE_TICKS == 0) {
                    sight.refresh();
                }
            } catch (RuntimeException | JsonProcessingException e) {
                LOG.warn("can't show the space {}", sight.name(), e);
            } finally {
                busy.set(false);
            }
        }

        private void send(String frame) throws JsonProcessingException {
            for (Map.Entry<Channel, Optional<Login>> each : viewers.entrySet()) {
                Channel viewer = each.getKey();
                Login who = each.getValue().orElse(null);
                if (who != null && who.isOver()) {
                    viewer.close();
                } else if (viewer.isWritable()) {
                    viewer.writeAndFlush(
                            new TextWebSocketFrame(who != null && who.isGuest() ? seenBy(who, frame) : frame));
                }
            }
        }

        private String seenBy(Login guest, String frame) throws JsonProcessingException {
            try {
                guest.in(rights).require(Right.READ);
                return frame;
            } catch (PolicyDenied e) {
                return Api.JSON.writeValueAsString(sight.deniedBy(e));
            } catch (IOException e) {
                return Api.JSON.writeValueAsString(sight.deniedBy(new PolicyDenied("It doesn't answer who may", e)));
            }
        }
    }

    Sights(Spaces spaces, ScheduledExecutorService timer) {
        this.spaces = spaces;
        this.timer = timer;
    }

    List<String> names() {
        return spaces.names();
    }

    List<GridWorker> workers() {
        return spaces.workers();
    }

    /** What a command needs to find the same spaces. */
    String commandOptions() {
        return spaces.commandOptions();
    }

    /** A space, looked at from here on. */
    SpaceSight of(String name) {
        return seen(name).sight;
    }

    /** Who may do what there. */
    SpaceRights rights(String name) {
        return seen(name).rights;
    }

    private Seen seen(String name) {
        Seen known = seen.get(name);
        if (known != null) {
            return known;
        }
        if (!spaces.names().contains(name)) {
            throw new Refused(HttpResponseStatus.NOT_FOUND, "There's no space of that name.");
        }
        return seen.computeIfAbsent(name, fresh -> {
            var made = new Seen(fresh);
            made.ticking = timer.scheduleWithFixedDelay(made, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
            return made;
        });
    }

    private void forget(Seen space) {
        seen.remove(space.sight.name(), space);
        ScheduledFuture<?> ticks = space.ticking;
        if (ticks != null) {
            ticks.cancel(false);
        }
        space.sight.close();
    }

    /** A browser wants to have a frame a second; false if too many do. */
    boolean view(String name, Channel viewer, @Nullable Login who) {
        Seen space = seen(name);
        if (space.viewers.size() >= MOST_VIEWERS) {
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
        spaces.close();
    }
}
