package org.gridspace.worker.peer;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ProtocolException;
import java.net.Socket;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.gridspace.keys.Member;
import org.gridspace.keys.Sockets;
import org.gridspace.vocabulary.ChunkHash;
import org.jspecify.annotations.Nullable;

/**
 * Answers the requests of one other worker. One thread calls {@link #run}, and any thread may call the other methods.
 * The thread is never interrupted, because that would close the files of the storage.
 */
final class UploadConnection {
    private static final Logger LOG = System.getLogger(UploadConnection.class.getName());
    private static final int TICKET_TIMEOUT_MILLIS = 5_000;
    private static final int PART_BYTES = 32 << 10;
    private static final int HEADER_BYTES = 1 << 10;

    private final PeerServer server;
    private final Socket socket;
    private final @Nullable Member member;
    private final String party;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable UUID ticket;
    private int announcedChunks;

    UploadConnection(PeerServer server, Socket socket) {
        this.server = server;
        this.socket = socket;
        this.member = Member.behind(socket.getInetAddress());
        this.party = member == null ? socket.getInetAddress().getHostAddress() : member.name();
    }

    /** Returns the name of the other worker's member or, without credentials, its IP address. */
    String party() {
        return party;
    }

    boolean hasTicket(UUID other) {
        return other.equals(ticket);
    }

    /** Serves the connection until it ends. */
    void run() {
        try {
            serve();
        } catch (IOException | InterruptedException e) {
            LOG.log(Level.DEBUG, "Stopped uploading to " + party + ": " + e);
        } finally {
            server.remove(this);
            close();
        }
    }

    private void serve() throws IOException, InterruptedException {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TICKET_TIMEOUT_MILLIS);
        var in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), HEADER_BYTES));
        if (in.readInt() != PeerProtocol.MAGIC) {
            throw new ProtocolException("the client does not use the protocol between workers");
        }
        var presented = new UUID(in.readLong(), in.readLong());
        ticket = presented;
        requireAccess(presented);
        socket.setSoTimeout(PeerProtocol.SILENCE_MILLIS);
        var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), PART_BYTES + HEADER_BYTES));
        for (int opcode = in.read(); opcode >= 0; opcode = in.read()) {
            if (opcode == PeerProtocol.GET) {
                var name = new ChunkHash(in.readLong(), in.readLong(), in.readLong(), in.readLong());
                send(requireAccess(presented), name, out);
            } else if (opcode == PeerProtocol.POLL) {
                announce(requireAccess(presented), out);
            } else {
                throw new ProtocolException("unknown request opcode " + opcode);
            }
            out.write(PeerProtocol.END);
            out.flush();
        }
    }

    private ChunkList requireAccess(UUID presented) throws IOException {
        ChunkList chunks = server.chunksFor(presented);
        if (chunks == null) {
            throw new IOException("the ticket is not valid");
        } else if (member != null && server.isRevoked(member)) {
            throw new IOException("the member is revoked");
        }
        return chunks;
    }

    /** Announces new chunks between the parts, because a whole chunk may take seconds on a slow link. */
    private void send(ChunkList chunks, ChunkHash name, DataOutputStream out) throws IOException, InterruptedException {
        byte[] chunk = read(chunks, name);
        for (int at = 0; chunk != null && at < chunk.length; at += PART_BYTES) {
            int length = Math.min(PART_BYTES, chunk.length - at);
            out.flush();
            if (closed.await(server.reserve(length), TimeUnit.NANOSECONDS)) {
                throw new IOException("the connection was closed");
            }
            announce(chunks, out);
            out.write(PeerProtocol.PART);
            out.writeInt(length);
            out.write(chunk, at, length);
            server.countUpload(length);
        }
    }

    private static byte @Nullable [] read(ChunkList chunks, ChunkHash name) {
        try {
            return chunks.read(name);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot read a chunk for another worker, which will get it elsewhere: " + e);
            return null;
        }
    }

    private void announce(ChunkList chunks, DataOutputStream out) throws IOException {
        List<Integer> numbers = chunks.storedAfter(announcedChunks);
        if (!numbers.isEmpty()) {
            announcedChunks += numbers.size();
            out.write(PeerProtocol.HAVE);
            out.writeInt(numbers.size());
            for (int number : numbers) {
                out.writeInt(number);
            }
        }
    }

    void close() {
        closed.countDown();
        Sockets.closeQuietly(socket);
    }
}
