package org.gridspace.worker.take;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.gridspace.client.RemoteSpace;
import org.jspecify.annotations.Nullable;

/**
 * The spaces that a worker is asked to serve. Immutable.
 *
 * @param isInformed whether the worker would learn of new demand; if not, it leaves no space for lack of work
 */
public record WantedSpaces(List<Space> spaces, boolean isInformed) {
    public static final WantedSpaces NONE = new WantedSpaces(List.of(), true);

    /**
     * One space.
     *
     * @param since the time at which the space's host joined the grid
     * @param isPermanent whether the worker serves the space with or without demand, and in addition to its calls
     */
    public record Space(RemoteSpace proxy, Instant since, boolean isPermanent) {
        static Space permanent(RemoteSpace proxy) {
            return new Space(proxy, Instant.EPOCH, true);
        }

        public UUID id() {
            return proxy.address().spaceId();
        }
    }

    /** Returns a copy with one more space, which replaces any with the same ID. Null adds nothing. */
    public WantedSpaces with(@Nullable Space more) {
        if (more == null) {
            return this;
        }
        Stream<Space> others = spaces.stream().filter(space -> !space.id().equals(more.id()));
        return new WantedSpaces(Stream.concat(Stream.of(more), others).toList(), isInformed);
    }

    /** Returns spaces that are served with or without demand. */
    public static WantedSpaces permanent(List<RemoteSpace> spaces) {
        return new WantedSpaces(spaces.stream().map(Space::permanent).toList(), true);
    }
}
