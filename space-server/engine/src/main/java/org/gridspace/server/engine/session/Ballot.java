package org.gridspace.server.engine.session;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.SpaceTime;
import org.jspecify.annotations.Nullable;

/** The participants of a shared transaction, and those who wait for its end. */
public final class Ballot {
    private final List<Member> members = new ArrayList<>();
    private final List<Settler> settlers = new ArrayList<>();
    private long untilMillis = SpaceTime.NEVER;

    /** How far a participant is. */
    public enum Progress {
        /** It isn't known yet who it is. */
        EXAMINED,
        /** It takes part. */
        JOINED,
        /** It has promised that it can commit. */
        PREPARED,
        /** It needs to hear nothing any more. */
        DONE
    }

    /** A participant. */
    public static final class Member {
        public final int number;
        public final byte[] participant;
        public final long crashCount;
        public final List<Command.Origin> joiners = new ArrayList<>();

        @Nullable
        public String name;

        public Progress progress = Progress.EXAMINED;

        public Member(int number, byte[] participant, long crashCount) {
            this.number = number;
            this.participant = participant;
            this.crashCount = crashCount;
        }
    }

    /** A request to commit or abort that isn't answered, and when it must be. */
    public record Settler(Command.Origin origin, long untilMillis) {}

    /** In the order in which they came. */
    public List<Member> members() {
        return members;
    }

    public List<Settler> settlers() {
        return settlers;
    }

    /** When the votes must be in, or participants that don't answer are given up. */
    public long untilMillis() {
        return untilMillis;
    }

    public void setUntil(long millis) {
        untilMillis = millis;
    }

    /** When it is next to be looked at. */
    public long nextMillis() {
        long next = untilMillis;
        for (Settler settler : settlers) {
            next = Math.min(next, settler.untilMillis);
        }
        return next;
    }

    public Member add(byte[] participant, long crashCount) {
        var member = new Member(members.size(), participant, crashCount);
        members.add(member);
        return member;
    }

    /** The participant with that number, or null. */
    public @Nullable Member member(int number) {
        return number < 0 || number >= members.size() ? null : members.get(number);
    }

    /** A participant that takes part and was sent in these very bytes, or null. */
    public @Nullable Member memberSentAs(byte[] participant) {
        for (Member member : members) {
            if (member.progress != Progress.DONE && Arrays.equals(member.participant, participant)) {
                return member;
            }
        }
        return null;
    }

    /** The participant of that name that takes part, or null. */
    public @Nullable Member memberNamed(String name) {
        for (Member member : members) {
            if (name.equals(member.name) && member.progress != Progress.DONE) {
                return member;
            }
        }
        return null;
    }

    /** The same as it is now. */
    public Ballot copy() {
        var copy = new Ballot();
        for (Member member : members) {
            Member same = copy.add(member.participant, member.crashCount);
            same.joiners.addAll(member.joiners);
            same.name = member.name;
            same.progress = member.progress;
        }
        copy.settlers.addAll(settlers);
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
