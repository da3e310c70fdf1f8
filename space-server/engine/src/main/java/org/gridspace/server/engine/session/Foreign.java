package org.gridspace.server.engine.session;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.SpaceTime;
import org.jspecify.annotations.Nullable;

/** What the space knows of another manager's transaction. */
public final class Foreign {
    private static final long NEVER = SpaceTime.NEVER;

    private final Form form;
    private @Nullable Name name;
    private long crashCount;
    private int polls;
    private boolean asking;
    private long silentSinceMillis = NEVER;
    private final List<Command.Origin> joiners = new ArrayList<>();

    /** A transaction as a client has sent it; one transaction may come in several forms. Nobody changes the bytes. */
    public record Form(ByteBuffer manager, long transaction) {
        public Form(byte[] manager, long transaction) {
            this(ByteBuffer.wrap(manager), transaction);
        }

        public byte[] bytes() {
            return manager.array();
        }
    }

    /** The one name of a transaction: its manager's, however it was sent, and its number there. */
    public record Name(String manager, long transaction) {}

    public Foreign(Form form) {
        this.form = form;
    }

    /** What is known at one moment. */
    public record Frozen(
            Form form,
            @Nullable Name name,
            long crashCount,
            int polls,
            boolean asking,
            long silentSinceMillis,
            List<Command.Origin> joiners) {}

    public Frozen freeze() {
        return new Frozen(form, name, crashCount, polls, asking, silentSinceMillis, List.copyOf(joiners));
    }

    public static Foreign restored(Frozen was) {
        var foreign = new Foreign(was.form());
        foreign.name = was.name();
        foreign.crashCount = was.crashCount();
        foreign.polls = was.polls();
        foreign.asking = was.asking();
        foreign.silentSinceMillis = was.silentSinceMillis();
        foreign.joiners.addAll(was.joiners());
        return foreign;
    }

    public Form form() {
        return form;
    }

    public byte[] manager() {
        return form.manager.array();
    }

    /** Null until the manager was identified. */
    public @Nullable Name name() {
        return name;
    }

    public void identify(Name its, long count) {
        name = its;
        crashCount = count;
    }

    /** What the space told the manager when it joined. */
    public long crashCount() {
        return crashCount;
    }

    /** Requests that wait until the space has joined. */
    public List<Command.Origin> joiners() {
        return joiners;
    }

    /** Whether the manager was asked and hasn't answered. */
    public boolean isAsking() {
        return asking;
    }

    public void ask() {
        asking = true;
    }

    /** The manager has answered: what it says is still open. */
    public void heard() {
        asking = false;
        silentSinceMillis = NEVER;
    }

    /** The manager didn't answer. Answers for how long it hasn't. */
    public long missed(long nowMillis) {
        asking = false;
        silentSinceMillis = Math.min(silentSinceMillis, nowMillis);
        return nowMillis - silentSinceMillis;
    }

    /** From now on questions follow each other quickly again. */
    public void startAnew() {
        polls = 0;
    }

    /** How long to wait before the next question. */
    public long pause(Polling polling) {
        long doubled = polling.firstMillis() << Math.min(polls++, 20);
        long longest = silentSinceMillis == NEVER
                ? polling.longestMillis()
                : Math.min(polling.longestMillis(), Math.max(1, polling.patienceMillis() / 4));
        return Math.min(doubled, longest);
    }
}
