package org.gridspace.client;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.rmi.MarshalException;
import org.gridspace.jeri.ProxyFilter;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * A proxy plainly serialized, without where its classes could be downloaded. Nobody changes the bytes.
 *
 * @param isReadable whether a space turns it into an object: it consists of nothing but what {@link ProxyFilter} allows
 */
record Marshalled(byte[] bytes, boolean isReadable) {
    /** Serializes one. */
    static Marshalled of(@Nullable Object proxy) throws MarshalException {
        var bytes = new ByteArrayOutputStream(1024);
        try (var out = new Stream(bytes)) {
            out.writeObject(proxy);
            out.flush();
            if (bytes.size() > WireLimits.MARSHALLED_BYTES) {
                throw new MarshalException("this is too large to be sent to a space: " + bytes.size() + " bytes");
            }
            return new Marshalled(bytes.toByteArray(), out.isReadable);
        } catch (MarshalException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new MarshalException("this can't be sent to a space: " + e, e);
        }
    }

    /** Notes of what it writes whether a space reads that. */
    private static final class Stream extends ObjectOutputStream {
        private boolean isReadable = true;

        Stream(OutputStream out) throws IOException {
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
