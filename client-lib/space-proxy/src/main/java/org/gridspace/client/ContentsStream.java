package org.gridspace.client;

import java.rmi.RemoteException;
import java.util.Spliterator;
import java.util.Spliterators.AbstractSpliterator;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import net.jini.core.lease.Lease;
import org.gridspace.entry.PackedEntry;

/**
 * Presents the entries that match a query (a match set) as a stream. The match set's lease is cancelled when the stream
 * is exhausted or closed. Confined to one thread, like any stream.
 */
final class ContentsStream extends AbstractSpliterator<PackedEntry> {
    private final RemoteMatchSet matches;
    private boolean finished;

    private ContentsStream(RemoteMatchSet matches) {
        super(Long.MAX_VALUE, Spliterator.NONNULL | Spliterator.ORDERED);
        this.matches = matches;
    }

    static Stream<PackedEntry> of(RemoteMatchSet matches) {
        var entries = new ContentsStream(matches);
        return StreamSupport.stream(entries, false).onClose(entries::close);
    }

    @Override
    public boolean tryAdvance(Consumer<? super PackedEntry> action) {
        PackedEntry next;
        try {
            next = finished ? null : matches.nextPacked();
        } catch (RemoteException e) {
            throw TypedExceptionTranslator.translate(e.getCause() == null ? e : e.getCause());
        }
        if (next == null) {
            close();
            return false;
        }
        action.accept(next);
        return true;
    }

    private void close() {
        Lease lease = matches.getLease();
        if (!finished && lease instanceof SpaceLease ours) {
            ours.cancelAsync();
        }
        finished = true;
    }
}
