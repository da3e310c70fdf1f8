package org.gridspace.server.access;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.gridspace.access.AccessRules;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.Role;
import org.gridspace.server.contract.Note;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a member that has reached its quotas, and its effect on another member. */
class LimitsTest {
    private static final long LONG = 600_000;
    private static final Note ANY = new Note();

    private KeyedSpace keyed;
    private MemberCredentials adasKeys;
    private SpaceClient ada;
    private SpaceClient bob;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        keyed = new KeyedSpace(folder, "127.0.0.1");
        adasKeys = keyed.grid().member("ada", Role.USER);
        bob = keyed.connect(keyed.grid().member("bob", Role.USER));
        done(bob.census());
        ada = keyed.connect(adasKeys);
        done(ada.census());
    }

    @AfterEach
    void stop() throws Exception {
        keyed.close();
    }

    private static <T> T done(Future<T> future) throws Exception {
        return future.get(2, MINUTES);
    }

    private void limit(String line) throws Exception {
        done(keyed.admin().queries().access(AccessRules.DEFAULT.text() + line + " render"));
    }

    private static void assertRefused(Future<?> future, String who, String limit) {
        assertThatThrownBy(() -> done(future))
                .hasMessageContaining(who + " would exceed the limit " + limit + " in the space render");
    }

    private static long written(SpaceClient client, int tried) {
        return IntStream.range(0, tried)
                .mapToObj(i -> client.write(new Note("a", i), LONG).handle((lease, refusal) -> refusal == null))
                .toList()
                .stream()
                .filter(CompletableFuture::join)
                .count();
    }

    @Test
    void entries_ofAllItsSessions_countUntilAnybodyTakesThem() throws Exception {
        assertThat(written(ada, 4)).isEqualTo(4);
        limit("ada entries=10");
        assertThat(written(keyed.connect(adasKeys), 100)).isEqualTo(6);
        assertRefused(ada.write(new Note("a", 1), LONG), "ada (user)", "entries=10");
        assertThat(written(bob, 100)).isEqualTo(100);
        done(bob.take(ANY, 0).future());
        assertThat(written(ada, 100)).isOne();
    }

    @Test
    void bytes_beyondTheLimit_areRefusedWhileLessStillFits() throws Exception {
        limit("role user bytes=1m");
        var large = new Note("x".repeat(600 << 10), 1);
        done(ada.write(large, LONG));
        assertRefused(ada.write(large, LONG), "ada (user)", "bytes=1048576");
        assertThat(written(ada, 10)).isEqualTo(10);
        done(bob.write(large, LONG));
    }

    @Test
    void entriesInAll_reached_stillLetATakerCommitItsResult() throws Exception {
        limit("in all entries=8");
        assertThat(written(ada, 5) + written(bob, 5)).isEqualTo(8);
        assertRefused(bob.write(new Note("a", 1), LONG), "all members together", "entries=8");
        var held = done(bob.takeHeld(ANY, 0, LONG).future()).orElseThrow();
        done(held.commit(List.of(new Note("result", 1)), LONG));
        assertThat(done(ada.read(new Note("result", null), 0).future())).isPresent();
    }

    @Test
    void blocked_beyondTheLimit_isRefusedUnlessItFindsSomething() throws Exception {
        limit("ada blocked=2");
        var first = ada.take(new Note("first", null), LONG).future();
        ada.take(new Note("second", null), LONG);
        assertRefused(ada.take(ANY, LONG).future(), "ada (user)", "blocked=2");
        done(bob.write(new Note("there", 1), LONG));
        assertThat(done(ada.take(ANY, LONG).future())).isPresent();

        done(bob.write(new Note("first", 1), LONG));
        assertThat(done(first)).isPresent();
        assertThat(done(ada.take(ANY, 1).future())).isEmpty();
    }

    @Test
    void registrations_beyondTheLimit_areRefusedUntilOneEnds() throws Exception {
        limit("ada registrations=1");
        RemoteSpace space = keyed.proxy(adasKeys);
        keyed.closing(space.client());
        var first = space.notify(ANY, null, event -> {}, LONG, null);
        assertThatThrownBy(() -> space.notify(ANY, null, event -> {}, LONG, null))
                .hasMessageContaining("registrations=1");
        first.getLease().cancel();
        assertThat(space.notify(ANY, null, event -> {}, LONG, null)).isNotNull();
    }

    @Test
    void connections_beyondTheLimit_areRefusedButNoAdministrators() throws Exception {
        limit("ada connections=2 render\nin all connections=4");
        SpaceClient second = keyed.connect(adasKeys);
        done(second.census());
        assertThatThrownBy(() -> done(keyed.connect(adasKeys).census()))
                .hasMessageContaining("ada (user) would exceed the limit connections=2");
        second.close();
        await().ignoreExceptions().until(() -> done(keyed.connect(adasKeys).census()) != null);
        assertThat(done(keyed.connect(keyed.grid().admin()).census())).isNotNull();
    }

    @Test
    void rate_exceeded_delaysItsRequestsAndLosesNone() throws Exception {
        limit("ada rate=200 requests=1");
        long begin = System.nanoTime();
        assertThat(written(ada, 400)).isEqualTo(400);
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(Duration.ofMillis(900));
    }

    @Test
    void rate_ofOneMemberWithALongQueue_holdsUpNobodyElseAndEndsWithItsLine() throws Exception {
        limit("ada rate=5");
        var writes = IntStream.range(0, 5_000)
                .mapToObj(i -> ada.write(new Note("b", i), LONG))
                .toList();
        assertThat(written(bob, 1_000)).isEqualTo(1_000);
        assertThat(writes.get(4_999)).isNotDone();
        limit("ada rate=none");
        assertThat(done(writes.get(4_999))).isNotNull();
    }
}
