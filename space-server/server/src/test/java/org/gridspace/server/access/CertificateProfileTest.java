package org.gridspace.server.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.gridspace.common.DaemonThreads;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.MemberServerSocket;
import org.gridspace.keys.Pem;
import org.gridspace.keys.Role;
import org.gridspace.keys.Sockets;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that certificates follow RFC 5280, and which host names the certificate authority puts into them. */
class CertificateProfileTest {
    private static final String SUBJECT_KEY_ID = "2.5.29.14";
    private static final String AUTHORITY_KEY_ID = "2.5.29.35";
    private static final String KEY_USAGE = "2.5.29.15";
    private static final int KEY_ID_BYTES = 20;

    @TempDir
    private Path folder;

    private KeyedGrid grid;

    @BeforeEach
    void createGrid() throws IOException {
        grid = new KeyedGrid(folder);
    }

    private static String der(X509Certificate certificate) throws Exception {
        return new String(certificate.getTBSCertificate(), ISO_8859_1);
    }

    private static String utcTime(Date date) {
        return "\u0017\r" + format("uuMMddHHmmss'Z'", date);
    }

    private static String generalizedTime(Date date) {
        return "\u0018\u000f" + format("uuuuMMddHHmmss'Z'", date);
    }

    private static String format(String pattern, Date date) {
        return DateTimeFormatter.ofPattern(pattern).format(date.toInstant().atZone(ZoneOffset.UTC));
    }

    private static byte[] keyId(X509Certificate certificate, String extension) {
        byte[] value = certificate.getExtensionValue(extension);
        return Arrays.copyOfRange(value, value.length - KEY_ID_BYTES, value.length);
    }

    @Test
    void validity_acrossTheYear2050_changesFromUtcTimeToGeneralizedTime() throws Exception {
        grid.pass(Duration.between(grid.instant(), Instant.parse("2049-12-20T00:00:00Z")));
        X509Certificate member = grid.member("ada", Role.USER).certificate();
        X509Certificate authority = grid.admin().authority();

        assertThat(der(member)).contains(utcTime(member.getNotBefore()) + generalizedTime(member.getNotAfter()));
        assertThat(der(authority))
                .contains(utcTime(authority.getNotBefore()) + generalizedTime(authority.getNotAfter()));
    }

    @Test
    void extensions_ofMemberAndAuthority_identifyTheKeysAndTheirUsage() throws Exception {
        X509Certificate member = grid.member("ada", Role.USER).certificate();
        X509Certificate authority = grid.admin().authority();

        assertThat(keyId(member, AUTHORITY_KEY_ID))
                .isEqualTo(keyId(authority, SUBJECT_KEY_ID))
                .isNotEqualTo(keyId(member, SUBJECT_KEY_ID));
        assertThat(member.getExtensionValue(KEY_USAGE)).containsExactly(4, 4, 3, 2, 7, 0x80);
        assertThat(authority.getExtensionValue(KEY_USAGE)).containsExactly(4, 4, 3, 2, 2, 0x84);
        assertThat(member.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");
        assertThat(member.getBasicConstraints()).isEqualTo(-1);
        assertThat(authority.getBasicConstraints()).isZero();
    }

    /** Connects as a browser that has imported the authority: with PKIX validation and a check of the host name. */
    private void connectLikeABrowser(MemberCredentials server) throws Exception {
        KeyStore imported = KeyStore.getInstance(KeyStore.getDefaultType());
        imported.load(null, null);
        imported.setCertificateEntry("grid", server.authority());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(imported);
        SSLContext browser = SSLContext.getInstance("TLS");
        browser.init(null, trust.getTrustManagers(), null);
        try (var listening = server.context()
                        .getServerSocketFactory()
                        .createServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var socket =
                        (SSLSocket) browser.getSocketFactory().createSocket("127.0.0.1", listening.getLocalPort());
                var accepted = listening.accept()) {
            CompletableFuture<?> serverHandshake = CompletableFuture.runAsync(((SSLSocket) accepted)::getSession);
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            try {
                socket.startHandshake();
            } finally {
                // SSLSocket.close can block forever if another thread is reading the handshake at the same time.
                serverHandshake.join();
            }
        }
    }

    @Test
    void hostName_requestedFromThatAddress_isAcceptedByAClientThatTrustsTheAuthority() throws Exception {
        MemberCredentials ada = grid.member("ada", Role.USER);
        assertThatThrownBy(() -> connectLikeABrowser(ada)).isInstanceOf(SSLHandshakeException.class);

        try (var tracker = new MemberServerSocket(Identity.of(grid.admin()), grid.authority())) {
            tracker.bind(new InetSocketAddress("127.0.0.1", 0), 16);
            DaemonThreads.start("tracker", () -> Sockets.acceptAll(tracker, Sockets::closeQuietly));
            ada.folder().tracker(new HostPort("127.0.0.1", tracker.getLocalPort()));
            ada.renewal().requestHostName("127.0.0.1");
        }

        connectLikeABrowser(ada);
        assertThat(grid.admin().admit(ada.certificate()).name()).isEqualTo("ada");
    }

    private X509Certificate renew(MemberCredentials keys, X509Certificate previous, String name, String from)
            throws Exception {
        return Pem.certificate(grid.authority().renew(keys.member(), previous, name, InetAddress.getByName(from)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.9", "localhost", "*.example.test", "two words", ""})
    void hostName_thatDoesNotLeadToTheMember_isOmitted(String name) throws Exception {
        MemberCredentials ada = grid.member("ada", Role.USER);

        assertThat(renew(ada, ada.certificate(), name, "10.0.0.2").getSubjectAlternativeNames())
                .containsExactly(List.of(6, ada.member().uri()));
    }

    @Test
    void hostName_ofALender_isOmitted() throws Exception {
        MemberCredentials lent = grid.member("lent", Role.LENDER);

        assertThat(renew(lent, lent.certificate(), "10.0.0.2", "10.0.0.2").getSubjectAlternativeNames())
                .hasSize(1);
    }

    @Test
    void hostName_atRenewal_isKeptOnlyWhileTheMemberHasThatAddress() throws Exception {
        MemberCredentials ada = grid.member("ada", Role.USER);
        X509Certificate named = renew(ada, ada.certificate(), "10.0.0.2", "10.0.0.2");

        assertThat(renew(ada, named, "", "10.0.0.2").getSubjectAlternativeNames())
                .contains(List.of(7, "10.0.0.2"));
        assertThat(renew(ada, named, "", "10.0.0.3").getSubjectAlternativeNames())
                .hasSize(1);
    }

    @Test
    void hostName_ofTheFirstMachine_survivesRenewal() throws Exception {
        grid.authority().renewOwnCertificate("Console.Example.Test");
        X509Certificate before = grid.admin().certificate();
        grid.pass(Duration.ofDays(15));
        grid.authority().renewOwnCertificateIfDue();

        assertThat(grid.admin().certificate()).isNotEqualTo(before);
        assertThat(CertificateAuthority.hasHostName(grid.admin().certificate(), "console.example.test"))
                .isTrue();
    }
}
