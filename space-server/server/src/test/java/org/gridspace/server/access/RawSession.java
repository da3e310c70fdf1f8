package org.gridspace.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.LongFunction;
import net.jini.core.entry.Entry;
import org.gridspace.client.SpaceAddress;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.MemberSocket;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.ClientPreface;
import org.gridspace.wire.FrameBuffer;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Reply;
import org.gridspace.wire.ReplyCodec;
import org.gridspace.wire.Request;
import org.gridspace.wire.RequestCodec;
import org.gridspace.wire.ServerPreface;
import org.gridspace.wire.WireLimits;
import org.gridspace.wire.WireReader;
import org.gridspace.wire.WireWriter;

/** A member's connection to a secured space that sends exactly the requests that a test specifies, one at a time. */
final class RawSession implements AutoCloseable {
    static final long LONG = 600_000;

    private static final EntryCodec CODEC = new EntryCodec();

    private final MemberSocket socket = new MemberSocket();
    private final FrameBuffer frames = new FrameBuffer();
    private final Deque<Reply> replies = new ArrayDeque<>();
    private final List<Reply.Event> events = new ArrayList<>();
    private long sequence;

    /** Connects without opening a session. {@code preface} selects the kind of connection. */
    RawSession(SpaceAddress address, MemberCredentials member, ClientPreface preface) throws IOException {
        socket.connect(new InetSocketAddress(address.host(), address.port()));
        socket.enter(member, 60_000);
        socket.setSoTimeout(60_000);
        var out = new WireWriter(64);
        preface.write(out);
        ClientPreface.writeSpace(address.spaceId(), out);
        socket.getOutputStream().write(out.toByteArray());
        while (frames.nextBytes(ServerPreface.BYTES) == null) {
            receive();
        }
    }

    /** Sends a request without waiting for its reply, and returns its sequence number. */
    long send(LongFunction<Request> request) throws IOException {
        Request numbered = request.apply(++sequence);
        var out = new WireWriter(64);
        RequestCodec.write(numbered, out);
        socket.getOutputStream().write(out.toByteArray());
        return numbered.sequence();
    }

    /** Skips the sequence numbers that an earlier connection of the session has used. */
    void continueAfter(RawSession earlier) {
        sequence = earlier.sequence;
    }

    Reply ask(LongFunction<Request> request) throws IOException {
        return replyTo(send(request));
    }

    /** Returns the reply to a request, and discards the replies that precede it. */
    Reply replyTo(long request) throws IOException {
        while (true) {
            while (replies.isEmpty()) {
                WireReader frame = frames.nextFrame(WireLimits.FRAME_BYTES);
                if (frame == null) {
                    receive();
                } else {
                    replies.addAll(ReplyCodec.read(frame));
                }
            }
            Reply reply = replies.remove();
            if (reply instanceof Reply.Event event) {
                events.add(event);
            } else if (reply.sequence() == request) {
                return reply;
            }
        }
    }

    /** Returns all events that the space has sent so far. */
    List<Reply.Event> events() throws IOException {
        ask(Request.RenewSession::new);
        return events;
    }

    static PackedEntry pack(Entry entry) {
        return CODEC.pack(entry);
    }

    int define(EntryType type) throws IOException {
        return type.levels().isEmpty() ? 0 : ((Reply.TypeDefined) ask(n -> new Request.DefineType(n, type))).typeId();
    }

    EncodedTemplate template(Entry entry) throws IOException {
        return template(pack(entry));
    }

    EncodedTemplate template(PackedEntry entry) throws IOException {
        return new EncodedTemplate(define(entry.type()), entry.fields());
    }

    NewEntry newEntry(Entry entry, long leaseMillis) throws IOException {
        EncodedTemplate packed = template(entry);
        return new NewEntry(packed.typeId(), packed.fields(), leaseMillis);
    }

    Reply write(Entry entry) throws IOException {
        return write(entry, LONG);
    }

    Reply write(Entry entry, long leaseMillis) throws IOException {
        NewEntry written = newEntry(entry, leaseMillis);
        return ask(n -> new Request.Write(n, 0, written));
    }

    /** Writes an entry that must be accepted, and returns its ID. */
    long put(Entry entry) throws IOException {
        Reply reply = write(entry);
        assertThat(reply).isInstanceOf(Reply.Written.class);
        return ((Reply.Written) reply).entryId();
    }

    Reply read(Entry template) throws IOException {
        return match(MatchKind.READ, 0, template(template), 0);
    }

    Reply take(Entry template) throws IOException {
        return match(MatchKind.TAKE, 0, template(template), 0);
    }

    Reply match(MatchKind kind, long transaction, EncodedTemplate template, long holdMillis) throws IOException {
        return ask(n -> new Request.Match(n, kind, transaction, template, 0, holdMillis));
    }

    Reply takeAll(Entry template) throws IOException {
        EncodedTemplate packed = template(template);
        return ask(n -> new Request.TakeBatch(n, 0, List.of(packed), 0, 100));
    }

    /** Leases an entry that must be available, and returns the lease's transaction. */
    long lease(Entry template) throws IOException {
        Reply reply = match(MatchKind.TAKE, 0, template(template), LONG);
        assertThat(reply).isInstanceOf(Reply.Found.class);
        return ((Reply.Found) reply).transaction();
    }

    long begin() throws IOException {
        return ((Reply.Begun) ask(n -> new Request.Begin(n, 0, LONG))).transaction();
    }

    Reply commit(long transaction, Entry... entries) throws IOException {
        List<NewEntry> written = new ArrayList<>();
        for (Entry entry : entries) {
            written.add(newEntry(entry, 10_000));
        }
        return ask(n -> new Request.Commit(n, transaction, written));
    }

    Reply cancel(long entry) throws IOException {
        return ask(n -> new Request.CancelLease(n, LeaseKind.ENTRY, entry));
    }

    Reply renew(long entry) throws IOException {
        return ask(n -> new Request.RenewLease(n, LeaseKind.ENTRY, entry, LONG));
    }

    private void receive() throws IOException {
        var bytes = new byte[16 << 10];
        int length = socket.getInputStream().read(bytes);
        if (length < 0) {
            throw new EOFException();
        }
        frames.append(ByteBuffer.wrap(bytes, 0, length));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
