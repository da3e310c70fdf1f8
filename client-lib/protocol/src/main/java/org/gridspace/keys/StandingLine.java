package org.gridspace.keys;

import java.io.IOException;
import java.net.InetSocketAddress;
import org.gridspace.vocabulary.HostPort;

/**
 * A connection to a tracker that stays, to ask by: as long as it answers, the tracker is the same process, and each answer brings a newer list of the revoked.
 * That costs a hundredth of a handshake. Confined to one thread at a time, but for {@link #close}.
 */
public final class StandingLine implements AutoCloseable {
    /** How long a tracker keeps one on which nothing is asked. */
    static final int SILENT_MILLIS = 60_000;

    private final MemberSocket socket = new MemberSocket();
    private final Membership keys;

    /** Not connected. */
    public StandingLine(Membership keys) {
        this.keys = keys;
    }

    /** Connects the first time, and asks; false if there's no answer, as from a tracker of an earlier release. It is of no more use then. */
    public boolean answers(HostPort tracker, int timeoutMillis) {
        try {
            var knock = new Knock(Knock.Purpose.STAY, keys.revoked().number(), "");
            if (socket.isConnected()) {
                keys.refresh();
                keys.renewal().ifDue(tracker);
                socket.setSoTimeout(timeoutMillis);
                keys.hear(socket.ask(knock));
            } else {
                socket.connect(new InetSocketAddress(tracker.host(), tracker.port()), timeoutMillis);
                socket.knock(keys, knock, true, timeoutMillis);
            }
            return true;
        } catch (IOException e) {
            close();
            keys.lasting().dropStranded();
            return false;
        }
    }

    @Override
    public void close() {
        Sockets.drop(socket);
    }
}
