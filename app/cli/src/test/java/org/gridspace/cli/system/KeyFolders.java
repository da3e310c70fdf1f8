package org.gridspace.cli.system;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Set;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.Role;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.HostPort;

/**
 * The credentials of a grid's members, in one subdirectory per member. They are created in the test's own process,
 * since that only involves writing files.
 */
public record KeyFolders(Path folder) {
    /** Creates the certificate authority and the first member, {@code admin}. */
    public void found() throws IOException {
        CertificateAuthority.create(
                new CredentialsDirectory(folder.resolve("admin")),
                new Member("lab", "admin", Set.of(Role.ADMIN), "admin"),
                Clock.systemUTC());
    }

    public CertificateAuthority authority() throws IOException {
        return CertificateAuthority.of(
                        MemberCredentials.in(new CredentialsDirectory(folder.resolve("admin")), Clock.systemUTC()))
                .orElseThrow();
    }

    /** Issues credentials for a member that is its own owner. */
    public void join(String name, Set<Role> roles, HostPort tracker) throws Exception {
        authority()
                .exportCredentials(
                        new Member("lab", name, roles, name), new CredentialsDirectory(folder.resolve(name)), tracker);
    }
}
