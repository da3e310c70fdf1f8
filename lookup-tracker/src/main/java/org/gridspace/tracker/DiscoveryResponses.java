package org.gridspace.tracker;

import com.sun.jini.discovery.UnicastResponse;
import com.sun.jini.discovery.internal.Plaintext;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.util.Set;
import net.jini.io.MarshalledInstance;
import org.gridspace.discovery.TrackerFrame;

/** Encodes the responses of Jini unicast discovery. River's own encoders need a blocking socket. Stateless. */
final class DiscoveryResponses {
    private static final long NO_FORMAT = 0;

    private DiscoveryResponses() {}

    private interface Content {
        void write(DataOutputStream out) throws IOException;
    }

    static byte[] version1(UnicastResponse response) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(new MarshalledInstance(response.getRegistrar()).convertToMarshalledObject());
            out.writeInt(response.getGroups().length);
            for (String group : response.getGroups()) {
                out.writeUTF(group);
            }
        }
        return bytes.toByteArray();
    }

    static byte[] plain(UnicastResponse response) throws IOException {
        return version2(TrackerFrame.PLAIN_FORMAT, out -> Plaintext.writeUnicastResponse(out, response, Set.of()));
    }

    static byte[] noCommonFormat() throws IOException {
        return version2(NO_FORMAT, out -> {});
    }

    /** Returns the response that opens a session. */
    static byte[] session(int connections, UnicastResponse response) throws IOException {
        return version2(TrackerFrame.SESSION_FORMAT, out -> {
            out.writeUTF("");
            out.writeInt(connections);
            Plaintext.writeUnicastResponse(out, response, Set.of());
        });
    }

    /** Returns the response that refuses a session. */
    static byte[] refusal(String reason) throws IOException {
        return version2(TrackerFrame.SESSION_FORMAT, out -> out.writeUTF(reason));
    }

    private static byte[] version2(long format, Content content) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        out.writeInt(2);
        out.writeLong(format);
        content.write(out);
        return bytes.toByteArray();
    }
}
