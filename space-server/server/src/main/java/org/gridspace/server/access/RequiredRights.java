package org.gridspace.server.access;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.access.Right;
import org.gridspace.insight.Question;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.wire.AccessRequest;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Request;
import org.gridspace.wire.UploadClaim;
import org.jspecify.annotations.Nullable;

/**
 * Lists the rights that each type of request ordinarily requires. Requests that concern only the session itself require
 * none. {@link RequestAuthorizer} has its own rules for the requests that refer to entries, leases or types. Any other
 * request type that is not listed here requires all rights. Stateless.
 */
public final class RequiredRights {
    private static final Set<Right> NONE = Set.of();
    private static final Set<Right> ALL = EnumSet.allOf(Right.class);

    private static final Map<Class<?>, Set<Right>> BY_REQUEST_TYPE = byType(Map.of(
            NONE,
            List.of(
                    Request.OpenSession.class,
                    Request.AttachSession.class,
                    Request.CloseSession.class,
                    Request.AbandonSession.class,
                    Request.RenewSession.class,
                    Request.Acknowledge.class,
                    Request.AcknowledgeEvents.class,
                    Request.Introduce.class,
                    Request.Withdraw.class,
                    Request.ReleaseLock.class,
                    ClaimRequest.Release.class,
                    ClaimRequest.GiveBack.class),
            Set.of(Right.READ),
            List.of(
                    Request.TakeCensus.class,
                    ClaimRequest.ListDead.class,
                    ClaimRequest.Count.class,
                    Request.Ask.class,
                    HeapRequest.ReadHeap.class,
                    ChunkRequest.Get.class,
                    ChunkRequest.GetAny.class,
                    ChunkRequest.OpenInput.class,
                    ChunkRequest.Find.class),
            EnumSet.of(Right.READ, Right.WRITE),
            List.of(HeapRequest.Sync.class, HeapRequest.FindHeap.class, HeapRequest.RenewHeap.class),
            Set.of(Right.WRITE),
            List.of(
                    ClaimRequest.WriteAfter.class,
                    ChunkRequest.Put.class,
                    Request.AcquireLock.class,
                    Request.AwaitSignal.class,
                    Request.Signal.class),
            EnumSet.of(Right.WRITE, Right.SUBMIT_JOBS),
            List.of(ChunkRequest.Drop.class),
            Set.of(Right.NOTIFY),
            List.of(Request.DeliverDirectly.class, Request.InheritRegistrations.class),
            Set.of(Right.TRANSACTIONS),
            List.of(
                    Request.Begin.class,
                    Request.Enlist.class,
                    Request.Join.class,
                    Request.GetState.class,
                    Request.Settle.class),
            EnumSet.of(Right.TAKE, Right.TRANSACTIONS),
            List.of(ClaimRequest.Claim.class),
            EnumSet.of(Right.TAKE, Right.WRITE),
            List.of(ClaimRequest.Replace.class),
            Set.of(Right.ADMINISTER),
            List.of(Request.CutShort.class)));

    /** The requests that {@link Right#RUN_JOBS} also allows. Each names its object by a hash or a random ID. */
    private static final Set<Class<?>> ALLOWED_TO_WORKERS = Set.of(
            HeapRequest.ReadHeap.class,
            ChunkRequest.Get.class,
            ChunkRequest.GetAny.class,
            ChunkRequest.Find.class,
            ChunkRequest.Put.class,
            Request.InheritRegistrations.class);

    private RequiredRights() {}

    private static Map<Class<?>, Set<Right>> byType(Map<Set<Right>, List<Class<?>>> byRights) {
        Map<Class<?>, Set<Right>> required = new HashMap<>();
        byRights.forEach((rights, types) -> types.forEach(type -> required.put(type, rights)));
        return Map.copyOf(required);
    }

    /** Returns the first right that the request requires and that is not in {@code rights}, or null if there is none. */
    public static @Nullable Right missing(Request request, Set<Right> rights) {
        if (request instanceof ChunkRequest chunks && UploadClaim.in(chunks) != null) {
            return missing(new ChunkRequest.Drop(0, List.of()), rights);
        } else if (rights.contains(Right.RUN_JOBS) && ALLOWED_TO_WORKERS.contains(request.getClass())) {
            return null;
        }
        for (Right right : requiredFor(request)) {
            if (!rights.contains(right)) {
                return right;
            }
        }
        return null;
    }

    private static Set<Right> requiredToWrite(ClaimRequest.WriteIf write) {
        Set<Right> rights = EnumSet.of(Right.WRITE);
        if (write.claim() != 0) {
            rights.add(Right.TRANSACTIONS);
        }
        for (ConditionalEntry each : write.entries()) {
            if (!each.unless().isEmpty()) {
                rights.add(Right.READ);
            }
        }
        return rights;
    }

    private static Set<Right> requiredFor(Request request) {
        if (request instanceof Request.Register register) {
            return register.kind() == EventKind.WRITTEN ? Set.of(Right.NOTIFY) : EnumSet.of(Right.NOTIFY, Right.READ);
        } else if (request instanceof Request.Ask ask
                && (ask.question() instanceof Question.Time || ask.question() instanceof Question.TimeOfDay)) {
            return NONE;
        } else if (request instanceof Request.Ask ask && ask.question() instanceof Question.Consumption) {
            return Set.of(Right.TAKE);
        } else if (request instanceof ClaimRequest.Revive revive) {
            return revive.removes() ? Set.of(Right.TAKE) : EnumSet.of(Right.TAKE, Right.WRITE);
        } else if (request instanceof ClaimRequest.Remove
                || request instanceof ClaimRequest.Throttle
                || request instanceof ClaimRequest.EndDelay) {
            return Set.of(Right.TAKE);
        } else if (request instanceof ClaimRequest.WriteIf write) {
            return requiredToWrite(write);
        } else if (request instanceof AccessRequest access) {
            return access.text().isEmpty() ? NONE : Set.of(Right.ADMINISTER);
        }
        return BY_REQUEST_TYPE.getOrDefault(request.getClass(), ALL);
    }
}
