package org.gridspace.client.session;

import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.gridspace.keys.Identity;
import org.gridspace.wire.Reply;

/**
 * Bundles the settings that a session needs to connect to a space. Immutable.
 *
 * @param places the addresses of the space, the most likely one first; at least one
 * @param config the client's timeouts
 * @param identity the identity with which the client connects
 * @param environment the environment in which the client runs
 * @param connector opens connections to the space
 * @param refusals converts an unexpected reply into the exception that callers receive
 */
public record SessionSettings(
        List<Endpoint> places,
        ClientConfig config,
        Identity identity,
        ClientEnvironment environment,
        Connector connector,
        Function<Reply, Exception> refusals) {
    /** Returns the settings for reaching a space by the route that is registered for it in {@link SpaceRoutes}. */
    public static SessionSettings to(
            List<Endpoint> places, ClientConfig config, Identity identity, Function<Reply, Exception> refusals) {
        UUID spaceId = places.get(0).spaceId();
        ClientEnvironment environment = SpaceRoutes.environment(spaceId);
        return new SessionSettings(
                places, config, identity, environment, SpaceRoutes.connector(spaceId, environment, identity), refusals);
    }
}
