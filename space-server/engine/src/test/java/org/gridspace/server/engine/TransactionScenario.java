package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.TransactionEffect;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Request;

/** An {@link EngineScenario} that also records the transaction effects (external calls) that the engine requests. */
abstract class TransactionScenario extends EngineScenario {
    static final long SHARED = 1L << 41;
    static final long MINUTE = 60_000;

    final List<TransactionEffect> effects = new ArrayList<>();

    @Override
    CommandOutcome apply(Command command) {
        return engine.apply(command, now, new Recorder());
    }

    private final class Recorder implements Completions {
        @Override
        public void completed(Command.Origin request, CommandOutcome outcome) {
            completed.add(request.sequence() + ":" + text(outcome));
        }

        @Override
        public void onEffect(TransactionEffect effect) {
            effects.add(effect);
        }
    }

    /** Returns the effects recorded since the last call. */
    List<TransactionEffect> effects() {
        List<TransactionEffect> since = List.copyOf(effects);
        effects.clear();
        return since;
    }

    /** Makes the engine emit its pending effects again, and returns them. */
    List<TransactionEffect> retold() {
        engine.reemitEffects(new Recorder());
        return effects();
    }

    void done(Command command) {
        assertThat(apply(command)).isEqualTo(new CommandOutcome.Done());
    }

    void share(long number, long lease) {
        assertThat(apply(origin().asks(n -> new Request.Begin(n, number, lease))))
                .isInstanceOf(CommandOutcome.Begun.class);
    }

    void writeUnder(long transaction, String... fields) {
        assertThat(apply(origin().asks(n -> new Request.Write(n, transaction, entry(FOREVER, base, fields)))))
                .isInstanceOf(CommandOutcome.Written.class);
    }

    String takeUnder(long transaction) {
        return take(MatchKind.TAKE, transaction, base, null, null);
    }

    String readUnder(long transaction) {
        return take(MatchKind.READ, transaction, base, null, null);
    }

    CommandOutcome settle(long transaction, boolean commit, long waitMillis) {
        return apply(origin().asks(n -> new Request.Settle(n, transaction, commit, waitMillis)));
    }

    void refused(Command command, Refusal reason) {
        assertThat(apply(command))
                .isInstanceOfSatisfying(
                        CommandOutcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
    }

    void tick(long millis) {
        now += millis;
        apply(new ServiceCommand.Tick());
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
