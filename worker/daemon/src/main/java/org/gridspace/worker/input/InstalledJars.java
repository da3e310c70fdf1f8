package org.gridspace.worker.input;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.gridspace.client.chunk.BlobClient;
import org.gridspace.client.chunk.BlobOutputStream;
import org.gridspace.client.chunk.BlobReference;
import org.jspecify.annotations.Nullable;

/**
 * The jars on this worker's own class path. Most programs have some of them too, such as the client library, and these need
 * no download. A jar stands for a blob only if it has that blob's hash. Immutable.
 */
final class InstalledJars {
    /** The jars of this process. */
    static final InstalledJars OWN = new InstalledJars(System.getProperty("java.class.path", ""));

    private static final System.Logger LOG = System.getLogger(InstalledJars.class.getName());
    private static final long MAX_BYTES = 32 << 20;

    private final Map<Long, Path> byLength = new HashMap<>();

    InstalledJars(String classPath) {
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            long length = entry.endsWith(".jar") ? new File(entry).length() : 0;
            if (length > 0 && length <= MAX_BYTES) {
                byLength.put(length, Path.of(entry));
            }
        }
    }

    /** Returns whether one of the jars has the length of a blob. */
    boolean mayHave(BlobReference blob) {
        return byLength.containsKey(blob.length());
    }

    /** Returns a source that reads a jar if there is one with the blob's content, and otherwise asks the other source. */
    BlobSource before(BlobSource other) {
        return (blob, reader) -> {
            byte[] content = contentOf(blob);
            if (content == null) {
                other.read(blob, reader);
            } else {
                reader.read(new ByteArrayInputStream(content));
            }
        };
    }

    /** The jar is read only once, so that the caller gets the bytes that were hashed even if the file changes. */
    private byte @Nullable [] contentOf(BlobReference blob) {
        Path jar = byLength.get(blob.length());
        if (jar == null) {
            return null;
        }
        try (InputStream in = Files.newInputStream(jar);
                BlobOutputStream hash = BlobClient.referenceOnly()) {
            byte[] content = new byte[(int) blob.length()];
            hash.write(content, 0, in.readNBytes(content, 0, content.length));
            return hash.finish().equals(blob) ? content : null;
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot read " + jar + "; downloading it instead", e);
            return null;
        }
    }
}
