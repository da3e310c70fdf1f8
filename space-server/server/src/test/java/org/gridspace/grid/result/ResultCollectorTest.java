package org.gridspace.grid.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.SpaceClient;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.job.ResultEntry;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.junit.jupiter.api.Test;

class ResultCollectorTest {
    /** With a pause after each undecodable result, these would take longer than a master waits for its space. */
    private static final int UNDECODABLE = 2_000;

    private static PackedEntry withNumberAsMessage(ResultEntry result) {
        PackedEntry packed = new EntryCodec().pack(result);
        List<String> names =
                packed.type().fields().stream().map(EntryType.Field::name).toList();
        byte[][] values = PackedFields.unpack(packed.fields(), names.size());
        values[names.indexOf("message")] = values[names.indexOf("number")];
        return new PackedEntry(packed.type(), PackedFields.pack(values));
    }

    @Test
    void undecodableResults_areSkipped() throws Exception {
        UUID job = UUID.randomUUID();
        var config = new SpaceServerConfig("results", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard());
        try (SpaceServer server = SpaceServer.start(config);
                SpaceClient client = SpaceClient.connect(server.address())) {
            PackedEntry wrong = withNumberAsMessage(ResultEntry.of(job, 0, ResultEntry.Kind.RETURNED));
            for (int i = 0; i < UNDECODABLE; i++) {
                client.writePacked(wrong, 60_000);
            }
            client.write(ResultEntry.of(job, 1, ResultEntry.Kind.RETURNED), 60_000)
                    .get();
            var first = new CompletableFuture<ResultEntry>();
            var collector = new ResultCollector(
                    client, job, "job", result -> () -> first.complete(result), first::completeExceptionally);
            collector.start();
            try {
                assertThat(first.get(20, TimeUnit.SECONDS).number).isEqualTo(1);
            } finally {
                collector.stop();
            }
        }
    }
}
