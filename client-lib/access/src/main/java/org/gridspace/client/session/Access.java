package org.gridspace.client.session;

import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.gridspace.wire.Reply;

/**
 * How a client gets at its space. Immutable.
 *
 * @param places where the space was found, the likeliest first; at least one
 * @param config the client's times
 * @param machine on which the client runs
 * @param connector makes its connections
 * @param refusals makes the exception that the client's callers get of a reply that isn't what was asked for
 */
public record Access(
        List<Endpoint> places,
        ClientConfig config,
        Machine machine,
        Connector connector,
        Function<Reply, Exception> refusals) {
    /** As this process gets at a space, see {@link Routes}. */
    public static Access to(List<Endpoint> places, ClientConfig config, Function<Reply, Exception> refusals) {
        UUID spaceId = places.get(0).spaceId();
        Machine machine = Routes.machine(spaceId);
        return new Access(places, config, machine, Routes.connector(spaceId, machine), refusals);
    }
}
