package org.gridspace.policy;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.BasicPermission;
import org.jspecify.annotations.Nullable;

/**
 * A policy file permission that sets an option for the whole sandbox, such as its working directory. The worker reads
 * these permissions when it starts sandbox processes.
 *
 * <ul>
 *   <li>{@value #EVERYTHING_INSIDE}: tasks may do anything that stays inside their sandbox (reflection, class loaders,
 *       properties, temporary files, native libraries), because OS isolation confines them.
 *   <li>{@value #WORKING_DIRECTORY}, with a directory that the policy grants: relative file names are resolved against
 *       that directory.
 * </ul>
 */
public final class SandboxPermission extends BasicPermission {
    /** Target name that allows tasks to do anything inside their sandbox. */
    public static final String EVERYTHING_INSIDE = "everythingInside";

    /** Target name that sets the working directory of tasks. */
    public static final String WORKING_DIRECTORY = "workingDirectory";

    private static final long serialVersionUID = 1L;

    private final @Nullable String directory;

    /**
     * Creates a permission from its target in a policy file.
     *
     * @throws IllegalArgumentException if the name is unknown or requires a directory
     */
    public SandboxPermission(String name) {
        this(name, null);
    }

    /**
     * Creates a permission from its target and actions in a policy file.
     *
     * @param directory an absolute path for {@value #WORKING_DIRECTORY}; null or blank for other names
     * @throws IllegalArgumentException if the name is unknown, or the directory is missing or not expected
     */
    public SandboxPermission(String name, @Nullable String directory) {
        super(name);
        boolean isWorkingDirectory = name.equals(WORKING_DIRECTORY);
        if (!isWorkingDirectory && !name.equals(EVERYTHING_INSIDE)) {
            throw new IllegalArgumentException("SandboxPermission supports \"" + EVERYTHING_INSIDE + "\" and \""
                    + WORKING_DIRECTORY + "\", not \"" + name + "\"");
        }
        if (isWorkingDirectory != (directory != null && !directory.isBlank())) {
            throw new IllegalArgumentException(
                    isWorkingDirectory ? "\"" + name + "\" requires a directory" : "\"" + name + "\" takes no actions");
        }
        this.directory = isWorkingDirectory ? directory : null;
    }

    /**
     * Returns the working directory of tasks; null if this permission does not set one.
     *
     * @throws IllegalArgumentException if the directory is not a normalized absolute path
     */
    public @Nullable Path directory() {
        if (directory == null) {
            return null;
        }
        try {
            Path path = Path.of(directory);
            if (path.isAbsolute() && path.normalize().equals(path)) {
                return path;
            }
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException("'" + directory + "' is not a valid path", e);
        }
        throw new IllegalArgumentException("'" + directory + "' must be an absolute path without '..'");
    }
}
