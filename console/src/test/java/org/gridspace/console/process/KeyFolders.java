package org.gridspace.console.process;

import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Clock;
import java.util.Set;
import org.gridspace.keys.Joining;
import org.gridspace.keys.KeyFolder;
import org.gridspace.keys.Member;
import org.gridspace.keys.Membership;
import org.gridspace.keys.Pem;
import org.gridspace.keys.Role;
import org.gridspace.keys.Token;
import org.gridspace.tracker.authority.Authority;
import org.gridspace.vocabulary.HostPort;

/** The keys of a grid's members, side by side in one folder. They are made in this process: that only writes files. */
record KeyFolders(Path folder) {
    /** The first member is {@code admin}. */
    void found() throws IOException {
        Authority.found(
                new KeyFolder(folder.resolve("admin")),
                new Member("lab", "admin", Set.of(Role.ADMIN), "admin"),
                Clock.systemUTC());
    }

    Authority authority() throws IOException {
        return Authority.of(Membership.in(new KeyFolder(folder.resolve("admin")), Clock.systemUTC()))
                .orElseThrow();
    }

    /** Its own owner. */
    void join(String name, Set<Role> roles, HostPort tracker) throws Exception {
        Authority authority = authority();
        KeyPair key = Pem.newKey();
        var its = new KeyFolder(folder.resolve(name));
        its.write(KeyFolder.KEY, Pem.of(key));
        its.tracker(tracker);
        Token token = authority.issue(new Member("lab", name, roles, name), Authority.TOKEN);
        Joining.keep(
                its, authority.own().authority(), authority.join(token.secret(), key.getPublic()), Clock.systemUTC());
    }
}
