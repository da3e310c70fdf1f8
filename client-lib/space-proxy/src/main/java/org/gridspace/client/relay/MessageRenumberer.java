package org.gridspace.client.relay;

import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/** Copies a request or a reply with a new sequence number, so that a {@code ScopedSession} can forward it. */
public final class MessageRenumberer {
    private MessageRenumberer() {}

    /** Returns a copy of the request with the given number, or null if requests of its kind are not forwarded. */
    public static @Nullable Request renumber(Request request, long number) {
        if (request instanceof Request.Write write) {
            return new Request.Write(number, write.transaction(), write.entry());
        } else if (request instanceof Request.Match match) {
            return new Request.Match(
                    number,
                    match.kind(),
                    match.transaction(),
                    match.template(),
                    match.timeoutMillis(),
                    match.holdMillis());
        } else if (request instanceof Request.WriteBatch write) {
            return new Request.WriteBatch(number, write.transaction(), write.entries());
        } else if (request instanceof Request.TakeBatch take) {
            return new Request.TakeBatch(
                    number, take.transaction(), take.templates(), take.timeoutMillis(), take.maxEntries());
        } else if (request instanceof Request.Begin begin) {
            return new Request.Begin(number, begin.transaction(), begin.leaseMillis());
        } else if (request instanceof Request.Commit commit) {
            return new Request.Commit(number, commit.transaction(), commit.lastWrites());
        } else if (request instanceof Request.Abort abort) {
            return new Request.Abort(number, abort.transaction());
        }
        return renumberOthers(request, number);
    }

    private static @Nullable Request renumberOthers(Request request, long number) {
        if (request instanceof Request.RenewLease renew) {
            return new Request.RenewLease(number, renew.kind(), renew.id(), renew.leaseMillis());
        } else if (request instanceof Request.CancelLease cancel) {
            return new Request.CancelLease(number, cancel.kind(), cancel.id());
        } else if (request instanceof Request.DefineType define) {
            return new Request.DefineType(number, define.type());
        } else if (request instanceof Request.DescribeType describe) {
            return new Request.DescribeType(number, describe.typeId());
        } else if (request instanceof Request.AcquireLock acquire) {
            return new Request.AcquireLock(number, acquire.lock(), acquire.timeoutMillis());
        } else if (request instanceof Request.ReleaseLock release) {
            return new Request.ReleaseLock(number, release.lock(), release.token());
        } else if (request instanceof HeapRequest.Sync sync) {
            return new HeapRequest.Sync(number, sync.step());
        } else if (request instanceof HeapRequest.ReadHeap read) {
            return new HeapRequest.ReadHeap(number, read.reading());
        }
        return null;
    }

    /**
     * Returns a copy of the reply with the given number.
     *
     * @throws IllegalArgumentException if no forwarded request can have this kind of reply
     */
    public static Reply renumber(Reply reply, long number) {
        if (reply instanceof Reply.Done) {
            return new Reply.Done(number);
        } else if (reply instanceof Reply.Refused refused) {
            return new Reply.Refused(number, refused.reason(), refused.detail());
        } else if (reply instanceof Reply.Written written) {
            return new Reply.Written(number, written.entryId(), written.leaseMillis());
        } else if (reply instanceof Reply.Found found) {
            return new Reply.Found(number, found.entryId(), found.typeId(), found.fields(), found.transaction());
        } else if (reply instanceof Reply.NothingFound) {
            return new Reply.NothingFound(number);
        } else if (reply instanceof Reply.Withdrawn) {
            return new Reply.Withdrawn(number);
        }
        return renumberOthers(reply, number);
    }

    private static Reply renumberOthers(Reply reply, long number) {
        if (reply instanceof Reply.TypeDefined defined) {
            return new Reply.TypeDefined(number, defined.typeId());
        } else if (reply instanceof Reply.TypeIs typeIs) {
            return new Reply.TypeIs(number, typeIs.type());
        } else if (reply instanceof Reply.WrittenBatch written) {
            return new Reply.WrittenBatch(number, written.entryIds(), written.leaseMillis());
        } else if (reply instanceof Reply.FoundBatch found) {
            return new Reply.FoundBatch(number, found.entries());
        } else if (reply instanceof Reply.Begun begun) {
            return new Reply.Begun(number, begun.transaction(), begun.leaseMillis());
        } else if (reply instanceof Reply.Committed committed) {
            return new Reply.Committed(number, committed.entryIds());
        } else if (reply instanceof Reply.Granted granted) {
            return new Reply.Granted(number, granted.leaseMillis());
        } else if (reply instanceof Reply.LockGranted granted) {
            return new Reply.LockGranted(number, granted.token(), granted.signalled());
        } else if (reply instanceof Reply.Synced synced) {
            return new Reply.Synced(number, synced.news());
        } else if (reply instanceof Reply.HeapRead read) {
            return new Reply.HeapRead(number, read.stretch());
        }
        throw new IllegalArgumentException("the space sent an unexpected reply to a task's request: "
                + reply.getClass().getSimpleName());
    }
}
