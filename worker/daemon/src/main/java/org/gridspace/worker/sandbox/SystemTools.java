package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.common.ProgramOutput;
import org.gridspace.disk.Os;

/**
 * Locates the operating system programs that the sandbox needs, and inspects the worker's user and container
 * environment. Stateless.
 */
final class SystemTools {
    static final String SHELL = "/bin/sh";

    /** The bits of capabilities(7). */
    static final long CAP_SYS_ADMIN = 1L << 21;

    private static final long CAP_SETGID_SETUID_SETPCAP = 7L << 6;

    private static final String[] DIRECTORIES = {"/usr/bin", "/bin", "/usr/local/bin", "/usr/sbin", "/sbin"};
    private static final Pattern VERSION = Pattern.compile("\\d{1,9}(\\.\\d{1,9})+");

    private SystemTools() {}

    /**
     * Returns the path of a program in the standard system directories. {@code PATH} is never used. Returns empty on
     * systems other than Linux, where programs of the same name may behave differently.
     */
    static Optional<Path> find(String name) {
        return all(name).findFirst();
    }

    private static Stream<Path> all(String name) {
        return Os.isLinux()
                ? Stream.of(DIRECTORIES).map(place -> Path.of(place, name)).filter(Files::isExecutable)
                : Stream.empty();
    }

    /** Returns the best of the installed {@code bwrap} programs. */
    static Optional<Path> bubblewrap() {
        return bestBubblewrap(all("bwrap").toList());
    }

    /**
     * Returns the newest program that can create a sandbox, or the newest of all if none can. One that was built in
     * {@code /usr/local} thus replaces a distribution's that is too old, but not one that alone has an AppArmor profile.
     */
    static Optional<Path> bestBubblewrap(List<Path> programs) {
        if (programs.stream().allMatch(program -> isSame(program, programs.get(0)))) {
            return programs.stream().findFirst();
        }
        return newest(programs.stream().filter(SystemTools::canCreateSandbox).toList())
                .or(() -> newest(programs));
    }

    private static boolean canCreateSandbox(Path bwrap) {
        String[] arguments =
                "--unshare-user --disable-userns --unshare-net --ro-bind / / /bin/echo started".split(" ", -1);
        return outputOf(bwrap, arguments).strip().equals("started");
    }

    /** Returns the program with the highest {@code --version}, or the first of several with the same version. */
    static Optional<Path> newest(List<Path> programs) {
        Path newest = null;
        for (Path program : programs) {
            if (newest == null || !isSame(program, newest) && Arrays.compare(version(program), version(newest)) > 0) {
                newest = program;
            }
        }
        return Optional.ofNullable(newest);
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException e) {
            return false;
        }
    }

    private static int[] version(Path program) {
        Matcher version = VERSION.matcher(outputOf(program, "--version"));
        return version.find()
                ? Stream.of(version.group().split("\\."))
                        .mapToInt(Integer::parseInt)
                        .toArray()
                : new int[0];
    }

    /**
     * Returns a {@code setpriv} that can change the user ID and set the parent-death signal. BusyBox's version and old
     * versions cannot, and are ignored.
     */
    static Optional<Path> setpriv() {
        return Setpriv.FOUND.or(Setpriv::search);
    }

    /** Remembers a suitable program, because examining it starts a process. */
    private static final class Setpriv {
        static final Optional<Path> FOUND = search();

        static Optional<Path> search() {
            return find("setpriv").filter(SystemTools::hasRequiredOptions);
        }
    }

    private static boolean hasRequiredOptions(Path setpriv) {
        String options = outputOf(setpriv, "--help");
        return options.contains("--reuid") && options.contains("--pdeathsig");
    }

    /** Returns the output of a program for the arguments, or an empty string if the program cannot be started. */
    static String outputOf(Path program, String... arguments) {
        var builder = new ProcessBuilder(program.toString()).redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        return ProgramOutput.of(builder);
    }

    /** Returns a message that says why no suitable {@code setpriv} exists and how to install one. */
    static String withoutSetpriv() {
        String what = find("setpriv").isEmpty()
                ? "setpriv is not installed"
                : "the installed setpriv lacks --reuid or --pdeathsig";
        return what + " (" + OsPackage.UTIL_LINUX.command() + ")";
    }

    /** Returns whether this process runs as root on Linux, in which case sandbox processes run as other users. */
    static boolean isRoot() {
        try {
            return Os.isLinux()
                    && Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
        } catch (IOException | UnsupportedOperationException e) {
            return "root".equals(System.getProperty("user.name"));
        }
    }

    /** Returns whether there is a shell, which small container images lack. Other systems than Linux do without one. */
    static boolean hasShell() {
        return Os.isLinux() && Files.isExecutable(Path.of(SHELL));
    }

    /** Returns whether root has what it needs to run a program as another user. */
    static boolean canSwitchUser() {
        return hasCapabilities(CAP_SETGID_SETUID_SETPCAP) && setpriv().isPresent();
    }

    /** Returns whether this process has all of the given capabilities. */
    static boolean hasCapabilities(long bits) {
        try {
            return Files.readAllLines(Path.of("/proc/self/status"), StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.startsWith("CapEff:"))
                    .anyMatch(line -> (Long.parseUnsignedLong(
                                            line.substring("CapEff:".length()).strip(), 16)
                                    & bits)
                            == bits);
        } catch (IOException e) {
            return true; // trying will show it
        }
    }

    /** Returns whether {@code /proc/sys} is mounted read-only, as in containers. */
    static boolean areKernelSettingsLocked() {
        try {
            return Files.readAllLines(Path.of("/proc/self/mounts"), StandardCharsets.ISO_8859_1).stream()
                    .anyMatch(mount -> mount.matches("\\S+ /proc/sys proc ro\\b.*"));
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Returns whether the given user ID is mapped in this process's user namespace. Some containers map only a few IDs.
     */
    static boolean isMapped(long user) {
        try {
            for (String range : Files.readAllLines(Path.of("/proc/self/uid_map"))) {
                String[] numbers = range.strip().split("\\s+", -1);
                long first = Long.parseLong(numbers[0]);
                if (user >= first && user - first < Long.parseLong(numbers[2])) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            return true; // without user namespaces, all IDs exist
        }
    }
}
