package org.gridspace.policy;

import java.nio.file.Path;

/**
 * A file or directory that tasks may access. Immutable.
 *
 * @param path the absolute path, as written in the policy
 * @param writable whether tasks may also write to it
 * @param whole whether the policy grants everything that a bind mount allows: a file or a complete directory tree,
 *     either read-only or for reading, writing and (in a directory) deleting. A sandbox cannot enforce a
 *     narrower grant, such as {@code "/data/*"} or writing without reading
 */
public record GrantedPath(Path path, boolean writable, boolean whole) {
    /** Creates a path that is granted completely. */
    public static GrantedPath whole(Path path, boolean writable) {
        return new GrantedPath(path, writable, true);
    }
}
