package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.server.engine.session.SharedScopeState;
import org.gridspace.server.engine.work.ScopedCommandFilter;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the locks of scoped sessions. Each scope has its own namespace, which is invisible from outside. */
class EngineScopeLockTest extends ScopeScenario {
    private static final String SCENE = "scene";

    private long sibling;
    private long stranger;
    private long siblingsHold;

    @BeforeEach
    void openOthers() {
        write(task, "A", "2");
        siblingsHold = hold(task, "A", "2");
        sibling = scope(200, siblingsHold);
        write(task, "B", "1");
        stranger = scope(300, hold(task, "B", "1"));
    }

    private CommandOutcome acquire(long of, long timeout) {
        return apply(inside(of).asks(n -> new Request.AcquireLock(n, SCENE, timeout)));
    }

    private static long granted(CommandOutcome outcome) {
        return ((CommandOutcome.LockGranted) outcome).token();
    }

    private CommandOutcome release(long of, long token) {
        return apply(inside(of).asks(n -> new Request.ReleaseLock(n, SCENE, token)));
    }

    @Test
    void lock_excludesSessionsOfItsScope_andNobodyElse() {
        long token = granted(acquire(scoped, 0));
        assertThat(acquire(sibling, 0)).isEqualTo(new CommandOutcome.NothingFound());
        granted(acquire(stranger, 0));
        granted(apply(origin().asks(n -> new Request.AcquireLock(n, SCENE, 0))));
        assertThat(acquire(sibling, FOREVER)).isEqualTo(new CommandOutcome.Blocked());
        assertThat(release(scoped, token)).isEqualTo(new CommandOutcome.Done());
        assertThat(completed).hasSize(1).first().asString().contains("LockGranted");
    }

    @Test
    void lock_isFreeWhenTheHoldEnds() {
        granted(acquire(scoped, 0));
        acquire(sibling, FOREVER);
        apply(origin().asks(n -> new Request.Abort(n, hold)));
        assertThat(completed).hasSize(1).first().asString().contains("LockGranted");
    }

    @Test
    void lock_isShownToNobody() {
        long before = engine.state().store().lastId();
        granted(acquire(scoped, 0));
        assertThat(engine.state().store().lastId()).isEqualTo(before);
        assertThat(engine.state().locks().common().all()).isEmpty();
        assertThat(engine.state().locks().common().lastToken()).isZero();
    }

    @Test
    void tokens_sayNothingOfOthers_andGrow() {
        long first = granted(acquire(scoped, 0));
        for (int i = 0; i < 5; i++) {
            release(stranger, granted(acquire(stranger, 0)));
        }
        release(scoped, first);
        assertThat(granted(acquire(sibling, 0))).isEqualTo(first + 1);
    }

    @Test
    void tokens_growInAScopeThatWasForgotten() {
        long last = granted(acquire(stranger, 0));
        apply(new IdempotentCommand.CloseSession(stranger));
        write(task, "B", "2");
        assertThat(granted(acquire(scope(301, hold(task, "B", "2")), 0))).isGreaterThan(last);
        for (int i = 0; i < 3; i++) {
            now += 6_000;
            write(task, "C", "1");
        }
        scope(302, hold(task, "C", "1")); // triggers the cleanup of other scopes
        assertThat(engine.state().scopes().ledgers()).doesNotContainKey(SharedScopeState.Key.of("job", bytes("B")));
    }

    @Test
    void token_ofAnotherSession_isOfNoUse() {
        long token = granted(acquire(scoped, 0));
        assertRefused(release(sibling, token), Refusal.LOCK_LOST);
        assertRefused(release(stranger, token), Refusal.LOCK_LOST);
        granted(apply(origin().asks(n -> new Request.AcquireLock(n, "other", 0))));
        long common = granted(apply(origin().asks(n -> new Request.AcquireLock(n, SCENE, 0))));
        assertThat(common).isNotEqualTo(token);
        assertRefused(release(scoped, common), Refusal.LOCK_LOST);
        assertRefused(apply(origin().asks(n -> new Request.ReleaseLock(n, SCENE, token))), Refusal.LOCK_LOST);
    }

    @Test
    void everythingElseAboutLocks_isOutOfScope() {
        long token = granted(acquire(scoped, 0));
        assertOutOfScope(apply(inside().asks(n -> new Request.AwaitSignal(n, SCENE, token, "full", 1))));
        assertOutOfScope(apply(inside().asks(n -> new Request.Signal(n, SCENE, token, "full", true))));
        var write = inside().asks(n -> new Request.Write(n, 0, entry(FOREVER, scopedNote, "A", "guarded")));
        assertOutOfScope(apply(Asked.guarded(List.of(new Request.Guard(SCENE, token)), write)));
    }

    @Test
    void locks_areBounded_forEachScopeByItself() {
        for (int i = 0; i < SharedScopeState.MAX_LOCKS; i++) {
            Command.Origin request = inside();
            String lock = "lock " + i;
            granted(apply(request.asks(n -> new Request.AcquireLock(n, lock, 0))));
            apply(new IdempotentCommand.Acknowledge(scoped, request.sequence(), new long[0]));
        }
        assertRefused(acquire(sibling, 0), Refusal.LIMIT);
        granted(acquire(stranger, 0));
    }

    @Test
    void waitsForLocks_countAsWaits() {
        granted(acquire(sibling, 0));
        for (int i = 0; i < ScopedCommandFilter.MAX_WAITS; i++) {
            assertThat(acquire(scoped, FOREVER)).isEqualTo(new CommandOutcome.Blocked());
        }
        assertRefused(acquire(scoped, FOREVER), Refusal.LIMIT);
        assertRefused(matchInside(MatchKind.TAKE, FOREVER, scopedNote, "A", "never"), Refusal.LIMIT);
    }

    @Test
    void image_keepsLocksOfScopesApart() throws Exception {
        long token = granted(acquire(scoped, 0));
        granted(acquire(stranger, 0));
        acquire(sibling, FOREVER);
        granted(apply(origin().asks(n -> new Request.AcquireLock(n, SCENE, 0))));
        byte[] image = Images.of(engine);
        SpaceEngine restored = Images.restore(image, new FieldHash(5), EngineLimits.DEFAULT);
        SpaceInvariants.check(restored);
        assertThat(Images.of(restored)).isEqualTo(image);
        var release = inside().asks(n -> new Request.ReleaseLock(n, SCENE, token));
        assertThat(Witness.apply(restored, release, now))
                .isEqualTo(Witness.apply(engine, release, now))
                .anyMatch(said -> said.contains("LockGranted"));
    }
}
