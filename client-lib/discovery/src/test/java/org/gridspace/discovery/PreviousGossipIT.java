package org.gridspace.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URLClassLoader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.gridspace.testkit.PortReservations;
import org.gridspace.testkit.PreviousRelease;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.Test;

/** Lets a member of the previous release gossip with members of this one, in a grid whose tracker is down. */
class PreviousGossipIT {
    private static final Duration LONG = Duration.ofMinutes(2);

    /** A worker of the previous release that knows one other member. */
    private static final class PreviousWorker implements AutoCloseable {
        private final URLClassLoader classes = PreviousRelease.classes();
        private final Object network;
        private final AutoCloseable discovery;
        private final AutoCloseable member;

        PreviousWorker(HostPort peer) throws Exception {
            Object place = type(Gossip.class).getMethod("peer", String.class).invoke(null, peer.toString());
            network = type(GridNetwork.class)
                    .getMethod("around", place.getClass(), boolean.class)
                    .invoke(null, place, false);
            discovery = (AutoCloseable) type(GridDiscovery.class)
                    .getMethod("open", network.getClass())
                    .invoke(null, network);
            Object info = type(MemberInfo.class)
                    .getConstructor(String.class, String.class, UUID.class, String.class, Map.class)
                    .newInstance(MemberInfo.WORKER, "previous", UUID.randomUUID(), "127.0.0.1:1", Map.of());
            member = (AutoCloseable) discovery
                    .getClass()
                    .getMethod("join", info.getClass(), Object.class)
                    .invoke(discovery, info, "proxy");
        }

        private Class<?> type(Class<?> current) throws ClassNotFoundException {
            return classes.loadClass(current.getName());
        }

        private static Object get(Object target, String method) throws Exception {
            return target.getClass().getMethod(method).invoke(target);
        }

        List<?> members() throws Exception {
            return (List<?>) get(discovery, "members");
        }

        HostPort place() throws Exception {
            return Gossip.peer(
                    get(get(get(network, "gossip"), "place"), "orElseThrow").toString());
        }

        @Override
        public void close() throws Exception {
            try (classes;
                    discovery) {
                member.close();
            }
        }
    }

    @Test
    void members_ofBothReleases_learnOfEachOtherWhicheverCalls() throws Exception {
        GridNetwork network = GridNetwork.loopback(new TrackerAddress(GridNetwork.LOOPBACK, PortReservations.reserve()))
                .withPeers(List.of());
        var info = new MemberInfo(MemberInfo.SPACE, "current", UUID.randomUUID(), "127.0.0.1:1", Map.of());
        try (GridMember current = GridMember.join(network, info, "proxy");
                var previous = new PreviousWorker(network.gossip().place().orElseThrow());
                GridDiscovery caller = GridDiscovery.open(GridNetwork.around(previous.place(), false))) {
            assertThat(current.awaitRegistered(LONG)).isTrue();
            await().atMost(LONG).until(() -> caller.members().size() == 2);

            await().atMost(LONG)
                    .untilAsserted(() -> assertThat(network.gossip().members())
                            .extracting(member -> member.info().name())
                            .containsExactly("current", "previous"));
            assertThat(previous.members()).hasSize(2);
        }
    }
}
