package org.gridspace.worker.input;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.job.ContentKey;
import org.gridspace.vocabulary.ChunkHash;

/** Joins the parts of a jar as a trusted worker does, within its limits. Stateless. */
public final class JoinedJar {
    private JoinedJar() {}

    public static void write(Path open, Path encrypted, ContentKey key, Path to) throws IOException {
        BlobSource hosts = (blob, reader) -> {
            try (InputStream in = Files.newInputStream(encrypted)) {
                reader.read(in);
            }
        };
        new SplitClassPathEntry(blobOf(open), blobOf(encrypted), key)
                .from(open, hosts)
                .copy(new InputKey("joined.jar", false, blobOf(open)), to, () -> {});
    }

    private static BlobReference blobOf(Path file) throws IOException {
        return new BlobReference(Files.size(file), ChunkHash.of(new byte[0])); // only the length is used
    }
}
