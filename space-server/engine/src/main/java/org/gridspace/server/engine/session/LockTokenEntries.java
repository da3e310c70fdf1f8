package org.gridspace.server.engine.session;

import java.nio.ByteBuffer;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.entry.WholeNumbers;

/**
 * Encodes the token entries that show clients which locks are currently owned. A token entry is an
 * {@code org.gridspace.grid.LockToken} with the lock's name and fencing token, in the canonical encoding that clients
 * use. These are the only entries that a space creates itself.
 */
public final class LockTokenEntries {
    /** The entry type of token entries, which matches the client's class. */
    public static final EntryType TYPE = new EntryType(List.of(new EntryType.Level(
            "org.gridspace.grid.LockToken",
            List.of(new EntryType.Field("name", "java.lang.String"), new EntryType.Field("token", "java.lang.Long")))));

    private static final byte TEXT = 0x10;
    private static final int MAX_BYTES_PER_CHAR = 3;

    private LockTokenEntries() {}

    /** Returns the packed fields of the token entry for the given lock name and fencing token. */
    public static byte[] fields(String name, long token) {
        byte[] number = WholeNumbers.encodeNearest(token, Long.BYTES);
        return PackedFields.pack(new byte[][] {text(name), number});
    }

    private static byte[] text(String text) {
        ByteBuffer out = ByteBuffer.allocate(2 + MAX_BYTES_PER_CHAR * text.length());
        out.put(TEXT);
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < 2) {
                out.put((byte) 1).put((byte) (c + 1));
            } else if (c < 0x80) {
                out.put((byte) c);
            } else if (c < 0x800) {
                out.put((byte) (0xc0 | c >> 6)).put((byte) (0x80 | c & 0x3f));
            } else {
                out.put((byte) (0xe0 | c >> 12))
                        .put((byte) (0x80 | c >> 6 & 0x3f))
                        .put((byte) (0x80 | c & 0x3f));
            }
        }
        out.put((byte) 0);
        byte[] bytes = new byte[out.position()];
        out.flip();
        out.get(bytes);
        return bytes;
    }
}
