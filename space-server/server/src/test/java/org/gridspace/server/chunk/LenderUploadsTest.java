package org.gridspace.server.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gridspace.client.session.Endpoint;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.keys.ServiceIds;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.wire.PieceRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.UploadClaim;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LenderUploadsTest {
    private static final int MIB = 1 << 20;
    private static final ChunkHash INPUT = name(1);
    private static final ChunkHash RESULT = name(2);

    private final Lender attic = new Lender("attic", new AtomicBoolean());
    private final Lender cellar = new Lender("cellar", new AtomicBoolean());
    private ChunkService service;
    private ChunkService.Session session;

    private record Lender(String name, AtomicBoolean isJobOver) implements LenderUploads.Uploader {
        @Override
        public Member member() {
            return new Member("lab", name, Set.of(Role.LENDER), name);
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
        ask(new PieceRequest.Put(1, INPUT, new byte[] {1}), null);
        ask(new PieceRequest.Put(2, RESULT, new byte[] {2}), attic);
    }

    @AfterEach
    void stop() {
        service.close();
    }

    private static ChunkHash name(int content) {
        return ChunkHash.of(new byte[] {(byte) content});
    }

    private Reply ask(PieceRequest request, Lender lender) {
        var reply = new CompletableFuture<Reply>();
        session.ask(request, lender, reply::complete);
        return reply.join();
    }

    private boolean has(ChunkHash name) {
        return ask(new PieceRequest.Get(1, name), null) instanceof Reply.PieceIs;
    }

    private List<ChunkHash> claim(Lender from) {
        var claim = new UploadClaim(ServiceIds.newId(from.member()), List.of(INPUT, RESULT));
        return claim.takenOverIn(ask(claim.toRequest(1), null));
    }

    @Test
    void claim_ofAResultThatNamesOthersData_takesOverOnlyTheLendersOwnAndOnlyOnce() {
        assertThat(claim(cellar)).isEmpty();
        assertThat(claim(attic)).containsExactly(RESULT);
        assertThat(claim(attic)).isEmpty();
    }

    @Test
    void drop_byALender_removesOnlyItsOwnReferences() {
        ask(new PieceRequest.Drop(1, List.of(INPUT, RESULT)), cellar);
        assertThat(List.of(INPUT, RESULT)).allMatch(this::has);

        ask(new PieceRequest.Drop(1, List.of(INPUT, RESULT)), attic);
        assertThat(List.of(has(INPUT), has(RESULT))).containsExactly(true, false);
    }

    @Test
    void upload_afterALookupOfUnknownSize_isChargedInFull() {
        var uploads = new LenderUploads();
        uploads.tryAdd(attic, INPUT, 0, 4 * MIB);
        uploads.tryAdd(attic, INPUT, MIB, 4 * MIB);

        assertThat(uploads.tryAdd(attic, RESULT, 1, 4 * MIB)).isFalse();
    }

    @Test
    void uploads_whenTheirJobHasEnded_areDeletedUnlessOthersHoldThem() {
        ask(new PieceRequest.Find(1, List.of(INPUT, RESULT, name(4))), attic);
        ask(new PieceRequest.Put(1, name(3), new byte[] {3}), cellar);
        ask(new PieceRequest.Put(1, name(4), new byte[] {4}), null);

        attic.isJobOver.set(true);

        await().until(() -> !has(RESULT));
        assertThat(List.of(INPUT, name(3), name(4))).allMatch(this::has);
    }

    @Test
    void shares_ofOneLenderAndOfAll_areAQuarterAndAHalf() {
        var uploads = new LenderUploads();
        var third = new Lender("shed", new AtomicBoolean());
        for (int i = 0; i < 10; i++) {
            assertThat(uploads.tryAdd(attic, name(i), MIB, 40 * MIB)).isTrue();
        }
        assertThat(uploads.tryAdd(new Lender("attic", new AtomicBoolean()), name(10), 1, 40 * MIB))
                .isFalse();
        for (int i = 0; i < 10 * MIB / LenderUploads.MIN_CHARGE_BYTES; i++) {
            assertThat(uploads.tryAdd(cellar, name(i), 1, 40 * MIB)).isTrue();
        }
        assertThat(uploads.tryAdd(third, name(0), 1, 40 * MIB)).isFalse();

        uploads.removeAll(attic);

        assertThat(uploads.tryAdd(third, name(0), MIB, 40 * MIB)).isTrue();
    }
}
