package org.gridspace.sandbox.runtime.grid;

import java.util.List;
import java.util.UUID;
import net.jini.core.entry.UnusableEntryException;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.task.TaskProgress;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.Reply;
import org.gridspace.wire.ReplyCodec;
import org.gridspace.wire.Request;
import org.gridspace.wire.RequestCodec;
import org.gridspace.wire.WireFormatException;
import org.gridspace.wire.WireReader;
import org.gridspace.wire.WireWriter;

/**
 * A training program that runs the code behind {@link PipeSpace} once, so that the loaded classes can be recorded for
 * the class data sharing archive of sandbox processes. Stateless.
 */
public final class SandboxArchiveTraining {
    private static final int LENGTH_BYTES = 4;

    private SandboxArchiveTraining() {}

    /** Encodes and decodes an entry and the common protocol messages. */
    public static void main(String[] args) throws UnusableEntryException, WireFormatException {
        EntryCodec codec = new EntryCodec();
        UUID job = new UUID(1, 2);
        TaskProgress progress = TaskProgress.template(job, 3);
        progress.fraction = 0.5;
        progress.note = "half";
        PackedEntry packed = new JobEntryPacker(codec, job).pack(progress);
        codec.unpack(packed);
        codec.pack(QueuedTaskEntry.subtask(job, 4));
        byte[] fields = packed.fields();
        List<Request> requests = List.of(
                new Request.DefineType(1, packed.type()),
                new Request.DescribeType(1, 1),
                new Request.Write(1, 0, new NewEntry(1, fields, 1)),
                new Request.Match(1, MatchKind.TAKE, 0, new EncodedTemplate(1, fields), 1, 0),
                new Request.Withdraw(1, 1),
                new Request.Begin(1, 0, 1),
                new Request.Commit(1, 1, List.of(new NewEntry(1, fields, 1))),
                new Request.Abort(1, 1),
                new Request.AcquireLock(1, "lock", 1),
                new Request.ReleaseLock(1, "lock", 1));
        for (Request request : requests) {
            WireWriter out = new WireWriter(64);
            RequestCodec.write(request, out);
        }
        List<Reply> replies = List.of(
                new Reply.TypeDefined(1, 1),
                new Reply.TypeIs(1, EntryType.ANY),
                new Reply.Written(1, 1, 1),
                new Reply.Found(1, 1, 1, fields, 0),
                new Reply.NothingFound(1),
                new Reply.Begun(1, 1, 1),
                new Reply.Committed(1, new long[0]),
                new Reply.LockGranted(1, 1, false),
                new Reply.Done(1));
        for (Reply reply : replies) {
            WireWriter out = new WireWriter(64);
            ReplyCodec.write(reply, out);
            ReplyCodec.read(new WireReader(out.toByteArray(), LENGTH_BYTES, out.size() - LENGTH_BYTES));
        }
    }
}
