package org.gridspace.server.engine.work;

import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.entries.CompiledTemplate;
import org.gridspace.server.engine.entries.EntryStore;
import org.gridspace.server.engine.entries.RequestValidator;
import org.gridspace.server.engine.entries.StoredVersions;
import org.gridspace.server.engine.entries.TypeNode;
import org.gridspace.server.engine.entries.TypeTree;
import org.gridspace.server.engine.session.HeapState;
import org.gridspace.server.engine.session.HeapWaitParameters;
import org.gridspace.server.engine.session.SessionState;
import org.gridspace.server.engine.session.SessionTable;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Answers read-only commands directly from the current state. Because they do not change the replicated state, these
 * commands need not be appended to the command log, and their answers need not be the same on every replica.
 */
public final class ReadOnlyCommandHandler {
    private final TypeTree types;
    private final EntryStore store;
    private final SessionTable sessions;
    private final RequestValidator validator;
    private final SharedHeapTable heaps;

    public ReadOnlyCommandHandler(SpaceState state) {
        types = state.types();
        store = state.store();
        sessions = state.sessions();
        validator = state.validator();
        heaps = state.heaps();
    }

    /** Returns the outcome of a read-only command, or null if the command must be logged and applied. */
    public @Nullable CommandOutcome answer(Command command) {
        SessionState session = sessions.get(command.session());
        Operation asked = command instanceof Command.OfSession numbered ? numbered.request() : null;
        if (session != null && asked instanceof HeapRequest request) {
            return answer(request, session);
        } else if (session == null || session.scope() != null) {
            return null; // the command must be refused, or its IDs must be translated
        } else if (asked instanceof Request.Match match) {
            return read(match, session);
        } else if (command instanceof IdempotentCommand.DescribeType describe) {
            TypeNode node = types.node(describe.typeId());
            return node == null ? null : new CommandOutcome.TypeIs(node.type());
        }
        return null;
    }

    /**
     * Answers a read of a heap node, or a step that only fetches updates. Returns null for a step that changes the
     * heap, waits, extends the heap's lease or must be recorded by the garbage collector.
     */
    private @Nullable CommandOutcome answer(HeapRequest request, SessionState session) {
        if (!isNew(request.sequence(), session)) {
            return null;
        } else if (request instanceof HeapRequest.ReadHeap read) {
            HeapState heap = heaps.get(read.reading().heap());
            return heap == null ? null : HeapRequestHandler.read(heap, read.reading());
        } else if (request instanceof HeapRequest.Sync sync) {
            HeapStep step = sync.step();
            HeapState heap = heaps.get(step.heap());
            boolean asks = !sync.hasEffect()
                    && step.then() instanceof HeapStep.Nothing
                    && (step.leaseMillis() <= 0 || session.scope() != null);
            return heap != null
                            && asks
                            && heap.collector().canReplyWithoutLogging(HeapWaitParameters.holderOf(step, session))
                            && new HeapStepValidator(heap, session, step).refusal() == null
                    ? new CommandOutcome.Synced(HeapUpdateBuilder.of(heap, session, step, 0, false))
                    : null;
        }
        return null;
    }

    private static boolean isNew(long sequence, SessionState session) {
        return sequence > 0
                && !session.isFinished(sequence)
                && !session.waitsFor(sequence)
                && session.receipt(sequence) == null;
    }

    private @Nullable CommandOutcome read(Request.Match request, SessionState session) {
        if (request.kind().takes()
                || request.transaction() != 0
                || request.timeoutMillis() < 0
                || request.holdMillis() != 0
                || !isNew(request.sequence(), session)
                || validator.refusalOfSearch(request.template(), StoredVersions.Search.LIVING) != null) {
            return null;
        }
        CompiledTemplate pattern =
                validator.patterns(List.of(request.template())).get(0);
        long id = store.find(pattern, false, null);
        if (id >= 0) {
            store.typeOf(id).statistics().read();
            return new CommandOutcome.Found(store.found(id), 0);
        }
        return request.timeoutMillis() == 0 ? new CommandOutcome.NothingFound() : null;
    }
}
