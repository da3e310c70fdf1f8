package org.gridspace.code.digest;

import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.gridspace.common.Sha256;
import org.jspecify.annotations.Nullable;

/** The first 128 bits of a SHA-256 hash. Immutable. */
public record Digest(long high, long low) {
    /** Stands for no content. */
    public static final Digest NONE = new Digest(0, 0);

    /** Returns the digest of a text. */
    public static Digest of(String text) {
        return new Builder().add(text).build();
    }

    /** Returns the digest of some bytes. */
    public static Digest of(byte[] bytes) {
        var digest = new Builder();
        digest.write(bytes, 0, bytes.length);
        return digest.build();
    }

    /** Returns the digest of named parts, whatever their order. */
    public static Digest of(Map<String, Digest> parts) {
        var digest = new Builder();
        new TreeMap<>(parts).forEach((name, part) -> digest.add(name).add(part));
        return digest.build();
    }

    /** Combines two digests without hashing. Their inputs must differ in form, or equal ones would cancel each other. */
    public Digest and(Digest other) {
        return new Digest(high ^ other.high, low ^ other.low);
    }

    /** Returns a stand-in for the digest of a number, which takes nanoseconds. Numbers of one kind never collide. */
    public static Digest ofNumber(long bits, int kind) {
        long high = mix(bits);
        return new Digest(high, mix(high + kind + 1));
    }

    /** Extends the digest of a sequence by the digest of its next item, without hashing. */
    public Digest then(Digest next) {
        long mixed = mix(high + next.high);
        return new Digest(mixed + low, mix(low + next.low) + mixed);
    }

    /** The finalizer of SplitMix64, which is a permutation. */
    private static long mix(long value) {
        long mixed = value + 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ mixed >>> 30) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }

    /** Reads the output of {@link #toString}, or returns null for any other text. */
    public static @Nullable Digest parse(@Nullable String text) {
        return text == null || !text.matches("[0-9a-f]{32}")
                ? null
                : new Digest(HexFormat.fromHexDigitsToLong(text, 0, 16), HexFormat.fromHexDigitsToLong(text, 16, 32));
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(high).concat(HexFormat.of().toHexDigits(low));
    }

    /** Computes a digest. Confined to one thread. */
    public static final class Builder extends OutputStream {
        private static final MessageDigest EMPTY = Sha256.newDigest();

        private final MessageDigest hash = copyOfEmpty();

        private static MessageDigest copyOfEmpty() {
            try {
                return (MessageDigest) EMPTY.clone();
            } catch (CloneNotSupportedException e) {
                return Sha256.newDigest();
            }
        }

        @Override
        public void write(int b) {
            hash.update((byte) b);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            hash.update(bytes, offset, length);
        }

        /** Adds a number. */
        public Builder add(long number) {
            hash.update(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
            return this;
        }

        /** Adds a text as its chars, because an encoding would lose unpaired surrogates. */
        public Builder add(String text) {
            ByteBuffer bytes = ByteBuffer.allocate(Character.BYTES * text.length());
            bytes.asCharBuffer().put(text);
            add(text.length()).hash.update(bytes.array());
            return this;
        }

        /** Adds another digest. */
        public Builder add(Digest part) {
            return add(part.high).add(part.low);
        }

        /** Returns the digest of what has been added. */
        public Digest build() {
            ByteBuffer bytes = ByteBuffer.wrap(hash.digest());
            return new Digest(bytes.getLong(), bytes.getLong());
        }
    }
}
