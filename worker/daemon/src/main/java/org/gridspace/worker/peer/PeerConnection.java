package org.gridspace.worker.peer;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.Objects;
import org.gridspace.common.Backoff;
import org.gridspace.keys.GridSockets;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.Sockets;
import org.gridspace.vocabulary.ChunkHash;
import org.jspecify.annotations.Nullable;

/**
 * Downloads chunks from one other worker, whose replies are untrusted. One thread calls {@link #run}, and any thread may
 * call the other methods.
 */
final class PeerConnection {
    private static final Logger LOG = System.getLogger(PeerConnection.class.getName());
    private static final int CONNECT_MILLIS = 3_000;
    private static final Backoff POLL_MILLIS = new Backoff(5, 100);

    private final Holder holder;
    private final boolean isSuspect;
    private final Download download;
    private final ChunkList chunks;
    private final ChunkScheduler scheduler;
    private final BannedPeers banned;
    private final Socket socket;
    private final long startedAtNanos = System.nanoTime();

    private volatile @Nullable PeerState state;
    private volatile boolean isReady;
    private volatile boolean hasEnded;
    private boolean isLender;
    private int announcedChunks;

    /** Signals a reply that no correct worker sends. */
    private static final class WrongDataException extends IOException {
        private static final long serialVersionUID = 1L;

        WrongDataException(String message) {
            super(message);
        }
    }

    /** @param isSuspect whether the peer's claims count only after it has proved to be fast */
    PeerConnection(Holder holder, boolean isSuspect, Identity identity, Download download, BannedPeers banned) {
        this.holder = holder;
        this.isSuspect = isSuspect;
        this.download = download;
        this.chunks = download.chunks();
        this.scheduler = download.scheduler();
        this.banned = banned;
        this.socket = GridSockets.toAnyMember(identity).createSocket();
    }

    /** Connects, and downloads until the connection or the download ends. */
    void run() {
        try {
            PeerState peer = connect();
            state = peer;
            try {
                exchange(peer);
            } finally {
                scheduler.removePeer(peer);
            }
        } catch (WrongDataException e) {
            banned.add(holder, isLender, String.valueOf(e.getMessage()));
        } catch (IOException | InterruptedException e) {
            LOG.log(Level.DEBUG, "Stopped downloading from the worker " + holder.name() + ": " + e);
        } finally {
            close();
            hasEnded = true;
        }
    }

    private PeerState connect() throws IOException {
        socket.connect(holder.address(), CONNECT_MILLIS);
        Member member = Member.behind(socket.getInetAddress());
        if (!Objects.equals(member == null ? null : member.name(), holder.member())) {
            throw new IOException("the address belongs to another member, " + member);
        }
        isLender = member != null && member.isLender();
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(PeerProtocol.SILENCE_MILLIS);
        return scheduler.addPeer(isLender ? holder.party() : holder.name(), isSuspect, System.nanoTime());
    }

    private void exchange(PeerState peer) throws IOException, InterruptedException {
        var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        out.writeInt(PeerProtocol.MAGIC);
        out.writeLong(holder.ticket().getMostSignificantBits());
        out.writeLong(holder.ticket().getLeastSignificantBits());
        poll(peer, in, out);
        isReady = true;
        Deque<Integer> pending = new ArrayDeque<>();
        long pauseMillis = 0;
        while (!banned.contains(holder)) {
            for (int chunk = scheduler.nextFor(peer); chunk >= 0; chunk = scheduler.nextFor(peer)) {
                pending.add(chunk);
                ByteBuffer name = ByteBuffer.allocate(ChunkHash.BYTES);
                chunks.name(chunk).write(name);
                out.write(PeerProtocol.GET);
                out.write(name.array());
            }
            if (pending.isEmpty()) {
                scheduler.setAwaited(peer, false);
                pauseMillis = POLL_MILLIS.after(pauseMillis);
                if (download.awaitEnd(pauseMillis)) {
                    return;
                }
                poll(peer, in, out);
            } else {
                pauseMillis = 0;
                out.flush();
                receive(peer, in, pending.remove());
            }
        }
    }

    private void poll(PeerState peer, DataInputStream in, DataOutputStream out) throws IOException {
        scheduler.setAwaited(peer, true);
        out.write(PeerProtocol.POLL);
        out.flush();
        readReply(peer, in, new byte[0]);
    }

    private void receive(PeerState peer, DataInputStream in, int chunk) throws IOException {
        var bytes = new byte[chunks.length(chunk)];
        boolean isDelivered = readReply(peer, in, bytes) > 0;
        if (isDelivered) {
            if (!ChunkHash.of(bytes).equals(chunks.name(chunk))) {
                throw new WrongDataException("a chunk does not match its hash");
            }
            download.storeFromPeer(chunk, bytes);
        }
        scheduler.onPeerReply(peer, chunk, isDelivered);
    }

    /** Reads the messages of one reply, and returns how many bytes of a chunk they contained. */
    private int readReply(PeerState peer, DataInputStream in, byte[] chunk) throws IOException {
        int received = 0;
        for (int opcode = in.readUnsignedByte(); opcode != PeerProtocol.END; opcode = in.readUnsignedByte()) {
            if (opcode == PeerProtocol.HAVE) {
                readClaims(peer, in);
            } else if (opcode == PeerProtocol.PART) {
                int end = received + readInt(in, 1, chunk.length - received, "the length of a part");
                while (received < end) {
                    int count = in.read(chunk, received, end - received);
                    if (count < 0) {
                        throw new EOFException("the connection was closed within a chunk");
                    }
                    received += count;
                    scheduler.onData(peer, count, System.nanoTime());
                }
            } else {
                throw new WrongDataException("a reply has the unknown opcode " + opcode);
            }
        }
        return received;
    }

    private void readClaims(PeerState peer, DataInputStream in) throws IOException {
        int count = readInt(in, 1, chunks.size() - announcedChunks, "the count of announced chunks");
        announcedChunks += count;
        var claims = new BitSet();
        for (int i = 0; i < count; i++) {
            claims.set(readInt(in, 0, chunks.size() - 1, "the number of a chunk"));
        }
        scheduler.onClaims(peer, claims);
    }

    private static int readInt(DataInputStream in, int min, int max, String what) throws IOException {
        int value = in.readInt();
        if (value < min || value > max) {
            throw new WrongDataException(what + " is out of range: " + value);
        }
        return value;
    }

    Holder holder() {
        return holder;
    }

    long ageNanos(long nowNanos) {
        return nowNanos - startedAtNanos;
    }

    /** Returns whether the TCP connection was established. */
    boolean isReachable() {
        return socket.isConnected();
    }

    /** Returns whether the peer has said which chunks it has. */
    boolean isReady() {
        return isReady;
    }

    /** Returns the scheduler's record of the peer, or null until the peer is authenticated. */
    @Nullable
    PeerState state() {
        return state;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    void close() {
        Sockets.closeQuietly(socket);
    }
}
