package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;

/**
 * Base class for tests of scoped sessions. Provides an engine in which a worker's session holds a task of job A, and a
 * scoped session opened for that task.
 */
abstract class ScopeScenario extends EngineScenario {
    static final EntryType TASK = new EntryType(List.of(level("Task", "job", "name")));
    static final EntryType NOTE = new EntryType(List.of(level("Note", "job", "text")));
    static final EntryType PLAIN = new EntryType(List.of(level("Plain", "text")));
    static final EntryType JOBLESS_PARENT = new EntryType(List.of(level("Plain", "text"), level("Own", "job")));
    static final long LONGEST = 60_000;

    int task;
    int note;
    int plain;
    long worker;
    long hold;
    long scoped;
    /** Type IDs as the scoped session sees them. */
    int scopedTask;

    int scopedNote;
    private long scopedSequence;

    ScopeScenario() {}

    ScopeScenario(EngineLimits limits) {
        super(limits);
    }

    @BeforeEach
    void openScope() {
        task = define(TASK);
        note = define(NOTE);
        plain = define(PLAIN);
        worker = session;
        write(task, "A", "1");
        hold = hold(task, "A", "1");
        scoped = scope(100, hold);
        scopedTask = defineIn(scoped, TASK);
        scopedNote = defineIn(scoped, NOTE);
    }

    /** Takes an entry as a held entry of the worker, and returns the transaction that holds it. */
    long hold(int type, String... fields) {
        CommandOutcome outcome = apply(match(MatchKind.TAKE, 0, 0, 1_000_000, type, fields));
        return ((CommandOutcome.Found) outcome).transaction();
    }

    /** Opens a scoped session for an entry that the worker holds, attaches to it, and returns its number. */
    long scope(long id, long under) {
        assertThat(openScope(id, under, "job")).isEqualTo(new CommandOutcome.Done());
        return ((CommandOutcome.SessionOpened) apply(new ServiceCommand.AttachSession(new SessionId(id, id), 0)))
                .session();
    }

    CommandOutcome openScope(long id, long under, String field) {
        return apply(origin().asks(n -> new Request.OpenScope(n, id, id, 10_000, under, field, LONGEST)));
    }

    int defineIn(long number, EntryType type) {
        return ((CommandOutcome.TypeDefined) apply(new IdempotentCommand.DefineType(number, type))).typeId();
    }

    /** Returns the origin for a new request in the scoped session. */
    Command.Origin inside() {
        return inside(scoped);
    }

    Command.Origin inside(long number) {
        return new Command.Origin(number, 1_000_000 + ++scopedSequence);
    }

    CommandOutcome writeInside(int type, String... fields) {
        return apply(inside().asks(n -> new Request.Write(n, 0, entry(FOREVER, type, fields))));
    }

    CommandOutcome matchInside(MatchKind kind, long timeout, int type, String... fields) {
        return apply(inside().asks(n -> new Request.Match(n, kind, 0, template(type, fields), timeout, 0)));
    }

    static void assertRefused(CommandOutcome outcome, Refusal reason) {
        assertThat(outcome).isInstanceOf(CommandOutcome.Refused.class);
        assertThat(((CommandOutcome.Refused) outcome).reason()).isEqualTo(reason);
    }

    static void assertOutOfScope(CommandOutcome outcome) {
        assertRefused(outcome, Refusal.OUT_OF_SCOPE);
    }
}
