package org.gridspace.keys;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamConstants;
import java.io.UncheckedIOException;

/** What a port with keys answers to somebody who comes without TLS. Stateless. */
public final class Keyless {
    /** With which a TLS handshake begins. */
    public static final int TLS_FIRST_BYTE = 0x16;
    /** With which the answer begins. */
    public static final int FIRST_BYTES = 0xaced0005;
    /** For people. */
    public static final String REASON =
            "this grid has keys, and lets nobody in without: join it (gridspace join HOST TOKEN, with a token from"
                    + " gridspace keys issue NAME), and leave --insecure-network out";

    private static final String FOR_JINI =
            "; a Jini program writes new LookupLocator(host, port, new org.gridspace.keys.GridSockets())";

    private Keyless() {}

    /** An exception, as it breaks off a stream of objects: so a Jini program that waits for a lookup service's proxy throws these words. */
    public static byte[] answer() {
        var refusal = new IOException(REASON + FOR_JINI);
        refusal.setStackTrace(new StackTraceElement[0]);
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.flush();
            bytes.write(ObjectStreamConstants.TC_EXCEPTION);
            out.writeObject(refusal);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // writing to memory
        }
        return bytes.toByteArray();
    }
}
