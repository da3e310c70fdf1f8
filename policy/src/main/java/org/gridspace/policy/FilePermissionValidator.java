package org.gridspace.policy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gridspace.disk.UserFolder;
import org.jspecify.annotations.Nullable;

/**
 * Validates the file permissions of a task policy and rejects paths that are unsafe to grant. Confined to one
 * compilation.
 */
final class FilePermissionValidator {
    private static final Set<String> SUPPORTED_ACTIONS = Set.of("read", "write", "delete", "readlink", "execute");

    /** The part of a path that a permission covers, as indicated by the suffix of its target. */
    enum Extent {
        /** The file or directory itself. */
        ITSELF,
        /** The direct children of the directory. */
        CHILDREN,
        /** Everything below the directory, recursively. */
        BELOW
    }

    /** A validated file permission. */
    record Rule(Path path, Extent extent, Set<String> actions) {
        Rule {
            actions = Set.copyOf(actions);
        }

        boolean writable() {
            return actions.contains("write") || actions.contains("delete");
        }
    }

    /** Directories that contain no user files and mostly offer ways to escape the sandbox. */
    private static final List<String> FORBIDDEN = List.of("/proc", "/sys", "/dev", "/run", "/var/run", "/boot");

    /**
     * Shared directories in which other programs store sockets, keys and sandboxes. Only paths below them may be
     * granted.
     */
    private static final List<String> SHARED = List.of("/tmp", "/var", "/var/tmp", "/var/lib", "/var/spool");

    private static final List<String> READ_ONLY =
            List.of("/etc", "/usr", "/bin", "/sbin", "/lib", "/lib32", "/lib64", "/libx32", "/opt");

    /** Name prefix of sandbox directories. */
    private static final String SANDBOX_PREFIX = "gridspace-sandbox-";

    private static final String CACHE_PREFIX = "gridspace-cache-";

    private final ProblemCollector problems;
    private final String file;
    private final @Nullable Set<Path> absent;

    /**
     * Creates a validator for one policy file.
     *
     * @param absent collects the paths that do not exist; null to reject such paths
     */
    FilePermissionValidator(ProblemCollector problems, @Nullable Set<Path> absent) {
        this.problems = problems;
        this.file = problems.file();
        this.absent = absent;
    }

    /** Validates a file permission and returns what it grants. */
    Rule check(ParsedPermission entry) throws PolicyProblem {
        List<String> actions = entry.actions(problems);
        actions.forEach(action -> checkAction(entry, action));
        String target = entry.target(problems, "FilePermission requires a path");
        if (target.equals("<<ALL FILES>>")) {
            throw problem(entry, "<<ALL FILES>> is refused: list the directories that tasks need");
        }
        Rule rule = new Rule(path(entry, target), extent(target), new HashSet<>(actions));
        if (!rule.path().startsWith(PolicyFile.SCRATCH)) {
            checkLocation(entry, rule.path(), rule.writable());
            Path real = real(entry, rule.path());
            checkLocation(entry, real, rule.writable());
            if (absent == null || !absent.contains(rule.path())) {
                checkKind(entry, rule, real);
            }
        } else if (!rule.path().equals(Path.of(PolicyFile.SCRATCH)) || rule.extent() == Extent.CHILDREN) {
            throw problem(entry, "scratch space can be granted only as a whole: \"${gridspace.scratch}/-\"");
        }
        return rule;
    }

    private void checkAction(ParsedPermission entry, String action) {
        if (!SUPPORTED_ACTIONS.contains(action)) {
            problems.note(
                    entry.actionsAt(),
                    "FilePermission supports read, write, delete, readlink and execute, not '" + action + "'");
        }
    }

    private static Extent extent(String target) {
        if (target.endsWith("/-")) {
            return Extent.BELOW;
        }
        return target.endsWith("/*") ? Extent.CHILDREN : Extent.ITSELF;
    }

