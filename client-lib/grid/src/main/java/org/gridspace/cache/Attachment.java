package org.gridspace.cache;

import java.io.BufferedInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/** A file beside the log of a run, which holds a large result or a file in a result. Immutable. */
public record Attachment(Path file, long length, int checksum) {
    private static final int BUFFER_BYTES = 1 << 16;

    /** Opens the file, without checking it. */
    public InputStream open() throws IOException {
        return new BufferedInputStream(new FileInputStream(file.toFile()), BUFFER_BYTES);
    }

    /** Copies the file, and fails at the end if it is damaged. */
    public void writeTo(OutputStream out) throws IOException {
        try (var in = new CheckedInputStream(open(), new CRC32C())) {
            if (in.transferTo(out) != length || (int) in.getChecksum().getValue() != checksum) {
                throw new IOException(file + " is damaged");
            }
        }
    }
}
