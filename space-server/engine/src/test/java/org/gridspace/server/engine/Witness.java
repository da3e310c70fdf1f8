package org.gridspace.server.engine;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.Completions;
import org.gridspace.server.engine.command.TransactionEffect;

/** Applies commands to an engine and records all of its output. */
final class Witness implements Completions {
    private final List<String> said = new ArrayList<>();

    /** Applies a command and returns the engine's output in order, followed by the time of its next deadline. */
    static List<String> apply(SpaceEngine engine, Command command, long nowMillis) {
        var witness = new Witness();
        CommandOutcome outcome = engine.apply(command, nowMillis, witness);
        witness.said.add(Deep.text(outcome));
        witness.said.add("next at " + engine.nextDeadlineMillis());
        return witness.said;
    }

    /** Returns the effects that the engine emits again for a new leader. */
    static List<String> retold(SpaceEngine engine) {
        var witness = new Witness();
        engine.reemitEffects(witness);
        return witness.said;
    }

    @Override
    public void completed(Command.Origin request, CommandOutcome outcome) {
        said.add(Deep.text(request) + Deep.text(outcome));
    }

    @Override
    public void onEvent(Event event) {
        said.add(Deep.text(event));
    }

    @Override
    public void adopt(Adoption adoption) {
        said.add(Deep.text(adoption));
    }

    @Override
    public void onEffect(TransactionEffect effect) {
        said.add(Deep.text(effect));
    }
}
