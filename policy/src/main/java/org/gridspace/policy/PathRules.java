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
import org.jspecify.annotations.Nullable;

/** Which paths a policy may grant to tasks, and how. Confined to one compilation. */
final class PathRules {
    private static final Set<String> KNOWN = Set.of("read", "write", "delete", "readlink");

    /** What of a place is granted, as the end of a target says it. */
    enum Extent {
        /** The file or directory itself. */
        ITSELF,
        /** What is directly in the directory. */
        CHILDREN,
        /** All that is beneath the directory. */
        BELOW
    }

    /** One permission for files, checked. */
    record Rule(Path path, Extent extent, Set<String> actions) {
        Rule {
            actions = Set.copyOf(actions);
        }

        boolean writable() {
            return actions.contains("write") || actions.contains("delete");
        }
    }

    /** Nothing in here is a file of the machine's owner; most of it is a way out. */
    private static final List<String> NEVER = List.of("/proc", "/sys", "/dev", "/run", "/var/run", "/boot");

    /** Everybody's: other programs keep sockets, keys and sandboxes there, but what lies deeper may be granted. */
    private static final List<String> SHARED = List.of("/tmp", "/var", "/var/tmp", "/var/lib", "/var/spool");

    private static final List<String> NEVER_WRITTEN =
            List.of("/etc", "/usr", "/bin", "/sbin", "/lib", "/lib32", "/lib64", "/libx32", "/opt");

    /** How the directories of sandboxes begin. */
    private static final String SANDBOXES = "gridspace-sandbox-";

    private final Problems problems;
    private final String file;
    private final @Nullable Set<Path> absent;

    /**
     * For one policy file.
     *
     * @param absent where to put the paths that aren't there; null to refuse them
     */
    PathRules(Problems problems, @Nullable Set<Path> absent) {
        this.problems = problems;
        this.file = problems.file();
        this.absent = absent;
    }

    /** What a file permission grants, once it is known to be something that may be granted. */
    Rule check(WrittenPermission entry) throws PolicyProblem {
        List<String> actions = entry.actions(problems);
        actions.forEach(action -> checkAction(entry, action));
        String target = entry.target(problems, "FilePermission wants a path");
        if (target.equals("<<ALL FILES>>")) {
            throw problem(entry, "<<ALL FILES>> is refused: name the directories that tasks need");
        }
        Rule rule = new Rule(path(entry, target), extent(target), new HashSet<>(actions));
        if (!rule.path().startsWith(PolicyFile.SCRATCH)) {
            checkPlace(entry, rule.path(), rule.writable());
            Path real = real(entry, rule.path());
            checkPlace(entry, real, rule.writable());
            if (absent == null || !absent.contains(rule.path())) {
                checkKind(entry, rule, real);
            }
        } else if (!rule.path().equals(Path.of(PolicyFile.SCRATCH)) || rule.extent() == Extent.CHILDREN) {
            throw problem(entry, "scratch space is granted as a whole: \"${gridspace.scratch}/-\"");
        }
        return rule;
    }

    private void checkAction(WrittenPermission entry, String action) {
        if (action.equals("execute")) {
            problems.note(entry.actionsAt(), "execute is refused: tasks start no programs");
        } else if (!KNOWN.contains(action)) {
            problems.note(
                    entry.actionsAt(), "FilePermission knows read, write, delete and readlink, not '" + action + "'");
        }
    }

    private static Extent extent(String target) {
        if (target.endsWith("/-")) {
            return Extent.BELOW;
        }
        return target.endsWith("/*") ? Extent.CHILDREN : Extent.ITSELF;
    }

    private void checkKind(WrittenPermission entry, Rule rule, Path real) throws PolicyProblem {
        if (Files.isDirectory(real)) {
            return;
        }
        if (!Files.isRegularFile(real)) {
            throw problem(entry, "'" + rule.path() + "' is neither a file nor a directory");
        }
        if (rule.extent() != Extent.ITSELF) {
            throw problem(entry, "'" + rule.path() + "' is a file: nothing is beneath it, grant it itself");
        }
        if (rule.actions().contains("delete")) {
            throw problem(entry, "a single file can't be deleted from within a sandbox: grant its directory");
        }
    }

    private Path path(WrittenPermission entry, String target) throws PolicyProblem {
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
            throw problem(entry, "'" + target + "' is not a path");
        }
    }

    private Path real(WrittenPermission entry, Path path) throws PolicyProblem {
        try {
            return path.toRealPath();
        } catch (NoSuchFileException e) {
            if (absent != null) {
                absent.add(path);
                return path;
            }
            throw problem(entry, "'" + path + "' does not exist");
        } catch (IOException e) {
            throw problem(entry, "'" + path + "' can't be reached");
        }
    }

    private void checkPlace(WrittenPermission entry, Path path, boolean writable) throws PolicyProblem {
        for (String never : NEVER) {
            if (path.startsWith(never)) {
                throw problem(entry, "'" + path + "' is refused: " + never + " is no place for tasks");
            }
        }
        if (path.getNameCount() == 0) {
            throw problem(entry, "'" + path + "' is refused: name the directories that tasks need");
        }
        if (SHARED.contains(path.toString()) || path.equals(temporary())) {
            throw problem(
                    entry,
                    "'" + path + "' is refused: every program's things are there, name a part, or "
                            + "${gridspace.scratch} for a place of the task's own");
        }
        if (path.getFileName().toString().startsWith(SANDBOXES)) {
            throw problem(entry, "'" + path + "' is refused: it belongs to a sandbox");
        }
        checkHome(entry, path);
        if (writable) {
            checkOwn(entry, path);
            for (String never : NEVER_WRITTEN) {
                if (path.startsWith(never)) {
                    throw problem(entry, "writing '" + path + "' is refused: it belongs to the machine");
                }
            }
        }
    }

    private static Path temporary() {
        return Path.of(System.getProperty("java.io.tmpdir", "/tmp"))
                .toAbsolutePath()
                .normalize();
    }

    /** A task that could write what the worker itself runs would be the worker the next time. */
    private void checkOwn(WrittenPermission entry, Path path) throws PolicyProblem {
        List<String> own = new ArrayList<>(
                Arrays.asList(System.getProperty("java.class.path", "").split(File.pathSeparator, -1)));
        own.add(System.getProperty("java.home"));
        own.add(System.getProperty("gridspace.sandbox.image", ""));
        own.add(file);
        for (String place : own) {
            try {
                Path used = Path.of(place).toAbsolutePath().normalize();
                if (!place.isEmpty() && (used.startsWith(path) || path.startsWith(used))) {
                    throw problem(entry, "writing '" + path + "' is refused: the worker itself runs on it");
                }
            } catch (InvalidPathException e) {
                continue; // then it is no file that could be written
            }
        }
    }

    /** A home directory holds keys; a directory in it may be granted, but neither all of it nor what is hidden. */
    private void checkHome(WrittenPermission entry, Path path) throws PolicyProblem {
        Path own = Path.of(System.getProperty("user.home", "/root"))
                .toAbsolutePath()
                .normalize();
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
            throw problem(entry, "'" + path + "' is refused: home directories hold keys");
        }
        if (home != null && home.relativize(path).toString().startsWith(".")) {
            throw problem(entry, "'" + path + "' is refused: what is hidden in a home stays hidden");
        }
    }

    private PolicyProblem problem(WrittenPermission entry, String text) {
        Position at = entry.targetAt();
        return new PolicyProblem(file, at.line(), at.column(), text);
    }
}
