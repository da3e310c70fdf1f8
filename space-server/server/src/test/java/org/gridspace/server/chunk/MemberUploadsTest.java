package org.gridspace.server.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gridspace.client.session.Endpoint;
import org.gridspace.job.JobIds;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.keys.ServiceIds;
import org.gridspace.server.chunk.MemberUploads.Share;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.UploadClaim;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberUploadsTest {
    private static final int MIB = 1 << 20;
    private static final ChunkHash INPUT = name(1);
    private static final ChunkHash RESULT = name(2);
    private static final UUID JOB = JobIds.bind(UUID.randomUUID(), "ada");

    private final Sender attic = new Sender("attic", Share.LENDER);
    private final Sender cellar = new Sender("cellar", Share.LENDER);
    private ChunkService service;
    private ChunkService.Session session;

    private record Sender(String name, Share share, AtomicBoolean isJobOver) implements MemberUploads.Uploader {
        Sender(String name, Share share) {
            this(name, share, new AtomicBoolean());
        }

        @Override
        public Member member() {
            return new Member("lab", name, Set.of(Role.LENDER), name);
        }

        @Override
        public Set<UUID> jobs() {
            return Set.of(JOB);
        }

        @Override
        public CompletableFuture<Boolean> areJobsOver() {
            return CompletableFuture.completedFuture(isJobOver.get());
        }

        @Override
        public List<Endpoint> otherHosts() {
            return List.of();
        }
    }

    @BeforeEach
    void start(@TempDir Path folder) {
        service = new ChunkService(folder, Identity.ANONYMOUS);
        session = service.openClientSession(List::of);
        ask(new ChunkRequest.Put(1, INPUT, new byte[] {1}), null);
        ask(new ChunkRequest.Put(2, RESULT, new byte[] {2}), attic);
    }

    @AfterEach
    void stop() {
        service.close();
    }

    private static ChunkHash name(int content) {
        return ChunkHash.of(new byte[] {(byte) content});
    }

    private Reply ask(ChunkRequest request, Sender lender) {
        var reply = new CompletableFuture<Reply>();
        session.ask(request, lender, reply::complete);
        return reply.join();
    }

    private boolean has(ChunkHash name) {
        return ask(new ChunkRequest.Get(1, name), null) instanceof Reply.ChunkIs;
    }

    private List<ChunkHash> claim(Sender from) {
        var claim = new UploadClaim(ServiceIds.newId(from.member()), List.of(INPUT, RESULT));
        return claim.takenOverIn(ask(claim.toRequest(1), new Sender("ada", Share.PROGRAM)));
    }

    @Test
    void claim_ofAResultThatNamesOthersData_takesOverOnlyTheLendersOwnAndOnlyOnce() {
        assertThat(claim(cellar)).isEmpty();
        assertThat(claim(attic)).containsExactly(RESULT);
        assertThat(claim(attic)).isEmpty();
    }

    @Test
    void drop_byALender_removesOnlyItsOwnReferences() {
        ask(new ChunkRequest.Drop(1, List.of(INPUT, RESULT)), cellar);
        assertThat(List.of(INPUT, RESULT)).allMatch(this::has);

        ask(new ChunkRequest.Drop(1, List.of(INPUT, RESULT)), attic);
        assertThat(List.of(has(INPUT), has(RESULT))).containsExactly(true, false);
    }

    @Test
    void drop_afterALookupOfAMissingChunk_sparesALaterUpload() {
        ask(new ChunkRequest.Find(1, List.of(name(3))), cellar);
        ask(new ChunkRequest.Put(1, name(3), new byte[] {3}), attic);

        ask(new ChunkRequest.Drop(1, List.of(name(3))), cellar);

        assertThat(has(name(3))).isTrue();
    }

    @Test
    void drop_afterARestart_sparesWhatWasStoredBefore(@TempDir Path folder) {
        for (Sender member : List.of(new Sender("ada", Share.PROGRAM), new Sender("eve", Share.PROGRAM))) {
            service.close();
            service = new ChunkService(folder, Identity.ANONYMOUS);
            session = service.openClientSession(List::of);
            ask(new ChunkRequest.Put(1, INPUT, new byte[] {1}), member);
        }

        ask(new ChunkRequest.Drop(1, List.of(INPUT, INPUT)), new Sender("eve", Share.PROGRAM));

        assertThat(has(INPUT)).isTrue();
    }

    @Test
    void uploads_whenTheirJobHasEnded_areDeletedUnlessOthersHoldThem() {
        ask(new ChunkRequest.Find(1, List.of(INPUT, RESULT, name(4))), attic);
        ask(new ChunkRequest.Put(1, name(3), new byte[] {3}), cellar);
        ask(new ChunkRequest.Put(1, name(4), new byte[] {4}), null);

        attic.isJobOver.set(true);

        await().until(() -> !has(RESULT));
        assertThat(List.of(INPUT, name(3), name(4))).allMatch(this::has);
    }

    private static boolean tryAdd(MemberUploads uploads, Sender by, ChunkHash name, int length) {
        boolean hasRoom = uploads.hasRoom(by, List.of(name), any -> length, 100 * MIB);
        if (hasRoom) {
            uploads.add(by, name, length);
        }
        return hasRoom;
    }

    /** Adds chunks until one is refused, and returns their number. */
    private static int fill(MemberUploads uploads, Sender by, int length) {
        int count = 0;
        while (count < 1_000 && tryAdd(uploads, by, new ChunkHash(0, 0, 0, count), length)) {
            count++;
        }
        return count;
    }

    @Test
    void shares_ofOneLenderAndOfAll_areAQuarterAndAHalf() {
        var uploads = new MemberUploads();
        var third = new Sender("shed", Share.LENDER);
        assertThat(fill(uploads, attic, MIB)).isEqualTo(25);
        assertThat(fill(uploads, new Sender("attic", Share.LENDER), 1)).isZero();
        assertThat(fill(uploads, cellar, 1)).isEqualTo(25 * MIB / MemberUploads.MIN_CHARGE_BYTES);
        assertThat(fill(uploads, third, 1)).isZero();

        uploads.removeAll(attic);

        assertThat(fill(uploads, third, MIB)).isEqualTo(25);
    }

    @Test
    void shares_ofOneWorkerAndOfAllWithLenders_areAHalfAndThreeQuarters() {
        var uploads = new MemberUploads();
        uploads.add(new Sender("ada", Share.PROGRAM), INPUT, 90 * MIB);
        uploads.add(attic, INPUT, 10 * MIB);

        assertThat(fill(uploads, new Sender("rack", Share.WORKER), MIB)).isEqualTo(50);
        assertThat(fill(uploads, new Sender("desk", Share.WORKER), MIB)).isEqualTo(15);
        assertThat(fill(uploads, cellar, MIB)).isZero();
    }

    @Test
    void claim_ofAWorkersResult_makesRoomForTheNext() {
        var uploads = new MemberUploads();
        var rack = new Sender("rack", Share.WORKER);
        uploads.add(rack, RESULT, 50 * MIB);
        assertThat(tryAdd(uploads, rack, INPUT, MIB)).isFalse();

        var claim = new UploadClaim(ServiceIds.newId(rack.member()), List.of(RESULT));
        assertThat(uploads.claim(new Sender("ada", Share.PROGRAM), claim, any -> 50 * MIB))
                .containsExactly(RESULT);

        assertThat(tryAdd(uploads, rack, INPUT, MIB)).isTrue();
    }

    @Test
    void put_beyondTheShare_isRefusedWithTheReasonUnlessTheMemberSubmitsJobs() throws Exception {
        var rack = new Sender("rack", Share.WORKER);
        var ada = new Sender("ada", Share.PROGRAM);
        ChunkStore store = service.store();
        for (long i = 0; i <= store.capacity() / Integer.MAX_VALUE; i++) {
            store.uploads().add(rack, new ChunkHash(0, 0, 0, i), Integer.MAX_VALUE);
            store.uploads().add(ada, new ChunkHash(0, 0, 0, i), Integer.MAX_VALUE);
        }
        var put = new ChunkRequest.Put(1, name(3), new byte[] {3});

        assertThat(ask(put, rack))
                .isInstanceOfSatisfying(
                        Reply.Refused.class,
                        refused -> assertThat(refused.detail()).contains("rack", "50%", "disk space"));
        assertThat(has(name(3))).isFalse();
        assertThat(ask(put, ada)).isInstanceOf(Reply.Done.class);
    }
}
