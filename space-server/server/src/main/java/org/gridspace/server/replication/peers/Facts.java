package org.gridspace.server.replication.peers;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What hosts tell each other beyond what the first release reads. It stands behind everything else in a message, each fact with its number and
 * length: that release doesn't look so far, and a later one passes over what it doesn't know. What isn't there wasn't said. Immutable.
 *
 * @param values what is said
 */
public record Facts(Map<Fact, Long> values) {
    public static final Facts NONE = new Facts(Map.of());
    /** The level of those who don't know that there are any. */
    public static final int FIRST = 1;

    public Facts {
        values = Map.copyOf(values);
    }

    /** A fact, with the number that it has for good. */
    public enum Fact {
        /** The newest level of a space that the host can follow; it follows the one before, too. */
        LEVEL(1),
        /** The level that a space has. */
        SPACE(2),
        /** How often the host's directory was taken into use, this time included. */
        STARTS(3),
        /** A number of chance that belongs to this process: two processes with the same number of starts have one directory and its copy. */
        RUN(4),
        /** In an answer: whoever asks is known with so many starts, or with more of a space than it has; it was put back from a backup. */
        PUT_BACK(5),
        /** How many times the host's directory has been a copy: of two processes with one directory and its copy, the original has said less. */
        COPIES(6);

        private final int number;

        Fact(int number) {
            this.number = number;
        }
    }

    /** What a host says that can follow spaces to this level. */
    public static Facts follows(int level) {
        return new Facts(Map.of(Fact.LEVEL, (long) level));
    }

    /** The newest level that the host can follow: the first, if it says nothing. */
    public int level() {
        return values.getOrDefault(Fact.LEVEL, (long) FIRST).intValue();
    }

    /** The level of the space that this is about: the first, if nothing is said. */
    int space() {
        return values.getOrDefault(Fact.SPACE, (long) FIRST).intValue();
    }

    /** What is said about this; 0 if nothing is. */
    public long said(Fact fact) {
        return values.getOrDefault(fact, 0L);
    }

    /** The same with one more. */
    public Facts and(Fact fact, long value) {
        Map<Fact, Long> more = new EnumMap<>(Fact.class);
        more.putAll(values);
        more.put(fact, value);
        return new Facts(more);
    }

    void write(DataOutputStream out) throws IOException {
        out.writeByte(values.size());
        for (Fact fact : Fact.values()) {
            Long value = values.get(fact);
            if (value != null) {
                out.writeByte(fact.number);
                out.writeShort(Long.BYTES);
                out.writeLong(value);
            }
        }
    }

    /** Reads what follows, up to the end of the message: nothing, if it is the first release's. */
    static Facts read(DataInputStream in) throws IOException {
        int count = in.read();
        Map<Fact, Long> values = new EnumMap<>(Fact.class);
        for (int i = 0; i < count; i++) {
            int number = in.readUnsignedByte();
            int length = in.readUnsignedShort();
            Fact known = numbered(number);
            if (known == null) {
                in.skipNBytes(length);
            } else {
                HostFormat.require(length == Long.BYTES, "fact " + number + " of " + length + " bytes");
                values.put(known, in.readLong());
            }
        }
        return values.isEmpty() ? NONE : new Facts(values);
    }

    private static @Nullable Fact numbered(int number) {
        for (Fact fact : Fact.values()) {
            if (fact.number == number) {
                return fact;
            }
        }
        return null;
    }
}
