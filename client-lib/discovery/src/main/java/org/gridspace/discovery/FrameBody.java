package org.gridspace.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Encodes and decodes the values in the body of a {@link TrackerFrame}. Stateless. */
public final class FrameBody {
    private static final int MAX_PARAMETERS = 64;
    private static final int MAX_PARAMETER_CHARS = 8_192;

    private FrameBody() {}

    /**
     * Returns an immutable copy of the parameters of a query or subscription.
     *
     * @throws IllegalArgumentException if they exceed the limits
     */
    public static Map<String, String> checkParameters(Map<String, String> parameters) {
        long chars = 0;
        for (Map.Entry<String, String> pair : parameters.entrySet()) {
            chars += pair.getKey().length() + pair.getValue().length();
        }
        if (parameters.size() > MAX_PARAMETERS || chars > MAX_PARAMETER_CHARS) {
            throw new IllegalArgumentException("a topic takes at most " + MAX_PARAMETERS + " parameters with "
                    + MAX_PARAMETER_CHARS + " characters in all");
        }
        return Map.copyOf(parameters);
    }

    /** Builds a body. Confined to one thread. */
    public static final class Writer {
        private final ByteArrayOutputStream out = new ByteArrayOutputStream();

        /** Appends eight bytes. */
        public Writer number(long value) {
            count((int) (value >>> Integer.SIZE));
            return count((int) value);
        }

        private Writer count(int value) {
            out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
            return this;
        }

        /** Appends a length and the UTF-8 bytes. */
        public Writer text(String text) {
            byte[] bytes = text.getBytes(UTF_8);
            count(bytes.length);
            out.writeBytes(bytes);
            return this;
        }

        /** Appends a count and the keys and values. */
        public Writer pairs(Map<String, String> pairs) {
            count(pairs.size());
            for (Map.Entry<String, String> pair : pairs.entrySet()) {
                text(pair.getKey()).text(pair.getValue());
            }
            return this;
        }

        /** Appends a count and the IDs. */
        public Writer ids(Collection<UUID> ids) {
            count(ids.size());
            for (UUID id : ids) {
                id(id);
            }
            return this;
        }

        private Writer id(UUID id) {
            return number(id.getMostSignificantBits()).number(id.getLeastSignificantBits());
        }

        /** Appends a count and the records. */
        public Writer members(Collection<FoundMember> members) {
            count(members.size());
            for (FoundMember member : members) {
                MemberInfo info = member.info();
                text(info.kind()).text(info.name()).id(info.id()).text(info.address());
                pairs(info.attributes());
                number(member.since().getEpochSecond()).count(member.since().getNano());
            }
            return this;
        }

        /** Returns the body. */
        public byte[] bytes() {
            return out.toByteArray();
        }
    }

    /** Reads an untrusted body, with one method for each of the {@link Writer}. Confined to one thread. */
    public static final class Reader {
        private final ByteBuffer in;

        /** Starts at the first byte of the body. */
        public Reader(byte[] body) {
            in = ByteBuffer.wrap(body);
        }

        private ByteBuffer require(int bytes) throws ProtocolException {
            if (bytes < 0 || bytes > in.remaining()) {
                throw new ProtocolException("a value extends beyond the end of its frame");
            }
            return in;
        }

        /** Reads a number. */
        public long number() throws ProtocolException {
            return require(Long.BYTES).getLong();
        }

        /** Reads a count of things, each of which takes at least one byte. */
        private int count() throws ProtocolException {
            int count = require(Integer.BYTES).getInt();
            require(count);
            return count;
        }

        /** Reads a text. */
        public String text() throws ProtocolException {
            byte[] bytes = new byte[count()];
            in.get(bytes);
            return new String(bytes, UTF_8);
        }

        /** Reads keys and values. */
        public Map<String, String> pairs() throws ProtocolException {
            Map<String, String> pairs = new HashMap<>();
            for (int left = count(); left > 0; left--) {
                pairs.put(text(), text());
            }
            return pairs;
        }

        /** Reads IDs. */
        public List<UUID> ids() throws ProtocolException {
            List<UUID> ids = new ArrayList<>();
            for (int left = count(); left > 0; left--) {
                ids.add(id());
            }
            return ids;
        }

        private UUID id() throws ProtocolException {
            return new UUID(number(), number());
        }

        /** Reads member records. */
        public List<FoundMember> members() throws ProtocolException {
            List<FoundMember> members = new ArrayList<>();
            for (int left = count(); left > 0; left--) {
                members.add(new FoundMember(new MemberInfo(text(), text(), id(), text(), pairs()), time()));
            }
            return members;
        }

        private Instant time() throws ProtocolException {
            try {
                return Instant.ofEpochSecond(number(), require(Integer.BYTES).getInt());
            } catch (DateTimeException | ArithmeticException e) {
                throw (ProtocolException) new ProtocolException("a member record has an invalid time").initCause(e);
            }
        }
    }
}
