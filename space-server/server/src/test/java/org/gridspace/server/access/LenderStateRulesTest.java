package org.gridspace.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.LongFunction;
import org.gridspace.access.AccessRules;
import org.gridspace.entry.EntryType;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.keys.Role;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the bounds on the shared objects and entry types of a lender, and the name that its results bear. */
class LenderStateRulesTest extends JobScenario {
    private static final long NODE = 1L << 41;
    private static final int MIB = 1 << 20;
    private static final long SHARE = 8 * MIB;

    private RawSession lender;
    private RawSession task;
    private long lease;

    @BeforeEach
    void leaseATask() throws Exception {
        keyed.admin()
                .queries()
                .access(AccessRules.DEFAULT.text() + "role lender bytes=8m *")
                .join();
        lender = open(Role.LENDER);
        lease = submitAndLease(lender, task(job, 0));
        task = scope(lender, Role.LENDER, lease);
        assertAccepted(ada.ask(sync(job, object(NODE, MIB))));
    }

    private static List<HeapPart> field(int length) {
        var bytes = new byte[length];
        Arrays.fill(bytes, (byte) 5);
        return List.of(new HeapPart(0, bytes));
    }

    private static HeapChange object(long node, int length) {
        return new HeapChange.Made(node, HeapKind.OBJECT, "lab.Scene", 1, field(length));
    }

    private static LongFunction<Request> sync(UUID job, HeapChange change) {
        return n -> new HeapRequest.Sync(
                n,
                new HeapStep(
                        HeapId.of(job),
                        60_000,
                        0,
                        List.of(),
                        List.of(change),
                        List.of(),
                        List.of(),
                        new HeapStep.Nothing(),
                        List.of()));
    }

    private static LongFunction<Request> read(UUID job) {
        return n -> new HeapRequest.ReadHeap(n, new HeapReading(HeapId.of(job), NODE, 0, 0, 0));
    }

    @Test
    void sharedObjects_ofAnotherJob_canBeNeitherReadNorChanged() throws Exception {
        UUID other = newJob();
        ada.put(spec(other));
        assertAccepted(ada.ask(sync(other, object(NODE, 8))));

        assertDenied(task.ask(sync(other, object(NODE + 1, 8))));
        assertDenied(task.ask(read(other)));
        assertDenied(lender.ask(read(other)));
        assertAccepted(task.ask(sync(job, object(NODE + 1, 8))));
        assertRefused(lender.ask(read(job)), Refusal.NODE_CHANGED); // not version 0, which only a reader learns
    }

    @Test
    void sharedObjects_beyondTheLendersShare_areRefused() throws Exception {
        long stored = 0;
        Reply reply;
        do {
            reply = task.ask(sync(job, object(NODE + 1 + stored, MIB)));
        } while (reply instanceof Reply.Synced && ++stored <= SHARE / MIB);

        assertRefused(reply, Refusal.LIMIT);
        assertThat(stored * MIB).isBetween(SHARE - 2 * MIB, SHARE);
    }

    @Test
    void sharedObject_overwrittenAgainAndAgain_countsOnce() throws Exception {
        var change = new HeapChange.Written(NODE, field(MIB));
        for (long written = 0; written <= SHARE; written += MIB) {
            assertAccepted(task.ask(sync(job, change)));
        }
    }

    @Test
    void entryTypes_ofManyJobs_areLimitedInTotal() throws Exception {
        List<EntryType.Level> levels = RawSession.pack(new Tile()).type().levels();
        int defined = 0;
        Reply reply;
        do {
            if (defined % 50 == 0) {
                task = scope(lender, Role.LENDER, submitAndLease(lender, task(newJob(), 0)));
            }
            var type = new EntryType(List.of(levels.get(0), new EntryType.Level("lab.Kind" + defined, List.of())));
            reply = task.ask(n -> new Request.DefineType(n, type));
        } while (reply instanceof Reply.TypeDefined && ++defined <= LenderStateRules.MAX_TYPES);

        assertRefused(reply, Refusal.LIMIT);
        assertThat(defined).isEqualTo(LenderStateRules.MAX_TYPES);
    }

    @Test
    void result_thatNamesAnotherMachine_bearsTheLendersName() throws Exception {
        TaskResultEntry result = result(job, 0);
        result.machine = "the-owners-server";
        result.message = "kept";
        assertAccepted(lender.commit(lease, result));

        result.machine = "lender";
        assertThat(ada.read(result)).isInstanceOf(Reply.Found.class);
    }
}