    private void checkKind(ParsedPermission entry, Rule rule, Path real) throws PolicyProblem {
        if (Files.isDirectory(real)) {
            return;
        }
        if (!Files.isRegularFile(real)) {
            throw problem(entry, "'" + rule.path() + "' is neither a file nor a directory: remove this permission");
        }
        if (rule.extent() != Extent.ITSELF) {
            throw problem(entry, "'" + rule.path() + "' is a file, not a directory: grant it without /- or /*");
        }
        if (rule.actions().contains("delete")) {
            throw problem(entry, "a task cannot delete an individually granted file: grant its directory instead");
        }
    }

    private Path path(ParsedPermission entry, String target) throws PolicyProblem {
        String trimmed = target;
        if (target.endsWith("/-") || target.endsWith("/*")) {
            trimmed = target.length() == 2 ? "/" : target.substring(0, target.length() - 2);
        }
        try {
            Path path = Path.of(trimmed);
            if (!(path.isAbsolute() || path.startsWith(PolicyFile.SCRATCH))
                    || !path.normalize().equals(path)) {
                throw problem(entry, "'" + target + "' must be an absolute path without '..'");
            }
            return path;
        } catch (InvalidPathException e) {
            throw problem(entry, "'" + target + "' is not a valid path");
        }
    }

    private Path real(ParsedPermission entry, Path path) throws PolicyProblem {
        try {
            return path.toRealPath();
        } catch (NoSuchFileException e) {
            if (absent != null) {
                absent.add(path);
                return path;
            }
            throw problem(entry, "'" + path + "' does not exist: create it, or correct the path");
        } catch (IOException e) {
            throw problem(entry, "'" + path + "' cannot be accessed: check the permissions of its parent directories");
        }
    }

    private void checkLocation(ParsedPermission entry, Path path, boolean writable) throws PolicyProblem {
        for (String never : FORBIDDEN) {
            if (path.startsWith(never)) {
                throw problem(
                        entry,
                        "'" + path + "' is refused: tasks must not access " + never + "; grant a path outside it");
            }
        }
        if (path.getNameCount() == 0) {
            throw problem(entry, "'" + path + "' is refused: list the directories that tasks need");
        }
        if (SHARED.contains(path.toString()) || path.equals(temporary())) {
            throw problem(
                    entry,
                    "'" + path + "' is refused: other programs store files there; grant a subdirectory,"
                            + " or ${gridspace.scratch} for a private directory");
        }
        String name = path.getFileName().toString();
        if (name.startsWith(SANDBOX_PREFIX) || name.startsWith(CACHE_PREFIX)) {
            throw problem(entry, "'" + path + "' is refused: it belongs to a sandbox; grant another path");
        }
        checkHome(entry, path);
        if (isFromFile()) {
            checkNotOwnFolders(entry, path);
        }
        if (writable) {
            checkNotWorkerFiles(entry, path);
            for (String never : READ_ONLY) {
                if (path.startsWith(never)) {
                    throw problem(
                            entry, "writing '" + path + "' is refused: it is in a system directory; grant only read");
                }
            }
        }
    }

    private static Path temporary() {
        return Path.of(System.getProperty("java.io.tmpdir", "/tmp"))
                .toAbsolutePath()
                .normalize();
    }

    /**
     * Returns false for a generated policy, which has only a name. Such a policy serves only the tasks of the program
     * that has generated it, whose working directory may well contain Gridspace's folders.
     */
    private boolean isFromFile() {
        return new File(file).exists();
    }

