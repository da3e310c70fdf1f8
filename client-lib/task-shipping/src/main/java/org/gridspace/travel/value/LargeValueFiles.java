package org.gridspace.travel.value;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Opens the files of large values. Stateless. */
public final class LargeValueFiles {
    private static final int MAX_READ_BYTES = 1 << 18;

    private LargeValueFiles() {}

    /**
     * Returns a stream that reads a file in small steps. The JDK copies each read through a direct buffer of the same
     * size, so reading a large array at once would exceed a sandbox's limit on direct memory.
     */
    public static InputStream open(Path file) throws IOException {
        return new FilterInputStream(Files.newInputStream(file)) {
            @Override
            public int read(byte[] into, int offset, int count) throws IOException {
                return in.read(into, offset, Math.min(count, MAX_READ_BYTES));
            }
        };
    }
}
