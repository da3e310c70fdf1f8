package org.gridspace.code;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.gridspace.code.digest.Digest;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.WriteHooks;
import org.gridspace.task.GridFile;
import org.gridspace.task.heap.HeapObject;
import org.jspecify.annotations.Nullable;

/**
 * Digests a task or an element so that the next run of a test gets the same digest. Unlike the key of a cache, the digest
 * leaves out what differs in each run: the names of temporary files, shared objects, and the handles of a grid. Single-use.
 */
public final class ContentDigester implements WriteHooks {
    private static final Pattern HANDLE =
            Pattern.compile("org\\.gridspace\\.(junit|client|task\\.sync|travel\\.value|grid)\\.[A-Z]");
    private static final Pattern TEMPORARY = Pattern.compile(
            Pattern.quote(Path.of(System.getProperty("java.io.tmpdir")) + File.separator) + "[^/\\\\]*");

    private final Map<String, String> strings = new HashMap<>();

    private ContentDigester() {}

    /** Returns the digest of a value. All values that cannot be serialized have the same digest. */
    public static Digest digest(@Nullable Object value) {
        var digest = new Digest.Builder();
        try {
            ObjectGraph.write(value, digest, new ContentDigester());
            return digest.build();
        } catch (IOException e) {
            return Digest.NONE;
        }
    }

    @Override
    public @Nullable Object replace(Object object) throws IOException {
        if (object instanceof String || object instanceof Path || object instanceof File) {
            return strings.computeIfAbsent(TEMPORARY.matcher(object.toString()).replaceAll(""), same -> same);
        } else if (object instanceof GridFile file) {
            return Digest.of(file.content().digest()).toString();
        }
        boolean isHandle = object instanceof HeapObject
                || HANDLE.matcher(object.getClass().getName()).lookingAt();
        return isHandle ? null : CanonicalForms.of(object);
    }
}
