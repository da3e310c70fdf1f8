package org.gridspace.server.replication.peers;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * What one host tells another, and what that one answers. Immutable.
 *
 * @param from who speaks, and where it is found now
 * @param others hosts that the speaker has met, where they were then
 * @param spaces what the speaker has of the spaces that this is about
 * @param facts what else there is to say
 */
public record Greeting(HostPeer from, List<HostPeer> others, Map<UUID, Holding> spaces, Facts facts) {
    static final HostFormat<Greeting> FORMAT = new HostFormat<>(Greeting::write, Greeting::read);
    private static final int MOST_HOSTS = 1_000;
    private static final int MOST_SPACES = 10_000;

    public Greeting {
        others = others.stream().limit(MOST_HOSTS).toList();
        spaces = Map.copyOf(spaces);
    }

    /** The same, and what was said about other spaces. */
    public Greeting with(Map<UUID, Holding> more) {
        var all = new HashMap<>(more);
        all.putAll(spaces);
        return new Greeting(from, others, all, facts);
    }

    private void write(DataOutputStream out) throws IOException {
        from.write(out);
        HostFormat.writeAll(out, others, HostPeer::write);
        HostFormat.writeAll(out, List.copyOf(spaces.entrySet()), (space, to) -> {
            HostFormat.write(to, space.getKey());
            space.getValue().write(to);
        });
        facts.write(out);
    }

    private static Greeting read(DataInputStream in) throws IOException {
        HostPeer from = HostPeer.read(in);
        List<HostPeer> others = HostFormat.readAll(in, MOST_HOSTS, HostPeer::read);
        Map<UUID, Holding> spaces = new HashMap<>();
        HostFormat.readAll(in, MOST_SPACES, more -> spaces.put(HostFormat.id(more), Holding.read(more)));
        return new Greeting(from, others, spaces, Facts.read(in));
    }
}
