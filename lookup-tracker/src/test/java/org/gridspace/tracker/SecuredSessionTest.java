package org.gridspace.tracker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import net.jini.core.discovery.LookupLocator;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.TopicClient;
import org.gridspace.discovery.TrackerFrame.Type;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.GridSockets;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.keys.TrackerConnection;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the connections to the tracker of a secured grid. */
class SecuredSessionTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    @TempDir
    private Path folder;

    private CertificateAuthority authority;
    private TrackerServer tracker;
    private HostPort place;

    @BeforeEach
    void start() throws Exception {
        authority = CertificateAuthority.create(
                new CredentialsDirectory(folder.resolve("admin")),
                new Member("lab", "admin", Set.of(Role.ADMIN), "admin"),
                Clock.systemUTC());
        // The tracker has its own copy of the credentials, as when another process revokes a member.
        var config = new TrackerConfig(
                GridNetwork.LOOPBACK,
                0,
                0,
                null,
                List.of(Members.ownGroup()),
                false,
                Identity.load(folder.resolve("admin")));
        tracker = KindTopic.tracker(config, new ConnectionLimits(5, 3, 2, 600_000, Long.MAX_VALUE));
        open.push(tracker);
        place = new HostPort(tracker.address().host(), tracker.address().port());
    }

    @AfterEach
    void stop() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private Identity member(String name, Role role) throws IOException {
        Path directory = folder.resolve(name);
        authority.exportCredentials(
                new Member("lab", name, Set.of(role), name), new CredentialsDirectory(directory), place);
        return Identity.load(directory);
    }

    private RawSession raw(Identity identity) throws Exception {
        var session = new RawSession(tracker.address(), identity);
        open.push(session);
        return session;
    }

    @Test
    void sessions_ofLenders_cannotExhaustTheTracker() throws Exception {
        for (String name : List.of("one", "two")) {
            Identity lender = member(name, Role.LENDER);
            assertThat(raw(lender).refusal).isEmpty();
            assertThat(raw(lender).refusal).isEmpty();
            assertThat(raw(lender).refusal).contains(name.equals("one") ? "one (lender) already has 2" : "limit");
        }
        assertThat(raw(member("three", Role.LENDER)).refusal).contains("4 connections", "lenders");
        assertThat(raw(member("worker", Role.WORKER)).connections()).isEqualTo(5);
    }

    @Test
    void sessions_ofOneMember_areLimited() throws Exception {
        Identity fleet = member("fleet", Role.WORKER);
        for (int i = 0; i < 3; i++) {
            assertThat(raw(fleet).refusal).isEmpty();
        }
        assertThat(raw(fleet).refusal).contains("fleet (worker) already has 3");
    }

    @Test
    void call_largeOneOfALender_endsItsSession() throws Exception {
        RawSession session = raw(member("lender", Role.LENDER));
        session.write(ByteBuffer.allocate(9)
                .putInt(1 << 20)
                .put((byte) Type.CALL.ordinal())
                .array());
        assertThat(session.awaitEnd()).isTrue();
    }

    @Test
    void revocation_endsTheMembersSessionAndReachesTheOthers() throws Exception {
        Identity other = member("other", Role.WORKER);
        var client = new TopicClient(
                GridNetwork.loopback(other, tracker.address()), KindTopic.NAME, KindTopic.of(MemberInfo.TRACKER));
        open.push(client);
        await().atMost(PATIENCE).until(client::isLive);
        RawSession session = raw(member("revoked", Role.WORKER));

        authority.revoke("revoked");

        assertThat(session.awaitEnd()).isTrue();
        await().atMost(PATIENCE)
                .until(() -> other.credentials().revoked().names().contains("revoked"));
    }

    @Test
    void memberOfThePreviousRelease_discoversAndChecksTheTracker() throws Exception {
        Identity old = member("old", Role.WORKER);
        var locator = new LookupLocator(place.host(), place.port(), GridSockets.toServers(old));
        assertThat(locator.getRegistrar().getServiceID()).isNotNull();
        try (var connection = new TrackerConnection(old.credentials())) {
            for (int i = 0; i < 3; i++) {
                assertThat(connection.ping(place, (int) PATIENCE.toMillis())).isTrue();
            }
            authority.revoke("old");
            await().atMost(PATIENCE).until(() -> !connection.ping(place, (int) PATIENCE.toMillis()));
        }
    }
}
