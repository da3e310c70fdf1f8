package org.gridspace.tracker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.TopicClient;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.RevocationList;
import org.gridspace.keys.Role;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that revocations survive when the certificate authority is restored from a copy that lacks them. */
class RestoredAuthorityTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final HostPort NOWHERE = new HostPort("127.0.0.1", 1);

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    @TempDir
    private Path folder;

    private CertificateAuthority authority;
    private Identity witness;

    /** Revokes {@code former}, tells {@code witness}, and then lets the authority forget that member. */
    @BeforeEach
    void revokeAndRestore() throws Exception {
        Path keys = folder.resolve("admin");
        authority = CertificateAuthority.create(
                new CredentialsDirectory(keys),
                new Member("lab", "admin", Set.of(Role.ADMIN), "admin"),
                Clock.systemUTC());
        witness = member("witness", Role.LENDER);
        member("former", Role.USER);
        authority.revoke("former");
        witness.credentials().updateRevocationList(authority.own().revoked().text());

        Files.delete(keys.resolve(CredentialsDirectory.REVOKED));
        Files.delete(keys.resolve(CredentialsDirectory.CA_DIRECTORY + "/members/former"));
        authority = CertificateAuthority.of(load("admin")).orElseThrow();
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
                new Member("lab", name, Set.of(role), name), new CredentialsDirectory(directory), NOWHERE);
        return Identity.load(directory);
    }

    /** Reads credentials anew, as after a restart. */
    private MemberCredentials load(String name) throws IOException {
        return MemberCredentials.in(new CredentialsDirectory(folder.resolve(name)), Clock.systemUTC());
    }

    private TrackerServer startTracker() throws IOException {
        Identity identity = Identity.load(folder.resolve("admin"));
        TrackerServer tracker = KindTopic.tracker(
                new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, List.of(Members.ownGroup()), false, identity),
                CertificateAuthority.of(identity.credentials()).orElseThrow(),
                new TrackerPortLimits(50, 30, 20, 600_000, 4 << 20),
                Map.of());
        open.push(tracker);
        return tracker;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void session_ofAMemberThatKnowsMore_restoresTheRevocation(boolean revokesAnotherFirst) throws Exception {
        Set<String> all = revokesAnotherFirst ? Set.of("former", "other") : Set.of("former");
        if (revokesAnotherFirst) {
            member("other", Role.USER);
            authority.revoke("other");
        }
        TrackerServer tracker = startTracker();
        var former = new RawSession(tracker.address(), Identity.load(folder.resolve("former")));
        open.push(former);

        open.push(new TopicClient(
                GridNetwork.loopback(witness, tracker.address()), KindTopic.NAME, KindTopic.of(MemberInfo.TRACKER)));

        assertThat(former.awaitEnd()).isTrue();
        await().atMost(PATIENCE).untilAsserted(() -> {
            RevocationList stored = load("admin").revoked();
            assertThat(stored.names()).isEqualTo(all);
            assertThat(stored.owners()).containsEntry("former", "former");
            assertThat(stored.isUnified()).isTrue();
            assertThat(load("witness").revoked()).isEqualTo(stored);
        });
        assertThatThrownBy(() -> member("former", Role.USER)).hasMessageContaining("revoked permanently");
    }

    @Test
    void updateRevocationList_manyNewerListsThatLackAName_keepsTheName() throws Exception {
        for (int i = 0; i < 40; i++) {
            authority.revoke("other" + i, true);
            witness.credentials().updateRevocationList(authority.own().revoked().text());
        }

        assertThat(load("witness").revoked().names()).hasSize(41).contains("former");
    }

    @Test
    void updateRevocationList_namesThatTheAuthorityHasNotSigned_areIgnored() throws Exception {
        String signed = witness.credentials().revoked().text();

        authority.own().updateRevocationList(signed + signed.replace("former", "witness"));
        authority.own().updateRevocationList(signed + "1\nwitness\n");

        assertThat(authority.own().revoked().names()).isEmpty();
    }

    @Test
    void revoke_memberWithoutARecord_needsConsent() throws Exception {
        assertThat(authority.revoke("former")).isFalse();
        assertThat(authority.revoke("former", true)).isTrue();

        assertThat(load("admin").revoked().names()).containsExactly("former");
    }
}
