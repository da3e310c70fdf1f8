package org.gridspace.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import net.jini.core.discovery.LookupLocator;
import org.gridspace.keys.Attestation;
import org.gridspace.keys.AuthResponse;
import org.gridspace.keys.CertificateService;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Identity;
import org.gridspace.keys.JoinProtocol;
import org.gridspace.keys.JoinToken;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.MemberServerSocket;
import org.gridspace.keys.MemberSocket;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.keys.Pem;
import org.gridspace.keys.RevocationList;
import org.gridspace.keys.Role;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which clients a tracker's port admits, and how members obtain their certificates. */
class DoorTest {
    private static final Duration HALF_A_YEAR = Duration.ofDays(183);
    private static final int CONTENT = 42;

    @TempDir
    private Path folder;

    private final List<AutoCloseable> open = new ArrayList<>();
    private KeyedGrid grid;
    private HostPort tracker;

    @BeforeEach
    void start() throws IOException {
        grid = new KeyedGrid(folder.resolve("lab"));
        tracker = door(grid.admin(), grid.authority());
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    /** Starts a server that sends one byte to each client that it admits. */
    private HostPort door(MemberCredentials keys, CertificateService desk) throws IOException {
        var door = new MemberServerSocket(Identity.of(keys), desk);
        open.add(door);
        door.bind(new InetSocketAddress("127.0.0.1", 0), 1024);
        new Thread(() -> {
                    while (!door.isClosed()) {
                        try (Socket inside = door.accept()) {
                            inside.getOutputStream().write(CONTENT);
                        } catch (IOException e) {
                            continue; // the server was closed, or the client disconnected
                        }
                    }
                })
                .start();
        return new HostPort("127.0.0.1", door.getLocalPort());
    }

    private static int enter(MemberCredentials keys, HostPort place) throws IOException {
        try (var socket = new MemberSocket()) {
            socket.connect(new InetSocketAddress(place.host(), place.port()));
            socket.enter(keys, 60_000);
            return socket.getInputStream().read();
        }
    }

    private MemberCredentials join(String machine, JoinToken token) throws IOException {
        return JoinProtocol.join(tracker, token, grid.folder(machine), grid);
    }

    private void assertRefused(MemberCredentials keys, String words) {
        assertThatThrownBy(() -> enter(keys, tracker))
                .isInstanceOf(NotAdmitted.class)
                .hasMessageContaining(words);
    }

    @Test
    void attestation_ofOtherWordsAnotherGridOrARevokedMember_namesNobody() throws Exception {
        byte[] adas = Attestation.sign(grid.member("ada", Role.USER), "job 1");
        byte[] foreign = Attestation.sign(new KeyedGrid(folder.resolve("elsewhere")).admin(), "job 1");
        assertThat(Attestation.signer(grid.admin(), "job 1", adas).owner()).isEqualTo("ada");
        assertThat(Attestation.signer(grid.admin(), "job 2", adas)).isNull();
        assertThat(Attestation.signer(grid.admin(), "job 1", foreign)).isNull();
        assertThat(Attestation.signer(grid.admin(), "job 1", Arrays.copyOf(adas, 100)))
                .isNull();
        grid.authority().revoke("ada");
        assertThat(Attestation.signer(grid.admin(), "job 1", adas)).isNull();
    }

    @Test
    void join_withAToken_letsOneMachineIn() throws Exception {
        JoinToken token = JoinToken.parse(" " + grid.token("attic", Role.WORKER).text() + "\r\n");
        MemberCredentials attic = join("attic", token);
        assertThat(attic.member()).hasToString("attic (worker)");
        assertThat(enter(attic, tracker)).isEqualTo(CONTENT);
        assertThatThrownBy(() -> join("thief", token)).hasMessageContaining("this token has already been used");
        assertThat(grid.folder("thief").hasCredentials()).isFalse();
        assertThatThrownBy(() -> grid.token("attic", Role.HOST)).hasMessageContaining("is already a member");
    }

    @Test
    void join_whoseAnswerWasLost_isDoneAgain() throws Exception {
        JoinToken token = grid.token("attic", Role.WORKER);
        join("attic", token);
        Files.delete(grid.folder("attic").path().resolve(CredentialsDirectory.CERTIFICATE));
        assertThat(enter(join("attic", token), tracker)).isEqualTo(CONTENT);
    }

    @Test
    void join_thatFails_saysWhy() throws Exception {
        JoinToken earlier = grid.token("attic", Role.WORKER);
        JoinToken token = grid.token("attic", Role.WORKER);
        JoinToken foreign = new KeyedGrid(folder.resolve("other")).token("attic", Role.WORKER);
        assertThatThrownBy(() -> join("attic", earlier)).hasMessageContaining("this token is unknown");
        assertThatThrownBy(() -> join("attic", foreign)).hasMessageContaining("belongs to a different grid");
        assertThatThrownBy(() -> JoinProtocol.join(
                        tracker, token, grid.folder("attic"), Clock.offset(grid, Duration.ofHours(-2))))
                .hasMessageContaining("clock");
        grid.pass(Duration.ofHours(2));
        assertThatThrownBy(() -> join("attic", token))
                .hasMessageContainingAll("this token expired", "gridspace keys issue attic --role worker");
    }

    @Test
    void join_atAMemberThatPosesAsTheTracker_keepsTheSecret() throws Exception {
        HostPort poser = door(grid.member("box", Role.HOST), grid.authority());
        JoinToken token = grid.token("attic", Role.WORKER);
        assertThatThrownBy(() -> JoinProtocol.join(poser, token, grid.folder("attic"), grid))
                .hasMessageContaining("does not have the grid's certificate authority");
    }

    @Test
    void join_ofOneOwnersMachines_givesThemOneSecret() throws Exception {
        join("laptop", grid.token("ada", Role.USER));
        join(
                "attic",
                grid.authority().issue(new Member("lab", "attic", Set.of(Role.WORKER), "ada"), Duration.ofHours(1)));
        Path ofAda = grid.folder("laptop").path().resolve(CredentialsDirectory.OWNER);
        assertThat(grid.folder("attic").path().resolve(CredentialsDirectory.OWNER))
                .hasSameBinaryContentAs(ofAda);
        assertThat(Files.mismatch(grid.folder("admin").path().resolve(CredentialsDirectory.OWNER), ofAda))
                .isNotNegative();
    }

    @Test
    void enter_revokedAfterAnEarlierVisit_isRefusedThoughItResumes() throws Exception {
        MemberCredentials ada = grid.member("ada", Role.USER);
        assertThat(enter(ada, tracker)).isEqualTo(CONTENT);
        grid.authority().revoke("ada");
        assertRefused(ada, "ada is revoked");
        assertThatThrownBy(() -> grid.token("ada", Role.USER)).hasMessageContaining("revoked");
    }

    @Test
    void enter_afterHalfAYear_isRenewedUnlessRevoked() throws Exception {
        MemberCredentials ada = grid.member("ada", Role.USER);
        MemberCredentials eve = grid.member("eve", Role.USER);
        grid.authority().revoke("eve");
        grid.pass(HALF_A_YEAR);
        assertRefused(ada, "has expired");
        ada.renewal().renewIfDue(tracker);
        eve.renewal().renewIfDue(tracker);
        assertThat(enter(ada, tracker)).isEqualTo(CONTENT);
        assertThat(enter(MemberCredentials.in(ada.folder(), grid), tracker)).isEqualTo(CONTENT);
        assertThat(eve.certificate().getNotAfter().toInstant()).isBefore(grid.instant());
        assertRefused(eve, "eve is revoked");
    }

    @Test
    void enter_anywhere_bringsTheListOfTheRevoked() throws Exception {
        MemberCredentials box = grid.member("box", Role.HOST);
        MemberCredentials eve = grid.member("eve", Role.USER);
        HostPort host = door(box, null);
        grid.authority().revoke("eve");
        enter(box, tracker);
        assertThatThrownBy(() -> enter(eve, host)).hasMessageContaining("eve is revoked");
        assertThat(MemberCredentials.in(box.folder(), grid).revoked().names()).containsExactly("eve");
    }

    @Test
    void hear_aListThatAnotherHasSigned_changesNothing() throws Exception {
        MemberCredentials box = grid.member("box", Role.HOST);
        RevocationList forged =
                RevocationList.EMPTY.with("admin", "admin", Pem.newKey().getPrivate(), grid.instant());
        box.updateRevocationList(new AuthResponse(AuthResponse.Kind.WELCOME, "", forged.text()));
        assertThat(box.revoked()).isEqualTo(RevocationList.EMPTY);
    }

    @Test
    void enter_ofAnotherGrid_isRefusedByBothSides() throws Exception {
        var other = new KeyedGrid(folder.resolve("other"));
        assertRefused(other.admin(), "belongs to a different grid");
        assertThatThrownBy(() -> grid.admin().admit(other.admin().certificate()))
                .hasMessageContaining("belongs to a different grid");
        assertThatThrownBy(() -> grid.admin().admit(grid.admin().authority())).isInstanceOf(NotAdmitted.class);
    }

    @Test
    void enter_atAWorkerThatPosesAsAHost_isRefused() throws Exception {
        HostPort poser = door(grid.member("attic", Role.WORKER), null);
        assertThatThrownBy(() -> enter(grid.admin(), poser)).hasMessageContaining("cannot act as a tracker or a host");
    }

    @Test
    void jiniProgram_withoutOurSockets_isToldWhatToWrite() {
        assertThatThrownBy(() -> new LookupLocator(tracker.host(), tracker.port()).getRegistrar())
                .hasMessageContaining("new LookupLocator(host, port, new org.gridspace.keys.GridSockets())");
    }

    @Test
    void enter_behindManyWhoSayNothing_getsIn() throws Exception {
        for (int i = 0; i < 400; i++) {
            open.add(new Socket(tracker.host(), tracker.port()));
        }
        assertThat(enter(grid.member("ada", Role.USER), tracker)).isEqualTo(CONTENT);
    }

    @Test
    void keys_thatOthersMayReadOrThatAreDamaged_areRefusedByName() throws Exception {
        CredentialsDirectory its = grid.member("ada", Role.USER).folder();
        its.write(CredentialsDirectory.KEY, "");
        assertThatThrownBy(() -> MemberCredentials.in(its, grid)).hasMessageContaining(CredentialsDirectory.KEY);
        Files.setPosixFilePermissions(its.path(), PosixFilePermissions.fromString("rwxr-xr-x"));
        assertThatThrownBy(() -> MemberCredentials.in(its, grid)).hasMessageContaining("chmod 700");
    }
}
