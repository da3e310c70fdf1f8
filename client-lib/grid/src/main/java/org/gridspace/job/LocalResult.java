package org.gridspace.job;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A reference to a result in a {@link ResultFolder}. A master may open or delete the file only if the entry that
 * contains the reference provably comes from a trusted worker. Immutable.
 *
 * @param folder the name of the job's folder
 * @param file the name of the file in that folder
 * @param length the length of the result in bytes
 */
@Internal
public record LocalResult(String folder, String file, long length) {
    private static final System.Logger LOG = System.getLogger(LocalResult.class.getName());

    /** The size up to which a sandbox process's buffer keeps its content, and so its pages, for the next result. */
    private static final long MAX_KEPT_BYTES = 32 << 20;

    /** Always longer than a reference to a blob, which an entry of the same kind may contain instead. */
    private static final Pattern FORMAT = Pattern.compile("([0-9a-f]{32})/([0-9a-f-]{36})/(\\d{1,10})");

    /** Returns a reference to an empty file, which does not exist yet, in the folder of the job with this key. */
    public static LocalResult unused(JobKey key) {
        return new LocalResult(key.resultFolder(), UUID.randomUUID().toString(), 0);
    }

    /** Returns the reference in a result entry, or null if the entry contains anything else. */
    public static @Nullable LocalResult in(ResultEntry result) {
        if (result.value == null || !ResultEntry.Kind.STORED.toString().equals(result.kind)) {
            return null;
        }
        Matcher parts = FORMAT.matcher(new String(result.value, StandardCharsets.US_ASCII));
        return parts.matches() ? new LocalResult(parts.group(1), parts.group(2), Long.parseLong(parts.group(3))) : null;
    }

    /** Encodes this reference as the value of an entry of the kind {@link ResultEntry.Kind#STORED}. */
    public byte[] toByteArray() {
        return (folder + "/" + file + "/" + length).getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the path of the file on this machine. */
    public Path path() {
        return ResultFolder.root().resolve(folder).resolve(file);
    }

    /** Deletes the file if it exists. A large one is emptied first, because a sandbox process may have another link. */
    public void delete() {
        try {
            try {
                if (path().toFile().length() > MAX_KEPT_BYTES) {
                    Files.write(path(), new byte[0], StandardOpenOption.TRUNCATE_EXISTING, LinkOption.NOFOLLOW_LINKS);
                }
            } finally {
                Files.deleteIfExists(path());
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot delete a result file; it stays until its job ends", e);
        }
    }
}
