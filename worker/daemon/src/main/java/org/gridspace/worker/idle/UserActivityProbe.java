package org.gridspace.worker.idle;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Determines when a user last used the keyboard or mouse of a machine, whether at a console, over SSH or on the
 * desktop. Confined to one thread.
 */
final class UserActivityProbe {
    /** Minimum idle time that can be detected. Linux updates the access time of a terminal only every 8 s. */
    static final long MIN_IDLE_MILLIS = 9_000;

    private static final Logger LOG = System.getLogger(UserActivityProbe.class.getName());
    private static final long DESKTOP_POLL_MILLIS = 1_000;

    private final Path root;
    private final Function<List<String>, String> tools;
    private final boolean hasDisplay;
    private long askedAtMillis;
    private long desktopAtMillis;
    private boolean isBlockedBySilentDesktop;

    /**
     * Creates a probe for the machine whose system files are under {@code root}.
     *
     * @param tools runs a command and returns its output, or an empty string if it fails
     * @param hasDisplay whether this process can query an X server
     */
    UserActivityProbe(Path root, Function<List<String>, String> tools, boolean hasDisplay) {
        this.root = root;
        this.tools = tools;
        this.hasDisplay = hasDisplay;
    }

    /** Returns the wall-clock time of the last user input, or 0 if it is unknown. */
    long lastMillis(long nowMillis) {
        if (Math.abs(nowMillis - askedAtMillis) >= DESKTOP_POLL_MILLIS) {
            askedAtMillis = nowMillis;
            desktopAtMillis = Math.max(Math.min(nowMillis, desktopAtMillis), desktop(nowMillis));
        }
        return Math.max(
                desktopAtMillis,
                Math.max(
                        lastTerminalInput("dev", "tty[0-9]*", nowMillis),
                        lastTerminalInput("dev/pts", "[0-9]*", nowMillis)));
    }

    private long lastTerminalInput(String folder, String names, long nowMillis) {
        long last = 0;
        for (Path terminal : list(root, folder, names)) {
            try {
                long read = Files.readAttributes(terminal, BasicFileAttributes.class)
                        .lastAccessTime()
                        .toMillis();
                last = read > nowMillis + MIN_IDLE_MILLIS ? last : Math.max(last, read);
            } catch (IOException e) {
                LOG.log(Level.TRACE, "Cannot read the access time of a terminal; it has probably been closed", e);
            }
        }
        return last;
    }

    /**
     * Returns the time of the last desktop input. X reports it exactly. Otherwise logind is queried, which desktops
     * (including Wayland) notify when they become idle or lock the screen. A session in the background gets no input.
     */
    private long desktop(long nowMillis) {
        isBlockedBySilentDesktop = false;
        String idle = hasDisplay ? tools.apply(List.of("xprintidle")).strip() : "";
        if (idle.matches("\\d{1,15}")) {
            return nowMillis - Long.parseLong(idle);
        }
        for (Path session : list(root, "run/systemd/sessions", "*")) {
            List<String> facts = lines(session);
            boolean isDesktop = facts.contains("TYPE=x11") || facts.contains("TYPE=wayland");
            if (!isDesktop || !facts.contains("CLASS=user")) {
                continue;
            }
            List<String> state = tools.apply(List.of(
                            "loginctl",
                            "show-session",
                            "--property=IdleHint",
                            "--property=IdleSinceHint",
                            "--property=LockedHint",
                            "--property=Active",
                            String.valueOf(session.getFileName())))
                    .lines()
                    .toList();
            if (state.contains("IdleHint=no") && !state.contains("LockedHint=yes") && !state.contains("Active=no")) {
                isBlockedBySilentDesktop = state.contains("IdleSinceHint=0"); // the time of the hint's last change
                return nowMillis;
            }
        }
        return 0;
    }

    /**
     * Returns whether the last call of {@link #lastMillis} assumed input because of a desktop session that has never
     * reported idleness. Some desktops never do.
     */
    boolean isBlockedBySilentDesktop() {
        return isBlockedBySilentDesktop;
    }

    /** Returns whether a system battery is discharging. Batteries of peripherals such as mice are ignored. */
    boolean isOnBattery() {
        return list(root, "sys/class/power_supply", "*").stream()
                .anyMatch(supply -> lines(supply.resolve("status")).contains("Discharging")
                        && !lines(supply.resolve("scope")).contains("Device"));
    }

    /** Returns the lines of a file, or an empty list if it is not a regular file, such as one of logind's pipes. */
    private static List<String> lines(Path file) {
        try {
            return Files.isRegularFile(file) ? Files.readAllLines(file, StandardCharsets.ISO_8859_1) : List.of();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static List<Path> list(Path root, String folder, String names) {
        var found = new ArrayList<Path>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(root.resolve(folder), names)) {
            all.forEach(found::add);
        } catch (IOException e) {
            LOG.log(Level.TRACE, "Cannot list a system directory; treating it as empty", e);
        }
        return found;
    }
}
