package org.gridspace.local.launch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.gridspace.disk.TreeDeleter;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.Role;
import org.gridspace.tracker.authority.CertificateAuthority;

/**
 * The temporary credentials with which the workers of one launch exchange large data directly. All workers have the same key, and the key of
 * the authority is discarded, so nobody else can become a member. The files exist only while they are read. Stateless.
 */
final class PeerCredentials {
    private static final List<String> FILES =
            List.of(CredentialsDirectory.KEY, CredentialsDirectory.AUTHORITY, CredentialsDirectory.CERTIFICATE);
    private static final String NAME = "launched";

    private PeerCredentials() {}

    /** Returns the content of the files of new credentials. */
    static List<String> generate() throws IOException {
        var folder = new CredentialsDirectory(Files.createTempDirectory("gridspace-keys-"));
        try {
            CertificateAuthority.create(folder, new Member(NAME, NAME, Set.of(Role.WORKER), NAME), Clock.systemUTC());
            List<String> texts = new ArrayList<>();
            for (String file : FILES) {
                texts.add(folder.read(file, text -> text));
            }
            return texts;
        } finally {
            TreeDeleter.delete(folder.path());
        }
    }

    /** Returns the identity that the result of {@link #generate} stands for. */
    static Identity load(List<String> texts) throws IOException {
        Path path = Files.createTempDirectory("gridspace-keys-");
        try {
            var folder = new CredentialsDirectory(path);
            for (int i = 0; i < FILES.size(); i++) {
                folder.write(FILES.get(i), texts.get(i));
            }
            return Identity.of(MemberCredentials.in(folder, Clock.systemUTC()));
        } finally {
            TreeDeleter.delete(path);
        }
    }
}
