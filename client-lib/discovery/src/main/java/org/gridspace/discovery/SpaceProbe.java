package org.gridspace.discovery;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.SpaceAddress;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.MemberSocket;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.wire.ClientPreface;
import org.gridspace.wire.ServerPreface;
import org.gridspace.wire.WireFormatException;
import org.gridspace.wire.WireReader;
import org.gridspace.wire.WireWriter;

/** Checks whether a space is still running at a known address. Stateless. */
final class SpaceProbe {
    private SpaceProbe() {}

    /**
     * Returns whether a server is listening at the address and is not a different space, as it could be after a restart
     * on the same port. A server that is too busy to identify itself counts as the expected space. Blocks for at most
     * the given timeout.
     */
    static boolean isThere(SpaceAddress space, Duration timeout, Identity identity) {
        long deadline = System.nanoTime() + timeout.toNanos();
        MemberCredentials keys = identity.credentials();
        try (Socket socket = keys == null ? new Socket() : new MemberSocket()) {
            socket.connect(new InetSocketAddress(space.host(), space.port()), remainingMillis(deadline));
            try {
                if (keys != null && socket instanceof MemberSocket member) {
                    member.enter(keys, remainingMillis(deadline));
                }
                return exchangePrefaces(socket, space, deadline).spaceId().equals(space.spaceId());
            } catch (WireFormatException | NotAdmitted e) {
                return false;
            } catch (IOException e) {
                return true; // too busy to reply or to accept another connection
            }
        } catch (IOException e) {
            return false;
        }
    }

    private static int remainingMillis(long deadline) {
        long millis = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
        return (int) Math.max(1, Math.min(millis, Integer.MAX_VALUE));
    }

    private static ServerPreface exchangePrefaces(Socket socket, SpaceAddress space, long deadline) throws IOException {
        var greeting = new WireWriter(ClientPreface.BYTES + ClientPreface.SPACE_BYTES);
        ClientPreface.current().write(greeting);
        ClientPreface.writeSpace(space.spaceId(), greeting);
        socket.getOutputStream().write(greeting.toByteArray());
        byte[] answer = new byte[ServerPreface.BYTES];
        for (int read = 0; read < answer.length; ) {
            socket.setSoTimeout(remainingMillis(deadline));
            int more = socket.getInputStream().read(answer, read, answer.length - read);
            if (more < 0) {
                throw new EOFException();
            }
            read += more;
        }
        return ServerPreface.read(new WireReader(answer, 0, answer.length));
    }
}
