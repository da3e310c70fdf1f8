package org.gridspace.server.engine.session;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.SpaceTime;
import org.jspecify.annotations.Nullable;

/** The space's state as a participant in a transaction that an external transaction manager coordinates. */
public final class ExternalTransaction {
    private static final long NEVER = SpaceTime.NEVER;

    private final SerializedForm form;
    private @Nullable CanonicalName name;
    private long crashCount;
    private int polls;
    private boolean asking;
    private long silentSinceMillis = NEVER;
    private final List<Command.Origin> joiners = new ArrayList<>();

    /**
     * Identifies a transaction as a client sent it: by the serialized manager and the transaction ID. The same
     * transaction can arrive in several serialized forms. The bytes are never modified.
     */
    public record SerializedForm(ByteBuffer manager, long transaction) {
        public SerializedForm(byte[] manager, long transaction) {
            this(ByteBuffer.wrap(manager), transaction);
        }

        public byte[] bytes() {
            return manager.array();
        }
    }

    /**
     * Identifies a transaction uniquely: by the name of its manager, which does not depend on how the manager was
     * serialized, and the transaction ID at that manager.
     */
    public record CanonicalName(String manager, long transaction) {}

    public ExternalTransaction(SerializedForm form) {
        this.form = form;
    }

    /** An immutable copy of this state for a snapshot. */
    public record Frozen(
            SerializedForm form,
            @Nullable CanonicalName name,
            long crashCount,
            int polls,
            boolean asking,
            long silentSinceMillis,
            List<Command.Origin> joiners) {}

    public Frozen freeze() {
        return new Frozen(form, name, crashCount, polls, asking, silentSinceMillis, List.copyOf(joiners));
    }

    public static ExternalTransaction restored(Frozen was) {
        var external = new ExternalTransaction(was.form());
        external.name = was.name();
        external.crashCount = was.crashCount();
        external.polls = was.polls();
        external.asking = was.asking();
        external.silentSinceMillis = was.silentSinceMillis();
        external.joiners.addAll(was.joiners());
        return external;
    }

    public SerializedForm form() {
        return form;
    }

    public byte[] manager() {
        return form.manager.array();
    }

    /** Returns the unique name of the transaction, or null if its manager has not been identified yet. */
    public @Nullable CanonicalName name() {
        return name;
    }

    public void identify(CanonicalName canonicalName, long count) {
        name = canonicalName;
        crashCount = count;
    }

    /** Returns the crash count that the space reported to the manager when it joined. */
    public long crashCount() {
        return crashCount;
    }

    /** Returns the requests that wait for the space to join the transaction. */
    public List<Command.Origin> joiners() {
        return joiners;
    }

    /** Returns whether the manager has been polled and has not responded yet. */
    public boolean isPolling() {
        return asking;
    }

    public void startPoll() {
        asking = true;
    }

    /** Records that the manager has responded and that the transaction is still undecided. */
    public void pollAnswered() {
        asking = false;
        silentSinceMillis = NEVER;
    }

    /**
     * Records that the manager did not respond, and returns the milliseconds since the first of the consecutive failed
     * polls.
     */
    public long pollFailed(long nowMillis) {
        asking = false;
        silentSinceMillis = Math.min(silentSinceMillis, nowMillis);
        return nowMillis - silentSinceMillis;
    }

    /** Resets the polling interval to its minimum. */
    public void resetBackoff() {
        polls = 0;
    }

    /** Returns the delay in milliseconds before the next poll. The delay doubles with each call, up to a maximum. */
    public long nextPollDelayMillis(Polling polling) {
        long doubled = polling.firstMillis() << Math.min(polls++, 20);
        long longest = silentSinceMillis == NEVER
                ? polling.longestMillis()
                : Math.min(polling.longestMillis(), Math.max(1, polling.patienceMillis() / 4));
        return Math.min(doubled, longest);
    }
}
