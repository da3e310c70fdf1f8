package org.gridspace.worker.sandbox;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.gridspace.sandbox.runtime.image.SandboxImage;

/**
 * Starts test classes as a non-root user. That user may be unable to read root's files, so the class path and runtime
 * image are copied to a world-readable directory, in which the classes also start. If the tests do not run as root, the current user is used.
 */
public final class OrdinaryUser {
    private static final String USER = "1000";

    private final List<String> prefix;
    private final List<String> options;

    private OrdinaryUser(List<String> prefix, List<String> options) {
        this.prefix = prefix;
        this.options = options;
    }

    /** Returns the user of this process, even if it is root. */
    public static OrdinaryUser same() {
        return new OrdinaryUser(List.of(), List.of("-cp", System.getProperty("java.class.path")));
    }

    /** Returns a non-root user, after copying the files that it needs into the given directory. */
    public static OrdinaryUser in(Path folder) throws IOException {
        if (!SystemTools.isRoot()) {
            return same();
        }
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        List<String> classPath = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Path from = Path.of(entry);
            if (Files.exists(from)) {
                Path copy = folder.resolve(classPath.size() + "-" + from.getFileName());
                copy(from, copy);
                classPath.add(copy.toString());
            }
        }
        Path image = folder.resolve("image");
        copy(SandboxImage.find(folder, false).home(), image);
        return new OrdinaryUser(
                List.of("env", "-C", folder.toString(), "setpriv", "--reuid", USER, "--regid", USER, "--clear-groups"),
                List.of("-D" + SandboxImage.PROPERTY + "=" + image, "-cp", String.join(File.pathSeparator, classPath)));
    }

    /** Makes a directory writable for all users. */
    public static void open(Path folder) throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    }

    /** Returns the command that runs a program from the test class path as this user. */
    public List<String> java(List<String> jvmOptions, Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>(prefix);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(jvmOptions);
        command.addAll(options);
        command.add(main.getName());
        command.addAll(List.of(arguments));
        return command;
    }

    private static void copy(Path from, Path to) throws IOException {
        List<Path> files;
        try (Stream<Path> walk = Files.walk(from)) {
            files = walk.toList();
        }
        for (Path file : files) {
            Path copy = to.resolve(from.relativize(file).toString());
            if (Files.isDirectory(file)) {
                Files.createDirectories(copy);
            } else {
                Files.copy(file, copy);
                // The JVM ignores a class archive if the modification time of one of its jars has changed.
                Files.setLastModifiedTime(copy, Files.getLastModifiedTime(file));
            }
            Set<PosixFilePermission> rights = EnumSet.copyOf(Files.getPosixFilePermissions(copy));
            rights.add(PosixFilePermission.OTHERS_READ);
            if (rights.contains(PosixFilePermission.OWNER_EXECUTE)) {
                rights.add(PosixFilePermission.OTHERS_EXECUTE);
            }
            Files.setPosixFilePermissions(copy, rights);
        }
    }
}
