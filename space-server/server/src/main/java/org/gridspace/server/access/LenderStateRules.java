package org.gridspace.server.access;

import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.gridspace.access.ResourceLimit;
import org.gridspace.access.Right;
import org.gridspace.entry.EntryType;
import org.gridspace.job.JobEntry;
import org.gridspace.server.engine.SessionView;
import org.gridspace.server.engine.command.HeapChangeSizeEstimator;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Request;

/**
 * The rules for what members without {@link Right#WRITE} store besides entries: shared objects and entry types. The
 * space does not record who has added these, so the counts start again with each leader. Confined to the space's thread.
 */
final class LenderStateRules {
    /** A space never removes a type. Programs define most of their types before a worker does, which costs it nothing. */
    static final int MAX_TYPES = 250;

    /** A type counts once more for each of this many characters in its names. */
    private static final int CHARS_PER_TYPE = 4_096;

    private final SpaceAccessControl permits;
    private final Map<String, Map<HeapId, Long>> writtenBytes = new HashMap<>();
    private final Map<String, Integer> definedTypes = new HashMap<>();

    LenderStateRules(SpaceAccessControl permits) {
        this.permits = permits;
    }

    /** Checks and counts a request that is otherwise allowed. */
    void admit(Caller caller, Request request) throws AccessRefusedException {
        if (request instanceof HeapRequest.Sync sync) {
            checkJob(caller, sync.step().heap());
            countChanges(caller, sync.step());
        } else if (request instanceof HeapRequest.ReadHeap read && !caller.has(Right.READ)) {
            checkJob(caller, read.reading().heap());
        } else if (request instanceof Request.DefineType define
                && !caller.view().isDefined(define.type())
                && caller.view().isScoped()) {
            countType(caller, define.type());
        }
    }

    /** The ID of a named heap is secret, but that of a job's heap is the job's, which every worker can list. */
    private static void checkJob(Caller caller, HeapId heap) throws AccessRefusedException {
        var job = new UUID(heap.high(), heap.low());
        if (!caller.holdsTaskOf(job) && caller.finds(JobEntry.template(job))) {
            // Not logged as a denial, because an honest worker's request can arrive just after its lease has ended.
            throw new AccessRefusedException(
                    Refusal.DENIED,
                    caller.member() + " may use the shared objects of job " + job
                            + " only while it has leased a task of that job");
        }
    }

    /** A member has added at most what it has written, and at most what a heap now holds. */
    private void countChanges(Caller caller, HeapStep step) throws AccessRefusedException {
        SessionView view = caller.view();
        if (step.changes().isEmpty() || view.sizeOf(step.heap()) < 0) {
            return;
        }
        long more = HeapChangeSizeEstimator.of(step.changes());
        for (HeapChange change : step.changes()) {
            if (change instanceof HeapChange.Made made) { // its length reserves room that its parts need not fill
                more += Math.max(
                        0,
                        made.length()
                                - made.parts().stream()
                                        .mapToLong(part -> part.bytes().length)
                                        .sum());
            }
        }
        Map<HeapId, Long> written = writtenBytes.computeIfAbsent(caller.member().name(), name -> new HashMap<>());
        written.keySet().removeIf(heap -> view.sizeOf(heap) < 0);
        long added = more;
        for (Map.Entry<HeapId, Long> each : written.entrySet()) {
            added += Math.min(each.getValue(), view.sizeOf(each.getKey()));
        }
        long limit = permits.limitFor(ResourceLimit.BYTES, caller.member());
        if (added > limit) {
            throw new AccessRefusedException(
                    Refusal.LIMIT,
                    "the shared objects that " + caller.member() + " has written would exceed its limit bytes="
                            + limit);
        }
        written.merge(step.heap(), more, Long::sum);
    }

    private void countType(Caller caller, EntryType type) throws AccessRefusedException {
        int chars = 0;
        for (EntryType.Level level : type.levels()) {
            chars += level.className().length();
            chars += level.fields().stream()
                    .mapToInt(field -> field.name().length() + field.typeName().length())
                    .sum();
        }
        int count = definedTypes.getOrDefault(caller.member().name(), 0) + 1 + chars / CHARS_PER_TYPE;
        if (count > MAX_TYPES) {
            throw new AccessRefusedException(
                    Refusal.LIMIT,
                    "the tasks of " + caller.member() + " may not add more than " + MAX_TYPES
                            + " entry classes to the space; let the program use the class first");
        }
        definedTypes.put(caller.member().name(), count);
    }
}
