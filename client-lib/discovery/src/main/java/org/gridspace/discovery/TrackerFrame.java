package org.gridspace.discovery;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;

/**
 * One message of a session between a member and a tracker (docs/internals/discovery.md#sessions). Immutable, provided
 * that nobody changes the body.
 *
 * @param id the number that the member has given to the request or subscription
 * @param body the content, which {@link FrameBody} encodes
 */
@SuppressWarnings("ArrayRecordComponent") // frames are never compared
public record TrackerFrame(Type type, int id, byte[] body) {
    /** The format of Jini unicast discovery that opens a session: the ASCII bytes {@code GSTRACK1}. */
    public static final long SESSION_FORMAT = 0x4753545241434B31L;

    /** The standard format of unicast discovery: the start of the SHA-1 hash of {@code net.jini.discovery.plaintext}. */
    public static final long PLAIN_FORMAT = 0x760F15CB7490CE36L;

    /** The size of the largest body that a tracker sends. */
    public static final int MAX_REPLY_BYTES = 64 << 20;

    /** The size of the largest body that a lender may send. It is enough for the description of a worker. */
    public static final int MAX_SMALL_BYTES = 128 << 10;

    /** The size of the length of the body, the type and the ID, which precede the body. */
    public static final int HEADER_BYTES = Integer.BYTES + 1 + Integer.BYTES;

    /** The maximum number of records in one subscription. */
    public static final int MAX_RECORDS = 100_000;

    /** The type of a frame. The ordinal is sent over the wire, so only append constants. */
    public enum Type {
        /** From a member: the version of its revocation list. */
        PING,
        /** From a member: a JERI request for the lookup service. */
        CALL,
        /** From a member: a topic and parameters, to be answered once. */
        QUERY,
        /** From a member: a topic and parameters, to be answered with each change. */
        SUBSCRIBE,
        /** From a member: the new parameters of a subscription. */
        UPDATE,
        /** From a member: the end of a subscription. */
        UNSUBSCRIBE,
        /** From a tracker: the number of its connections, its revocation list if that is newer, and its version. */
        PONG,
        /** From a tracker: the result of a request. */
        REPLY,
        /** From a tracker: the reason why a request has failed. */
        FAILURE,
        /** From a tracker: the removed IDs and the new records of a subscription. */
        CHANGES,
        /** From a member: a revocation list with names that the tracker may lack. */
        REVOCATIONS;

        private static final Type[] ALL = values();

        /** Returns the type with the given code. */
        public static Type of(int code) throws ProtocolException {
            if (code < 0 || code >= ALL.length) {
                throw new ProtocolException("unknown frame type " + code);
            }
            return ALL[code];
        }
    }

    /** Encodes this frame. */
    public byte[] bytes() {
        return ByteBuffer.allocate(HEADER_BYTES + body.length)
                .putInt(body.length)
                .put((byte) type.ordinal())
                .putInt(id)
                .put(body)
                .array();
    }

    /** Reads a frame that a tracker has sent. Allocates memory only for the bytes that arrive. */
    public static TrackerFrame read(DataInputStream in) throws IOException {
        int length = checkLength(in.readInt(), MAX_REPLY_BYTES);
        var frame = new TrackerFrame(Type.of(in.readByte()), in.readInt(), in.readNBytes(length));
        if (frame.body.length < length) {
            throw new EOFException("the connection ended within a frame");
        }
        return frame;
    }

    /** Returns the stated length of a body if it is within the limit. */
    public static int checkLength(int length, int maxBytes) throws ProtocolException {
        if (length < 0 || length > maxBytes) {
            throw new ProtocolException("a frame of " + length + " bytes exceeds the limit of " + maxBytes);
        }
        return length;
    }
}
