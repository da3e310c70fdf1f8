package org.gridspace.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.UUID;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.GridMember;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.server.demand.DemandMonitor;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;

/** A space that runs in this process and is registered with the trackers. */
public record TestSpace(SpaceServer server, GridMember member) implements AutoCloseable {
    /** Starts a space that publishes its demand, and waits until it is registered. */
    public static TestSpace start(GridNetwork network, String name) throws Exception {
        SpaceServer server = startServer(name);
        SpaceAddress at = server.address();
        GridMember member = register(network, at, info(at, SpaceDemand.NONE));
        var proxy = new RemoteSpace(at);
        server.watchDemand(new DemandMonitor.Subscriber(
                null, Runnable::run, demand -> member.replace(info(at, demand), proxy, Map.of())));
        return new TestSpace(server, member);
    }

    public static SpaceServer startServer(String name) throws Exception {
        return SpaceServer.start(
                new SpaceServerConfig(name, GridNetwork.LOOPBACK, 0, UUID.randomUUID(), ConnectionLimits.standard()));
    }

    private static MemberInfo info(SpaceAddress at, SpaceDemand demand) {
        return info(at, Map.of(SpaceDemand.ATTRIBUTE, demand.text()));
    }

    private static MemberInfo info(SpaceAddress at, Map<String, String> attributes) {
        return new MemberInfo(MemberInfo.SPACE, at.name(), at.spaceId(), at.host() + ":" + at.port(), attributes);
    }

    /** Registers a space without its demand, as the level 3 release does. */
    public static GridMember register(GridNetwork network, SpaceAddress at) throws Exception {
        return register(network, at, info(at, Map.of()));
    }

    private static GridMember register(GridNetwork network, SpaceAddress at, MemberInfo info) throws Exception {
        GridMember member = GridMember.join(network, info, new RemoteSpace(at));
        assertThat(member.awaitRegistered(TestGrid.PATIENCE)).isTrue();
        return member;
    }

    public SpaceAddress address() {
        return server.address();
    }

    @Override
    public void close() {
        server.close();
        member.close();
    }
}
