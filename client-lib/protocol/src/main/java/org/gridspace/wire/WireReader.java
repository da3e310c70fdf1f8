package org.gridspace.wire;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Reads what {@link WireWriter} wrote. Confined to one thread. */
public final class WireReader extends ByteReader<WireFormatException> {
    /** Reads {@code length} bytes from {@code offset}; the array is not copied and must not change meanwhile. */
    public WireReader(byte[] bytes, int offset, int length) {
        super(bytes, offset, length);
    }

    @Override
    public WireFormatException wrong(String reason) {
        return new WireFormatException(reason);
    }

    /** A number of up to 63 bits in its shortest form. */
    @Override
    public long number() throws WireFormatException {
        long value = super.number();
        if (value < 0) {
            throw wrong("a number of more than 63 bits");
        }
        return value;
    }

    /** A string of at most {@code maxChars} characters, in well-formed UTF-8. */
    String string(int maxChars, String what) throws WireFormatException {
        ByteBuffer encoded = view(number(maxChars * 3, what));
        String value;
        try {
            value = StandardCharsets.UTF_8.newDecoder().decode(encoded).toString();
        } catch (CharacterCodingException e) {
            throw wrong(what + ": not UTF-8");
        }
        if (value.length() > maxChars) {
            throw wrong(what + ": more than " + maxChars + " characters");
        }
        return value;
    }

    /** A reader for the next {@code length} bytes, which this one skips. */
    WireReader slice(int length) throws WireFormatException {
        ByteBuffer part = view(length);
        return new WireReader(part.array(), part.position(), length);
    }
}
