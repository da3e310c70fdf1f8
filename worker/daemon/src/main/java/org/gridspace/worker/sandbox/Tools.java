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
import org.gridspace.disk.Os;

/** Programs of the operating system that a sandbox is built with. No state. */
final class Tools {
    private static final String[] PLACES = {"/usr/bin", "/bin", "/usr/local/bin", "/usr/sbin", "/sbin"};
    private static final Pattern VERSION = Pattern.compile("\\d{1,9}(\\.\\d{1,9})+");

    private Tools() {}

    /** The path of a program, looked for where the system keeps its own; never where {@code PATH} says. They are Linux's: others' namesakes don't count. */
    static Optional<Path> find(String name) {
        return all(name).findFirst();
    }

    private static Stream<Path> all(String name) {
        return Os.isLinux()
                ? Stream.of(PLACES).map(place -> Path.of(place, name)).filter(Tools::isExecutable)
                : Stream.empty();
    }

    private static boolean isExecutable(Path program) {
        try {
            return Files.isExecutable(program);
        } catch (SecurityException notGranted) {
            return false;
        }
    }

    /** Returns the newest {@code bwrap}, so that one built in {@code /usr/local} replaces a distribution's that is too old. */
    static Optional<Path> bubblewrap() {
        return newest(all("bwrap").toList());
    }

    /** Returns the program whose {@code --version} is highest; of equal ones, the first. */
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
        Matcher version = VERSION.matcher(ask(program, "--version"));
        return version.find()
                ? Stream.of(version.group().split("\\."))
                        .mapToInt(Integer::parseInt)
                        .toArray()
                : new int[0];
    }

    /**
     * A {@code setpriv} that makes a child another user and lets it end with its parent. BusyBox's and old ones can't, and are as good as none.
     */
    static Optional<Path> setpriv() {
        return find("setpriv").filter(Tools::isWhole);
    }

    private static boolean isWhole(Path setpriv) {
        String options = ask(setpriv, "--help");
        return options.contains("--reuid") && options.contains("--pdeathsig");
    }

    /** Returns what a program prints for an option; nothing if it cannot be started. */
    private static String ask(Path program, String option) {
        try {
            Process asked = new ProcessBuilder(program.toString(), option)
                    .redirectErrorStream(true)
                    .start();
            asked.getOutputStream().close();
            return new String(asked.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }

    /** Why there is no such {@code setpriv}, and how to get one. */
    static String withoutSetpriv() {
        String what =
                find("setpriv").isEmpty() ? "setpriv is not installed" : "the setpriv that is installed lacks options";
        return what + " (" + OsPackage.UTIL_LINUX.command() + ")";
    }

    /** Whether this process is Linux's root, whose children are other users. */
    static boolean isRoot() {
        try {
            return Os.isLinux()
                    && Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
        } catch (IOException | UnsupportedOperationException e) {
            return "root".equals(System.getProperty("user.name"));
        }
    }

    /** Whether {@code /proc/sys} is mounted read-only, as in containers. */
    static boolean areKernelSettingsLocked() {
        try {
            return Files.readAllLines(Path.of("/proc/self/mounts"), StandardCharsets.ISO_8859_1).stream()
                    .anyMatch(mount -> mount.matches("\\S+ /proc/sys proc ro\\b.*"));
        } catch (IOException | SecurityException e) {
            return false;
        }
    }

    /** Whether that user id exists where this process runs: in a user namespace, as of some containers, few do. */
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
            return true; // a kernel without user namespaces has them all
        }
    }
}
