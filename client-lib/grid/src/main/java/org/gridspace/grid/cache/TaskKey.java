package org.gridspace.grid.cache;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.gridspace.code.digest.Digest;
import org.gridspace.code.digest.NotCacheableException;

/**
 * The key of a task or an element in the result cache. The task reads its paths only when it runs, so their content is kept
 * apart, and compared again when the result arrives. Immutable.
 */
public record TaskKey(Digest values, List<PathContent> paths, Digest digest) {
    /** @param content {@link Digest#NONE} if there is no such file */
    record PathContent(Path path, Digest content) {}

    TaskKey(Digest values, List<PathContent> paths) {
        this(values, paths, digestOf(values, paths));
    }

    private static Digest digestOf(Digest values, List<PathContent> paths) {
        if (paths.isEmpty()) {
            return values;
        }
        var digest = new Digest.Builder().add(values);
        paths.forEach(each -> digest.add(each.content));
        return digest.build();
    }

    /**
     * Returns the key under which the result is stored. A file that has appeared meanwhile is the task's output, so the
     * result holds for as long as that file stays.
     *
     * @throws NotCacheableException if a file has changed, so that it is not known what the task has read
     */
    TaskKey settled(Function<Path, Digest> now) {

        List<PathContent> after = new ArrayList<>();
        for (PathContent before : paths) {
            Digest content = now.apply(before.path);
            if (!before.content.equals(Digest.NONE) && !before.content.equals(content)) {
                throw new NotCacheableException(
                        "uses " + before.path
                                + ", which has changed while it ran. If that is its output, return a GridFile instead, or with `each` name it with --return");
            }
            after.add(new PathContent(before.path, content));
        }
        return new TaskKey(values, after);
    }
}
