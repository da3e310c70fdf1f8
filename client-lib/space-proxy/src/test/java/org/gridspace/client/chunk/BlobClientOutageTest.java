package org.gridspace.client.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.gridspace.client.session.ScriptedHost;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BlobClientOutageTest {
    private static final byte[] SOME = {1, 2, 3};
    private static final BlobReference STORED = new BlobReference(SOME.length, ChunkHash.of(SOME));

    private final AtomicLong nowNanos = new AtomicLong();
    /** The hosts that successive connections reach. The last host serves all further connections. */
    private final Deque<ScriptedHost> hosts = new ArrayDeque<>();

    private final BlobClient blobClient = new BlobClient(
            () -> {
                if (hosts.isEmpty()) {
                    throw new IOException("nobody is there");
                }
                return (hosts.size() > 1 ? hosts.remove() : hosts.element()).connect();
            },
            new RetryClock() {
                @Override
                public long nanoTime() {
                    return nowNanos.get();
                }

                @Override
                public void pause(long nanos) {
                    nowNanos.addAndGet(nanos);
                }
            });

    private ScriptedHost host(Function<ChunkRequest, @Nullable Reply> script) {
        var host = new ScriptedHost(nowNanos, script);
        hosts.add(host);
        return host;
    }

    private static Reply healthy(ChunkRequest request) {
        if (request instanceof ChunkRequest.Get) {
            return new Reply.ChunkIs(request.sequence(), SOME);
        }
        return request instanceof ChunkRequest.Find
                ? new Reply.ChunksMissing(request.sequence(), List.of())
                : new Reply.Done(request.sequence());
    }

    private byte[] read() throws IOException {
        try (BlobInputStream in = blobClient.read(STORED)) {
            return in.readAllBytes();
        }
    }

    private Duration passed() {
        return Duration.ofNanos(nowNanos.get());
    }

    @Test
    void read_hostFreezes_goesOnAtTheNextOneWithinSeconds() throws IOException {
        host(request -> null);
        host(BlobClientOutageTest::healthy);
        assertThat(read()).isEqualTo(SOME);
        assertThat(passed()).isLessThan(Duration.ofSeconds(20));
    }

    /** The other idle connections lead to the same frozen host, so they must not be tried. */
    @Test
    void read_hostFreezesThatHasBeenUsed_asksItOnNoOtherLine() throws IOException {
        boolean[] frozen = new boolean[1];
        host(request -> frozen[0] ? null : healthy(request));
        host(request -> frozen[0] ? null : healthy(request));
        host(BlobClientOutageTest::healthy);
        try (BlobInputStream one = blobClient.read(STORED);
                BlobInputStream other = blobClient.read(STORED)) {
            assertThat(one.readAllBytes()).isEqualTo(other.readAllBytes());
        }
        frozen[0] = true;
        assertThat(read()).isEqualTo(SOME);
        assertThat(passed()).isLessThan(Duration.ofSeconds(20));
    }

    @Test
    void read_hostNeedsAnotherThatIsOutOfReach_asksAgain() throws IOException {
        host(request -> new Reply.Refused(request.sequence(), Refusal.UNREACHABLE, "not now"));
        host(BlobClientOutageTest::healthy);
        assertThat(read()).isEqualTo(SOME);
    }

    @Test
    void read_nobodyIsThere_failsAfterHalfAMinute() {
        assertThatThrownBy(this::read).hasMessage("nobody is there");
        assertThat(passed()).isBetween(Duration.ofSeconds(30), Duration.ofSeconds(40));
    }

    @Test
    void read_clientIsClosed_failsAtOnce() {
        blobClient.close();
        assertThatThrownBy(this::read).hasMessageEndingWith("the client is closed");
        assertThat(passed()).isZero();
    }

    @Test
    void read_forSomebodyWhoCannotDoWithout_goesOnAsLongAsHeSays() {
        assertThatThrownBy(() -> {
                    try (BlobInputStream in = blobClient.read(
                            STORED, troubled -> troubled < Duration.ofHours(1).toNanos())) {
                        in.readAllBytes();
                    }
                })
                .hasMessage("nobody is there");
        assertThat(passed()).isGreaterThanOrEqualTo(Duration.ofHours(1));
    }

    /** The first request may have been executed, so a retry could drop another client's reference to the chunk. */
    @Test
    void drop_lineBreaksBeforeTheAnswer_isNotRepeated() {
        ScriptedHost breaking = host(request -> {
            throw new IllegalStateException("breaks");
        });
        ScriptedHost next = host(BlobClientOutageTest::healthy);
        assertThatThrownBy(() -> blobClient.drop(STORED)).isInstanceOf(IOException.class);
        assertThat(breaking.heard()).hasSize(1);
        assertThat(next.heard()).isEmpty();
    }
}
