package org.gridspace.worker.sandbox;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.sandbox.runtime.protocol.BadFrameException;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.Reply;
import org.gridspace.wire.ReplyCodec;
import org.gridspace.wire.Request;
import org.gridspace.wire.RequestCodec;
import org.gridspace.wire.WireFormatException;
import org.gridspace.wire.WireReader;
import org.gridspace.wire.WireWriter;

/**
 * A fake grid with an in-memory list of entries, for tests of sandbox processes. It has no leases, its transactions
 * provide no isolation, and it replies on the calling thread.
 */
class FakeGrid implements TaskRequestHandler {
    final UUID job = UUID.randomUUID();
    final EntryCodec codec = new EntryCodec();
    private final List<EntryType> types = new ArrayList<>();
    private final List<NewEntry> entries = new ArrayList<>();
    private final List<Request.Match> waiting = new ArrayList<>();
    private ReplyChannel answers;
    private int asked;
    private int ended;
    private long lastTransaction;
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private long leftOut;

    @Override
    public UUID job() {
        return job;
    }

    @Override
    public int number() {
        return 7;
    }

    @Override
    public void begin(ReplyChannel into) {
        answers = into;
        waiting.clear();
        printed.reset();
        leftOut = 0;
    }

    @Override
    public void onOutput(byte[] text, long bytesLeftOut) {
        printed.writeBytes(text);
        leftOut = bytesLeftOut;
    }

    /** Returns the output of the last task. */
    String printed() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    long leftOut() {
        return leftOut;
    }

    @Override
    public void end() {
        ended++;
    }

    @Override
    public void onResultPart(byte[] part) {
        throw new IllegalStateException("a long result");
    }

    int asked() {
        return asked;
    }

    int ended() {
        return ended;
    }

    void put(Entry entry) {
        PackedEntry packed = codec.pack(entry);
        entries.add(new NewEntry(number(packed.type()), packed.fields(), 1));
    }

    /** Returns all entries, decoded. */
    List<Entry> all() throws Exception {
        List<Entry> all = new ArrayList<>();
        for (NewEntry entry : entries) {
            all.add(codec.unpack(new PackedEntry(types.get(entry.typeId() - 1), entry.fields())));
        }
        return all;
    }

    private int number(EntryType type) {
        if (!types.contains(type)) {
            types.add(type);
        }
        return types.indexOf(type) + 1;
    }

    @Override
    public void onRequest(byte[] frame) throws BadFrameException {
        asked++;
        try {
            for (Request request : RequestCodec.read(new WireReader(frame, 4, frame.length - 4))) {
                handle(request);
            }
        } catch (WireFormatException e) {
            throw new BadFrameException(e.getMessage());
        }
    }

    @Override
    public void onSubtask(long number, byte[] task) throws BadFrameException {
        throw new BadFrameException("nobody here runs subtasks");
    }

    private void handle(Request request) {
        long n = request.sequence();
        if (request instanceof Request.DefineType define) {
            answer(new Reply.TypeDefined(n, number(define.type())));
        } else if (request instanceof Request.DescribeType describe) {
            answer(new Reply.TypeIs(n, types.get(describe.typeId() - 1)));
        } else if (request instanceof Request.Write write) {
            entries.add(write.entry());
            answer(new Reply.Written(n, entries.size(), write.entry().leaseMillis()));
            List.copyOf(waiting).forEach(this::match);
        } else if (request instanceof Request.Match match) {
            if (!match(match)) {
                if (match.timeoutMillis() > 0 && match.kind().toString().length() <= 4) {
                    waiting.add(match);
                } else {
                    answer(new Reply.NothingFound(n));
                }
            }
        } else if (request instanceof Request.Withdraw withdraw) {
            if (waiting.removeIf(m -> m.sequence() == withdraw.matchSequence())) {
                answer(new Reply.Withdrawn(withdraw.matchSequence()));
            }
        } else if (request instanceof Request.Begin) {
            answer(new Reply.Begun(n, ++lastTransaction, 1));
        } else if (request instanceof Request.Commit commit) {
            entries.addAll(commit.lastWrites());
            answer(new Reply.Committed(n, new long[commit.lastWrites().size()]));
        } else {
            answer(new Reply.Done(n));
        }
    }

    private boolean match(Request.Match match) {
        for (Iterator<NewEntry> it = entries.iterator(); it.hasNext(); ) {
            NewEntry entry = it.next();
            if (matches(match.template(), entry)) {
                if (match.kind().takes()) {
                    it.remove();
                }
                waiting.remove(match);
                long transaction = match.holdMillis() == 0 ? 0 : ++lastTransaction;
                answer(new Reply.Found(match.sequence(), 1, entry.typeId(), entry.fields(), transaction));
                return true;
            }
        }
        return false;
    }

    private boolean matches(EncodedTemplate template, NewEntry entry) {
        if (template.typeId() != entry.typeId()) {
            return false;
        }
        int count = types.get(entry.typeId() - 1).fieldCount();
        byte[][] wanted = PackedFields.unpack(template.fields(), count);
        byte[][] there = PackedFields.unpack(entry.fields(), count);
        for (int i = 0; i < count; i++) {
            if (wanted[i] != null && !java.util.Arrays.equals(wanted[i], there[i])) {
                return false;
            }
        }
        return true;
    }

    private void answer(Reply reply) {
        WireWriter out = new WireWriter(64);
        ReplyCodec.write(reply, out);
        try {
            answers.write(reply.sequence(), out.toByteArray(), out.size());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
