package org.gridspace.console.process;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Set;
import org.gridspace.keys.KeyFolder;
import org.gridspace.keys.Member;
import org.gridspace.keys.Membership;
import org.gridspace.keys.Role;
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
        authority().equip(new Member("lab", name, roles, name), new KeyFolder(folder.resolve(name)), tracker);
    }
}
