package org.gridspace.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.Set;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.Role;
import org.gridspace.testkit.PreviousRelease;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests certificates in a grid that the previous release has created and whose members run both releases. */
class PreviousCertificatesIT {
    @TempDir
    private Path folder;

    private URLClassLoader release;
    private Object previousAdmin;
    private CertificateAuthority authority;

    @BeforeEach
    @Timeout(1_800) // may have to build the previous release first
    void createGridWithPreviousRelease() throws Exception {
        release = PreviousRelease.classes();
        Path keys = folder.resolve("admin");
        Class<?> directory = release.loadClass("org.gridspace.keys.CredentialsDirectory");
        Class<?> member = release.loadClass("org.gridspace.keys.Member");
        Object first =
                member.getMethod("parse", String.class).invoke(null, "gridspace://lab/admin?role=admin&owner=admin");
        Object created = release.loadClass("org.gridspace.tracker.authority.CertificateAuthority")
                .getMethod("create", directory, member, Clock.class)
                .invoke(null, directory.getConstructor(Path.class).newInstance(keys), first, Clock.systemUTC());
        previousAdmin = created.getClass().getMethod("own").invoke(created);
        authority = CertificateAuthority.of(MemberCredentials.in(new CredentialsDirectory(keys), Clock.systemUTC()))
                .orElseThrow();
    }

    @AfterEach
    void close() throws IOException {
        release.close();
    }

    private MemberCredentials issue(Role role) throws IOException {
        var keys = new CredentialsDirectory(folder.resolve("new-" + role));
        authority.exportCredentials(
                new Member("lab", "new-" + role, Set.of(role), "ada"), keys, new HostPort("127.0.0.1", 4160));
        return MemberCredentials.in(keys, Clock.systemUTC());
    }

    private String admittedByPreviousRelease(X509Certificate certificate) throws ReflectiveOperationException {
        return previousAdmin
                .getClass()
                .getMethod("admit", X509Certificate.class)
                .invoke(previousAdmin, certificate)
                .toString();
    }

    @Test
    void members_ofBothReleases_admitEachOther() throws Exception {
        for (Role role : Set.of(Role.ADMIN, Role.HOST, Role.WORKER, Role.USER, Role.LENDER)) {
            MemberCredentials added = issue(role);

            assertThat(admittedByPreviousRelease(added.certificate())).contains("new-" + role);
            assertThat(added.admit(authority.own().certificate()).name()).isEqualTo("admin");
        }
    }

    @Test
    void certificate_withAHostName_isAdmittedByThePreviousRelease() throws Exception {
        authority.renewOwnCertificate("10.0.0.1");

        assertThat(admittedByPreviousRelease(authority.own().certificate())).contains("admin");
    }

    @Test
    void lender_atThePreviousRelease_isAdmittedWithNoOtherRole() throws Exception {
        X509Certificate lender = issue(Role.LENDER).certificate();

        assertThat(admittedByPreviousRelease(lender)).isEqualTo("new-lender (lender)");
    }
}
