package org.gridspace.disk;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a jar, and can take over the compressed bytes of a file from another jar instead of compressing the file again.
 * The JDK's streams read and write the format, and still check each file's sizes and checksum. Confined to one thread.
 */
public final class JarCopier extends ZipOutputStream {
    /**
     * Limits how far a copied file may inflate. Beyond this ratio, the fastest level of compression can yield a much
     * larger file than the original level.
     */
    private static final int MAX_RATIO = 4;

    private static final int BUFFER_BYTES = 1 << 16;

    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final BypassableDeflater deflater = new BypassableDeflater();

    /** Reads a jar from which files are copied. Its content may be hostile. */
    public static final class Source extends ZipInputStream {
        private OutputStream receiver = OutputStream.nullOutputStream();
        private long owedBytes;
        private @Nullable ZipEntry current;

        public Source(InputStream jar) {
            super(jar);
        }

        @Override
        public @Nullable ZipEntry getNextEntry() throws IOException {
            try {
                current = super.getNextEntry();
                return current;
            } catch (IllegalArgumentException e) {
                throw new ZipException("a jar has a malformed header: " + e.getMessage());
            }
        }

        @Override
        protected void fill() throws IOException {
            super.fill();
            int count = (int) Math.min(len, owedBytes); // the buffer may reach into the next file
            receiver.write(buf, 0, count);
            owedBytes -= count;
        }
    }

    /** Creates a stream that compresses further files at the fastest level. */
    public JarCopier(OutputStream to) {
        super(to);
        def.end();
        def = deflater;
    }

    /** Returns whether a file with the given description can be copied. That requires known sizes. */
    public static boolean canCopy(ZipEntry file) {
        return !file.isDirectory()
                && (file.getMethod() == DEFLATED || file.getMethod() == STORED)
                && file.getCrc() >= 0
                && file.getSize() >= 0
                && file.getCompressedSize() >= 0
                && file.getSize() / MAX_RATIO <= file.getCompressedSize();
    }

    /**
     * Adds the file that a source has just reached.
     *
     * @param entry the name and time of the copy
     * @param expected the description of the file, for which {@link #canCopy} holds
     * @throws ZipException if the file differs from the description; the jar is then unusable
     */
    public void copy(Source from, ZipEntry entry, ZipEntry expected) throws IOException {
        if (from.current == null || from.current.getMethod() != expected.getMethod()) {
            throw new ZipException("a file of a jar is not compressed as declared");
        }
        entry.setMethod(expected.getMethod());
        entry.setSize(expected.getSize());
        entry.setCompressedSize(expected.getCompressedSize());
        entry.setCrc(expected.getCrc());
        putNextEntry(entry);
        if (expected.getMethod() == DEFLATED) {
            deflater.copied = from.current;
            from.receiver = out;
            from.owedBytes = expected.getCompressedSize();
        }
        long bytes = 0;
        for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
            bytes += count;
            if (bytes > expected.getSize()) {
                throw new ZipException("a file of a jar is larger than its declared size");
            }
            write(buffer, 0, count);
        }
        closeEntry();
        deflater.copied = null;
    }

    /** Produces nothing while a file is copied, and reports the sizes that the source has found. */
    private static final class BypassableDeflater extends Deflater {
        private @Nullable ZipEntry copied;

        BypassableDeflater() {
            super(BEST_SPEED, true);
        }

        @Override
        public void setInput(byte[] input, int offset, int length) {
            super.setInput(input, offset, copied == null ? length : 0);
        }

        @Override
        public int deflate(byte[] output, int offset, int length) {
            int count = super.deflate(output, offset, length);
            return copied == null ? count : 0;
        }

        @Override
        public long getBytesRead() {
            return copied == null ? super.getBytesRead() : copied.getSize();
        }

        @Override
        public long getBytesWritten() {
            return copied == null ? super.getBytesWritten() : copied.getCompressedSize();
        }
    }
}
