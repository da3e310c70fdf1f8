package org.gridspace.server.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.gridspace.client.session.ChunkConnection;
import org.gridspace.client.session.Endpoint;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.Reply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChunkServiceTest {
    private static final byte[] SOME = {1, 2, 3};
    private static final ChunkHash NAME = ChunkHash.of(SOME);

    @TempDir
    private Path folder;

    private static CompletableFuture<Reply> ask(ChunkService.Session visitor, ChunkRequest request) {
        var answer = new CompletableFuture<Reply>();
        visitor.ask(request, answer::complete);
        return answer;
    }

    private static void assertRefused(Reply reply, Refusal reason, String detail) {
        assertThat(reply).isInstanceOfSatisfying(Reply.Refused.class, refused -> {
            assertThat(refused.reason()).isEqualTo(reason);
            assertThat(refused.detail()).contains(detail);
        });
    }

    /**
     * Writing to this directory throws an exception other than {@code IOException}.
     */
    @Test
    void ask_folderThrowsWhatNobodyExpects_isRefusedWithTheReason() throws Exception {
        Path unwritable = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/pieces");
        try (ChunkService desk = new ChunkService(unwritable, Identity.ANONYMOUS);
                ChunkService.Session visitor = desk.openClientSession(List::of)) {
            assertRefused(
                    ask(visitor, new ChunkRequest.Put(1, NAME, SOME)).get(),
                    Refusal.LIMIT,
                    "ReadOnlyFileSystemException");
        }
    }

    @Test
    void ask_deskIsClosed_sendsTheClientToAnotherHost() throws Exception {
        ChunkService desk = new ChunkService(folder, Identity.ANONYMOUS);
        ChunkService.Session visitor = desk.openClientSession(List::of);
        desk.close();
        assertRefused(
                ask(visitor, new ChunkRequest.Get(1, NAME)).get(), Refusal.UNREACHABLE, "the host is shutting down");
    }

    @Test
    void get_chunkMayBeAtAHostThatIsAway_isNotCalledGone() throws Exception {
        SpaceServer away = SpaceServer.start(
                new SpaceServerConfig("away", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        away.close();
        Endpoint place =
                new Endpoint("127.0.0.1", away.address().port(), away.address().spaceId(), "away");
        try (ChunkService desk = new ChunkService(folder, Identity.ANONYMOUS);
                ChunkService.Session visitor = desk.openClientSession(() -> List.of(place));
                ChunkService.Session alone = desk.openClientSession(List::of)) {
            assertRefused(
                    ask(visitor, new ChunkRequest.Get(1, NAME)).get(),
                    Refusal.UNREACHABLE,
                    "other hosts are unreachable");
            assertThat(ask(alone, new ChunkRequest.Get(2, NAME)).get())
                    .isEqualTo(new Reply.ChunksMissing(2, List.of(NAME)));
        }
    }

    @Test
    void getAny_chunkWasDropped_tellsEveryWorkerThatItIsMissing() throws Exception {
        try (ChunkService service = new ChunkService(folder, Identity.ANONYMOUS);
                ChunkService.Session session = service.openClientSession(List::of)) {
            var check = new ChunkRequest.GetAny(2, List.of(NAME), 3_600_000);
            ask(session, new ChunkRequest.Put(1, NAME, SOME)).get();
            assertThat(ask(session, check).get()).isInstanceOf(Reply.ChunkIs.class);
            assertThat(ask(session, check).get()).isInstanceOf(Reply.Done.class);

            ask(session, new ChunkRequest.Drop(3, List.of(NAME))).get();

            assertThat(ask(session, check).get()).isInstanceOf(Reply.ChunksMissing.class);
            assertThat(ask(session, check).get()).isInstanceOf(Reply.ChunksMissing.class);
        }
    }

    /** Otherwise, two hosts that send each other a request at the same time would deadlock. */
    @Test
    void ask_allClientsWaitForOtherHosts_hostsAreAnswered() throws Exception {
        var released = new CountDownLatch(1);
        try (ChunkService desk = new ChunkService(folder, Identity.ANONYMOUS);
                ChunkService.Session host = desk.openHostSession()) {
            List<CompletableFuture<Reply>> waiting = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                ChunkService.Session client = desk.openClientSession(() -> {
                    try {
                        released.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    return List.of();
                });
                waiting.add(ask(client, new ChunkRequest.Put(1, NAME, SOME)));
            }
            assertThat(ask(host, new ChunkRequest.Put(2, NAME, SOME)).get()).isEqualTo(new Reply.Done(2));
            assertThat(waiting).noneMatch(CompletableFuture::isDone);
            released.countDown();
            for (CompletableFuture<Reply> each : waiting) {
                assertThat(each.get()).isEqualTo(new Reply.Done(1));
            }
        }
    }

    /** The new host learns of both references to the chunk, so the chunk remains when one of them is dropped. */
    @Test
    void find_otherHostIsNew_getsTheChunkAndTheWishesForIt() throws Exception {
        SpaceServer other = SpaceServer.start(
                new SpaceServerConfig("new", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        Endpoint place = new Endpoint(
                "127.0.0.1", other.address().port(), other.address().spaceId(), "new");
        try (ChunkService desk = new ChunkService(folder, Identity.ANONYMOUS);
                ChunkService.Session before = desk.openClientSession(List::of);
                ChunkService.Session after = desk.openClientSession(() -> List.of(place));
                ChunkConnection line = ChunkConnection.openBetweenHosts(place, Identity.ANONYMOUS)) {
            ask(before, new ChunkRequest.Put(1, NAME, SOME)).get();
            ask(after, new ChunkRequest.Find(2, List.of(NAME))).get();
            ask(after, new ChunkRequest.Drop(3, List.of(NAME))).get();
            assertThat(line.ask(number -> new ChunkRequest.Get(number, NAME)).answer())
                    .isInstanceOf(Reply.ChunkIs.class);
            ask(after, new ChunkRequest.Drop(4, List.of(NAME))).get();
            assertThat(line.ask(number -> new ChunkRequest.Get(number, NAME)).answer())
                    .isInstanceOf(Reply.ChunksMissing.class);
        } finally {
            other.close();
        }
    }

    @Test
    void get_ownDiskCannotReadIt_comesFromTheOtherHost() throws Exception {
        SpaceServer other = SpaceServer.start(
                new SpaceServerConfig("good", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        Endpoint place = new Endpoint(
                "127.0.0.1", other.address().port(), other.address().spaceId(), "good");
        try (ChunkService desk = new ChunkService(folder, Identity.ANONYMOUS);
                ChunkService.Session visitor = desk.openClientSession(() -> List.of(place))) {
            ask(visitor, new ChunkRequest.Put(1, NAME, SOME)).get();
            String hex = NAME.toString();
            Path file = folder.resolve(hex.substring(0, 2)).resolve(hex);
            Files.delete(file);
            Files.createDirectory(file); // a directory cannot be read as a file
            assertThat(ask(visitor, new ChunkRequest.Get(2, NAME)).get()).isInstanceOf(Reply.ChunkIs.class);
        } finally {
            other.close();
        }
    }
}