    /** Rejects all access to the folders with credentials, the owner's secret and the data of other jobs. */
    private void checkNotOwnFolders(ParsedPermission entry, Path path) throws PolicyProblem {
        List<Path> own = new ArrayList<>(List.of(
                UserFolder.gridspaceDirectory(),
                UserFolder.base().resolve(".gridspace"),
                UserFolder.systemDirectory(),
                UserFolder.cache()));
        // A variable that a property overrides in this process still names the folder of the user's other processes.
        for (String named : Arrays.asList(
                System.getProperty("gridspace.keys"),
                System.getenv("GRIDSPACE_KEYS"),
                System.getenv(UserFolder.VARIABLE))) {
            if (named != null && !named.isEmpty() && !named.equals("none")) {
                own.add(Path.of(named));
            }
        }
        for (Path folder : own) {
            if (overlaps(path, folder)) {
                throw problem(
                        entry,
                        "'" + path + "' is refused: it overlaps with " + folder
                                + ", where Gridspace keeps credentials or the data of jobs; grant a separate directory");
            }
        }
    }

    /** Returns whether a path is in or above a place. */
    private boolean overlaps(Path path, Path place) {
        return namesOf(place).stream().anyMatch(name -> name.startsWith(path) || path.startsWith(name));
    }

    /** Returns the paths of a place, which need not exist. For a policy file, each link on the way to it adds one. */
    private List<Path> namesOf(Path place) {
        Path named = place.toAbsolutePath();
        List<Path> names = new ArrayList<>(List.of(named));
        for (Path each = isFromFile() ? named : null; each != null; each = each.getParent()) {
            try {
                names.add(each.toRealPath().resolve(each.relativize(named)));
            } catch (IOException e) {
                continue; // a parent may still be a link
            }
        }
        return names.stream().map(Path::normalize).toList();
    }

    /**
     * Rejects write access to the worker's own code and policy, with which a task could take over the worker at its
     * next start.
     */
    private void checkNotWorkerFiles(ParsedPermission entry, Path path) throws PolicyProblem {
        List<String> own = new ArrayList<>(
                Arrays.asList(System.getProperty("java.class.path", "").split(File.pathSeparator, -1)));
        own.add(System.getProperty("java.home"));
        own.add(System.getProperty("gridspace.sandbox.image", ""));
        own.add(isFromFile() ? file : "");
        own.add(UserFolder.cache().toString()); // runtime images and the code of other jobs
        own.add(UserFolder.systemCache().toString());
        for (String place : own) {
            try {
                if (!place.isEmpty() && overlaps(path, Path.of(place))) {
                    throw problem(
                            entry,
                            "writing '" + path
                                    + "' is refused: it overlaps with the worker's own code or policy; grant a separate directory");
                }
            } catch (InvalidPathException e) {
                continue; // an invalid path cannot be written to
            }
        }
    }

    /**
     * Rejects a whole home directory and its hidden entries, which may contain keys. Other subdirectories may be
     * granted.
     */
    private void checkHome(ParsedPermission entry, Path path) throws PolicyProblem {
        for (Path home : List.of(Path.of(System.getProperty("user.home", "/root")), UserFolder.base())) {
            for (Path name : namesOf(home)) {
                checkHome(entry, path, name);
            }
        }
    }

    private void checkHome(ParsedPermission entry, Path path, Path own) throws PolicyProblem {
        Path home = null;
        if (path.startsWith("/home")) {
            home = path.getNameCount() < 2 ? path : Path.of("/home").resolve(path.getName(1));
        } else if (path.startsWith("/root")) {
            home = Path.of("/root");
        }
        if (path.startsWith(own)) {
            home = own;
        }
        if (own.startsWith(path) || path.equals(home)) {
            throw problem(
                    entry, "'" + path + "' is refused: home directories contain credentials; grant a subdirectory");
        }
        if (home != null && home.relativize(path).toString().startsWith(".")) {
            throw problem(
                    entry,
                    "'" + path
                            + "' is refused: hidden files in a home directory cannot be granted; copy what tasks need to another directory");
        }
    }

    private PolicyProblem problem(ParsedPermission entry, String text) {
        PolicyFilePosition at = entry.targetAt();
        return new PolicyProblem(file, at.line(), at.column(), text);
    }
}
