package org.gridspace.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import net.jini.core.lease.Lease;
import net.jini.core.lease.UnknownLeaseException;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.client.session.ClientConfig;
import org.gridspace.client.session.EventReceiver;
import org.gridspace.entry.PackedEntry;
import org.gridspace.keys.Identity;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.log.MemoryLog;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.server.service.LeadershipListener;
import org.gridspace.vocabulary.EventKind;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a client that only listens for events while its space is down for longer than the session lease. */
class RegistrationOutageTest {
    private static final ClientConfig SOON_OVER = new ClientConfig(3_000, 300, 10_000, 5);

    private final UUID id = UUID.randomUUID();
    private final List<RememberedLog.Entry> log = RememberedLog.nothing();
    private final Heard heard = new Heard();
    private SpaceServer server;
    private @Nullable SpaceClient client;

    /** Records the sequence numbers of events, and -1 when the registration ends. */
    private static final class Heard implements EventReceiver {
        private final BlockingQueue<Long> numbers = new LinkedBlockingQueue<>();

        @Override
        public void receive(long registration, long number, boolean visibility, @Nullable PackedEntry entry) {
            numbers.add(number);
        }

        @Override
        public void ended(Exception reason) {
            numbers.add(-1L);
        }

        long next() throws InterruptedException {
            Long next = numbers.poll(30, SECONDS);
            return next == null ? 0 : next;
        }
    }

    @AfterEach
    void stop() {
        if (client != null) {
            client.close();
        }
        server.close();
    }

    private void start(int port, CommandLog.Factory logs) throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("away", "127.0.0.1", port, id, ConnectionLimits.standard()),
                logs,
                LeadershipListener.NONE);
    }

    private CommandLog.Factory kept() {
        return (replica, thread, port) -> new RememberedLog(log, replica, port, FeatureLevel.NEWEST);
    }

    private AcceptedEventRegistration register() throws Exception {
        return register(server.address());
    }

    private AcceptedEventRegistration register(SpaceAddress address) throws Exception {
        client = SpaceClient.connect(address, SOON_OVER, Identity.ANONYMOUS);
        AcceptedEventRegistration registration = client.registerPacked(
                        EventKind.AVAILABLE,
                        List.of(new PackedTemplate(client.pack(new Marker("job", null)))),
                        Lease.FOREVER,
                        heard,
                        0)
                .get();
        write(1);
        assertThat(heard.next()).isEqualTo(1);
        return registration;
    }

    private void write(int number) throws Exception {
        try (SpaceClient other = SpaceClient.connect(server.address())) {
            other.write(new Marker("job", number), Lease.FOREVER).get();
        }
    }

    private int beAway() throws Exception {
        CompletableFuture<Void> end = client.sessionEnd();
        int port = server.address().port();
        server.close();
        end.get(30, SECONDS);
        return port;
    }

    @Test
    void registration_spaceAwayForLongerThanItsSession_goesOnByItself() throws Exception {
        start(0, kept());
        AcceptedEventRegistration registration = register();
        start(beAway(), kept());
        write(2);
        assertThat(heard.next()).isEqualTo(2);
        registration.lease().renew(60_000);
        write(3);
        assertThat(heard.next()).isEqualTo(3);
    }

    @Test
    void registration_cancelledWhileSpaceIsAway_isGoneWhenItIsBack() throws Exception {
        start(0, kept());
        AcceptedEventRegistration registration = register();
        int port = beAway();
        registration.lease().cancelAsync();
        start(port, kept());
        client.census().get();
        assertThatThrownBy(() -> registration.lease().renew(60_000)).isInstanceOf(UnknownLeaseException.class);
    }

    @Test
    void registration_clientCutOffFromASpaceThatKeepsNothing_goesOnByItself() throws Exception {
        start(0, (replica, thread, port) -> new MemoryLog(replica));
        try (var way = new CuttingProxy(server.address(), 1, 0)) {
            register(way.address());
            CompletableFuture<Void> end = client.sessionEnd();
            way.refuse(true);
            end.get(30, SECONDS);
            write(2);
            way.refuse(false);
            assertThat(heard.next()).isEqualTo(2);
        }
    }

    @Test
    void registration_ofASpaceThatKeepsNothing_endsAndSaysSo() throws Exception {
        start(0, (replica, thread, port) -> new MemoryLog(replica));
        register();
        start(beAway(), kept());
        assertThat(heard.next()).isEqualTo(-1);
    }
}
