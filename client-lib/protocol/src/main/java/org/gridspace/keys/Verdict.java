package org.gridspace.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * What a server answers to a {@link Knock}. Immutable.
 *
 * @param text why it's refused; or what was asked of the authority
 * @param revoked the server's list of revoked members if that's newer than the client's, else nothing
 */
public record Verdict(Kind kind, String text, String revoked) {
    /** Most bytes after its length. */
    public static final int MOST_BYTES = 1 << 20;

    /** How it goes on. The ordinal travels: append only. */
    public enum Kind {
        /** It doesn't. */
        REFUSED,
        /** With TLS. */
        WELCOME,
        /** Without: both ends are on one machine. */
        PLAIN,
        /** It never will: the client is revoked. */
        SHUT_OUT
    }

    /** A refusal, which tells nothing else. */
    public static Verdict refused(NotAdmitted reason) {
        return new Verdict(reason.isForGood() ? Kind.SHUT_OUT : Kind.REFUSED, String.valueOf(reason.getMessage()), "");
    }

    /** Its length in four bytes, and its parts. */
    public byte[] frame() {
        byte[] said = text.getBytes(UTF_8);
        byte[] list = revoked.getBytes(UTF_8);
        int length = 1 + Integer.BYTES + said.length + list.length;
        return ByteBuffer.allocate(Integer.BYTES + length)
                .putInt(length)
                .put((byte) kind.ordinal())
                .putInt(said.length)
                .put(said)
                .put(list)
                .array();
    }

    /**
     * Reads what follows the length.
     *
     * @throws NotAdmitted if it's a refusal
     */
    public static Verdict read(Object place, ByteBuffer bytes) throws IOException {
        int kind = bytes.remaining() > Integer.BYTES ? bytes.get() : -1;
        int length = kind < 0 ? -1 : bytes.getInt();
        if (kind >= Kind.values().length || length < 0 || length > bytes.remaining()) {
            throw new IOException(place + " doesn't say whether it lets anybody in");
        }
        var said = new byte[length];
        bytes.get(said);
        var verdict = new Verdict(
                Kind.values()[kind],
                new String(said, UTF_8),
                UTF_8.decode(bytes).toString());
        if (verdict.kind == Kind.REFUSED || verdict.kind == Kind.SHUT_OUT) {
            throw new NotAdmitted(
                    place + " refuses: " + verdict.text.replaceAll("\\p{Cntrl}", " "), verdict.kind == Kind.SHUT_OUT);
        }
        return verdict;
    }
}
