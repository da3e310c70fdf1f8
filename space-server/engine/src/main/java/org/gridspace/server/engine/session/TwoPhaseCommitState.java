package org.gridspace.server.engine.session;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.SpaceTime;
import org.jspecify.annotations.Nullable;

/**
 * The two-phase commit state of a shared transaction (one that any session can use): its remote participants and the
 * requests that wait for it to complete.
 */
public final class TwoPhaseCommitState {
    private final List<Participant> members = new ArrayList<>();
    private final List<CompletionWaiter> completionWaiters = new ArrayList<>();
    private long untilMillis = SpaceTime.NEVER;

    /** The progress of a participant through the commit protocol. */
    public enum Progress {
        /** The participant has not been identified yet. */
        EXAMINED,
        /** The participant has joined the transaction. */
        JOINED,
        /** The participant has voted that it can commit. */
        PREPARED,
        /** The participant needs no further messages. */
        DONE
    }

    /** A remote participant in the transaction. */
    public static final class Participant {
        public final int number;
        public final byte[] participant;
        public final long crashCount;
        public final List<Command.Origin> joiners = new ArrayList<>();

        @Nullable
        public String name;

        public Progress progress = Progress.EXAMINED;

        public Participant(int number, byte[] participant, long crashCount) {
            this.number = number;
            this.participant = participant;
            this.crashCount = crashCount;
        }
    }

    /** A commit or abort request that has not been answered yet, and the deadline for its reply. */
    public record CompletionWaiter(Command.Origin origin, long untilMillis) {}

    /** Returns the participants in the order in which they asked to join. */
    public List<Participant> members() {
        return members;
    }

    public List<CompletionWaiter> completionWaiters() {
        return completionWaiters;
    }

    /**
     * Returns the deadline for the votes or, after an abort, the time at which the space stops notifying participants
     * that do not respond.
     */
    public long untilMillis() {
        return untilMillis;
    }

    public void setUntil(long millis) {
        untilMillis = millis;
    }

    /** Returns the earliest deadline, including those of the waiting commit and abort requests. */
    public long nextMillis() {
        long next = untilMillis;
        for (CompletionWaiter settler : completionWaiters) {
            next = Math.min(next, settler.untilMillis);
        }
        return next;
    }

    public Participant add(byte[] participant, long crashCount) {
        var member = new Participant(members.size(), participant, crashCount);
        members.add(member);
        return member;
    }

    /** Returns the participant with the given number, or null if there is none. */
    public @Nullable Participant member(int number) {
        return number < 0 || number >= members.size() ? null : members.get(number);
    }

    /** Returns the unfinished participant whose serialized form is exactly these bytes, or null if there is none. */
    public @Nullable Participant findBySerializedForm(byte[] participant) {
        for (Participant member : members) {
            if (member.progress != Progress.DONE && Arrays.equals(member.participant, participant)) {
                return member;
            }
        }
        return null;
    }

    /** Returns the unfinished participant with the given name, or null if there is none. */
    public @Nullable Participant findByName(String name) {
        for (Participant member : members) {
            if (name.equals(member.name) && member.progress != Progress.DONE) {
                return member;
            }
        }
        return null;
    }

    /** Returns a copy that later changes do not affect. */
    public TwoPhaseCommitState copy() {
        var copy = new TwoPhaseCommitState();
        for (Participant member : members) {
            Participant same = copy.add(member.participant, member.crashCount);
            same.joiners.addAll(member.joiners);
            same.name = member.name;
            same.progress = member.progress;
        }
        copy.completionWaiters.addAll(completionWaiters);
        copy.untilMillis = untilMillis;
        return copy;
    }

    public boolean isAny(Progress progress) {
        return members.stream().anyMatch(member -> member.progress == progress);
    }

    public boolean isDone() {
        return members.stream().allMatch(member -> member.progress == Progress.DONE);
    }
}
