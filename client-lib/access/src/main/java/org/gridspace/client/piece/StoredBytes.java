package org.gridspace.client.piece;

import java.nio.ByteBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.vocabulary.PieceName;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * All that it takes to get something back that is stored in pieces. Equal bytes are stored once, and called the same.
 *
 * @param length how many bytes it has
 * @param root the name of its only piece; of something longer than that, of the list of its pieces' names, which is stored in the same way
 */
public record StoredBytes(long length, PieceName root) {
    static final int PIECE = WireLimits.PIECE_BYTES;
    private static final Pattern NAMED = Pattern.compile("/(\\d{1,18})/([0-9a-f]{64})");

    /** Checks that the length is one. */
    public StoredBytes {
        if (length < 0) {
            throw new IllegalArgumentException("a length of " + length);
        }
    }

    boolean isOnePiece() {
        return length <= PIECE;
    }

    /** How many pieces it has, without those of lists. */
    long pieces() {
        return length / PIECE + (length % PIECE == 0 ? 0 : 1);
    }

    /** The names of its pieces, one after the other; only if there are several. */
    StoredBytes list() {
        return new StoredBytes(pieces() * PieceName.BYTES, root);
    }

    /** It as bytes, for an entry. */
    public byte[] toByteArray() {
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES + PieceName.BYTES).putLong(length);
        root.write(bytes);
        return bytes.array();
    }

    /**
     * What {@link #toByteArray} gave.
     *
     * @throws IllegalArgumentException if it isn't that
     */
    public static StoredBytes of(byte[] bytes) {
        if (bytes.length != Long.BYTES + PieceName.BYTES) {
            throw new IllegalArgumentException("nothing stored is named by " + bytes.length + " bytes");
        }
        ByteBuffer from = ByteBuffer.wrap(bytes);
        return new StoredBytes(from.getLong(), PieceName.read(from));
    }

    /** What {@link #toString} says; null if it isn't that. */
    public static @Nullable StoredBytes parse(String text) {
        Matcher named = NAMED.matcher(text);
        return named.matches()
                ? new StoredBytes(Long.parseLong(named.group(1)), PieceName.parse(named.group(2)))
                : null;
    }

    /** {@code /LENGTH/ROOT}, which is no name of a file. */
    @Override
    public String toString() {
        return "/" + length + "/" + root;
    }
}
