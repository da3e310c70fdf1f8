package org.gridspace.code;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.code.digest.Digest;
import org.gridspace.code.digest.ProgramCode;

/**
 * The digest of an object graph, and what the graph refers to. Treated as immutable.
 *
 * @param digest covers the content of {@code GridFile}s, but neither that of the paths nor the code of the lambdas
 * @param lambdas in the order of their first use, by which the digest names them
 * @param paths those of the {@code Path} and {@code File} objects, and the existing files that strings name
 * @param files the digests of the {@code GridFile}s, by name
 * @param stateHolders the objects that may have attached state
 * @param libraryClasses see {@link PackedTask#libraryClasses}
 * @param holdsAddress whether there is a {@code URL}
 */
public record ValueDigest(
        Digest digest,
        TaskClasses classes,
        List<ProgramCode.Root> lambdas,
        List<Path> paths,
        Map<String, Digest> files,
        List<Object> generators,
        List<Object> stateHolders,
        Set<String> libraryClasses,
        boolean holdsAddress) {
    /** Returns the description of a value that refers to nothing. */
    public static ValueDigest plain(Digest digest) {
        return plain(digest, List.of());
    }

    static ValueDigest plain(Digest digest, List<Path> paths) {
        return new ValueDigest(
                digest, TaskClasses.NONE, List.of(), paths, Map.of(), List.of(), List.of(), Set.of(), false);
    }

    /** Returns a value that is equal for graphs that need the same code and the same static fields. */
    public Object shape() {
        return List.of(classes, lambdas);
    }

    ValueDigest withoutGenerators() {
        return new ValueDigest(
                digest, classes, lambdas, paths, files, List.of(), stateHolders, libraryClasses, holdsAddress);
    }
}
