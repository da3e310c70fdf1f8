package org.gridspace.worker.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.chunk.BlobClient;
import org.gridspace.client.chunk.BlobInputStream;
import org.gridspace.client.chunk.BlobOutputStream;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.wire.WireLimits;
import org.gridspace.worker.sandbox.TaskReply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResultAssemblerTest {
    private static final byte[] LONG = new byte[QueuedTaskEntry.MAX_BYTES + 1];

    private final List<Runnable> later = new ArrayList<>();
    private final ResultEntry entry = new ResultEntry();
    private SpaceServer server;
    private SpaceClient client;
    private BlobClient blobClient;

    @BeforeEach
    void start() throws IOException {
        server = SpaceServer.start(
                new SpaceServerConfig("results", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        client = SpaceClient.connect(server.address());
        blobClient = client.blobClient();
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private void read(BlobReference stored) throws IOException {
        try (BlobInputStream in = blobClient.read(stored)) {
            assertThat(in.readAllBytes()).isEqualTo(LONG);
        }
    }

    @Test
    void drop_longResultThatNobodyReads_leavesTheHosts() throws Exception {
        var parts = new ResultAssembler(blobClient, later::add, false, null);
        parts.finish(LONG, entry);
        parts.close();
        BlobReference stored = BlobReference.of(entry.value);
        read(stored);
        ResultAssembler.drop(entry, blobClient, later::add);
        later.forEach(Runnable::run);
        assertThatThrownBy(() -> read(stored)).hasMessageContaining("no longer have chunk");
    }

    @Test
    void close_taskKilledWithinItsResult_dropsWhatCameOfIt() throws Exception {
        var parts = new ResultAssembler(blobClient, later::add, false, null);
        parts.add(LONG);
        parts.close();
        later.forEach(Runnable::run);
        BlobReference same;
        try (BlobOutputStream out = blobClient.store()) {
            out.write(LONG);
            same = out.finish();
        }
        blobClient.drop(same); // the last reference, provided that close() released the other
        assertThatThrownBy(() -> read(same)).hasMessageContaining("no longer have chunk");
    }

    @ParameterizedTest
    @CsvSource({"0, storage_failed", "1, failed"})
    void result_thatIsNotStored_blamesTheStorageOnlyIfItFitsIntoACommit(int excessBytes, String kind) {
        var parts = new ResultAssembler(null, later::add, true, null); // stores no large result
        var reply = new TaskReply.Returned(new byte[WireLimits.FRAME_BYTES + excessBytes]);

        assertThat(new ResultEntryFactory(new QueuedTaskEntry(), "worker").of(reply, parts).kind)
                .isEqualTo(kind);
    }

    @Test
    void finish_subtaskWithALongResult_bringsNothingToTheHosts() {
        var parts = new ResultAssembler(null, later::add, true, null);
        parts.add(LONG);
        assertThatThrownBy(() -> parts.finish(new byte[1], entry)).hasMessageContaining("a subtask may return at most");
        parts.close();
        assertThat(later).isEmpty();
    }
}
