package org.gridspace.server.access;

import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Set;
import org.gridspace.keys.Joining;
import org.gridspace.keys.KeyFolder;
import org.gridspace.keys.Member;
import org.gridspace.keys.Membership;
import org.gridspace.keys.Pem;
import org.gridspace.keys.Role;
import org.gridspace.keys.Token;
import org.gridspace.tracker.authority.Authority;

/** An authority and members in folders, all with one clock that tests put forward. */
final class KeyedGrid extends Clock {
    private final Path folder;
    private final Authority authority;
    private volatile Duration ahead = Duration.ZERO;

    KeyedGrid(Path folder) throws IOException {
        this.folder = folder;
        this.authority =
                Authority.found(folder("admin"), new Member("lab", "admin", Set.of(Role.ADMIN), "admin"), this);
    }

    Authority authority() {
        return authority;
    }

    Membership admin() {
        return authority.own();
    }

    KeyFolder folder(String name) {
        return new KeyFolder(folder.resolve(name));
    }

    Token token(String name, Role role) throws IOException {
        return authority.issue(new Member("lab", name, Set.of(role), name), Authority.TOKEN);
    }

    /** Joins without a network. */
    Membership member(String name, Role role) throws Exception {
        KeyPair key = Pem.newKey();
        folder(name).write(KeyFolder.KEY, Pem.of(key));
        String answer = authority.join(token(name, role).secret(), key.getPublic());
        return Joining.keep(folder(name), admin().authority(), answer, this);
    }

    void pass(Duration time) {
        ahead = ahead.plus(time);
    }

    @Override
    public Instant instant() {
        return Instant.now().plus(ahead);
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return this;
    }
}
