package org.gridspace.job;

import java.io.File;
import java.nio.file.Path;
import java.util.UUID;
import org.gridspace.annotation.Internal;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.vocabulary.ChunkHash;
import org.jspecify.annotations.Nullable;

/**
 * A value that its master has written to the job's {@link ResultFolder} instead of uploading it. Its name has the form of
 * a {@link BlobReference}, so that it fits wherever a task names a blob. Immutable.
 *
 * @param id the random name of the file
 * @param modifiedMillis the time at which the file was completed
 */
@Internal
public record LocalValue(UUID id, long length, long modifiedMillis) {
    /** The last word of the name, in place of that of a hash. It spells "localval". */
    private static final long MARK = 0x6c6f63616c76616cL;

    /** Describes a complete file whose name is a UUID. */
    public static LocalValue of(Path path) {
        File file = path.toFile();
        return new LocalValue(UUID.fromString(file.getName()), file.length(), file.lastModified());
    }

    /** Returns the value with the given name, or null if that names a blob. */
    public static @Nullable LocalValue named(BlobReference name) {
        ChunkHash root = name.root();
        return root.d() == MARK ? new LocalValue(new UUID(root.a(), root.b()), name.length(), root.c()) : null;
    }

    public BlobReference name() {
        return new BlobReference(
                length, new ChunkHash(id.getMostSignificantBits(), id.getLeastSignificantBits(), modifiedMillis, MARK));
    }

    /** Returns the place of this value if it belongs to the job with this key, and its master is on this machine. */
    public Path path(JobKey key) {
        return ResultFolder.root().resolve(key.resultFolder()).resolve(id.toString());
    }

    /** Returns whether the file exists and is unchanged. This detects damage, not forgery. */
    public boolean isIntactAt(Path file) {
        return modifiedMillis != 0 && equals(of(file));
    }
}
