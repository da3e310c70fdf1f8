package org.gridspace.client.relay;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.rmi.MarshalException;
import org.gridspace.jeri.ProxyFilter;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * A proxy in plain Java serialization format, without codebase annotations. The bytes must not be modified.
 *
 * @param isReadable whether a space will deserialize it, that is, whether {@link ProxyFilter} allows all of its classes
 */
public record SerializedProxy(byte[] bytes, boolean isReadable) {
    /** Serializes a proxy. */
    public static SerializedProxy of(@Nullable Object proxy) throws MarshalException {
        var bytes = new ByteArrayOutputStream(1024);
        try (var out = new FilterCheckingStream(bytes)) {
            out.writeObject(proxy);
            out.flush();
            if (bytes.size() > WireLimits.MARSHALLED_BYTES) {
                throw new MarshalException("the serialized proxy is too large to send to a space: " + bytes.size()
                        + " bytes; the maximum is " + WireLimits.MARSHALLED_BYTES);
            }
            return new SerializedProxy(bytes.toByteArray(), out.isReadable);
        } catch (MarshalException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new MarshalException(
                    "cannot serialize the proxy to send it to a space: " + e
                            + "; export the manager or participant, and pass its proxy",
                    e);
        }
    }

    /** An object stream that records whether a space accepts every class that is written. */
    private static final class FilterCheckingStream extends ObjectOutputStream {
        private boolean isReadable = true;

        FilterCheckingStream(OutputStream out) throws IOException {
            super(out);
        }

        @Override
        protected void annotateClass(Class<?> type) {
            isReadable &= ProxyFilter.isAllowed(type);
        }

        @Override
        protected void annotateProxyClass(Class<?> type) {
            for (Class<?> each : type.getInterfaces()) {
                annotateClass(each);
            }
        }
    }
}
