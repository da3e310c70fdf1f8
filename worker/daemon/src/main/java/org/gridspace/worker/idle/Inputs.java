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

/** When somebody has last typed or pointed at a machine: at a console, over ssh, or on its desktop. Confined to one thread. */
final class Inputs {
    /** Linux notes the input of a terminal once in 8 s. */
    static final long LEAST_MILLIS = 9_000;

    private static final Logger LOG = System.getLogger(Inputs.class.getName());
    private static final long ASK_MILLIS = 1_000;

    private final Path root;
    private final Function<List<String>, String> tools;
    private final boolean hasDisplay;
    private long askedAtMillis;
    private long desktopAtMillis;

    /**
     * Of the machine whose files are below {@code root}.
     *
     * @param tools runs a command, and answers what it prints; nothing if it can't
     * @param hasDisplay whether this process can ask an X server
     */
    Inputs(Path root, Function<List<String>, String> tools, boolean hasDisplay) {
        this.root = root;
        this.tools = tools;
        this.hasDisplay = hasDisplay;
    }

    /** By the wall clock; 0 if nothing is known. */
    long lastMillis(long nowMillis) {
        if (Math.abs(nowMillis - askedAtMillis) >= ASK_MILLIS) {
            askedAtMillis = nowMillis;
            desktopAtMillis = Math.max(Math.min(nowMillis, desktopAtMillis), desktop(nowMillis));
        }
        return Math.max(
                desktopAtMillis, Math.max(typed("dev", "tty[0-9]*", nowMillis), typed("dev/pts", "[0-9]*", nowMillis)));
    }

    private long typed(String folder, String names, long nowMillis) {
        long last = 0;
        for (Path terminal : list(root, folder, names)) {
            try {
                long read = Files.readAttributes(terminal, BasicFileAttributes.class)
                        .lastAccessTime()
                        .toMillis();
                last = read > nowMillis + LEAST_MILLIS ? last : Math.max(last, read);
            } catch (IOException e) {
                LOG.log(Level.TRACE, "a terminal was closed", e);
            }
        }
        return last;
    }

    /** X knows it exactly. Else desktops, those on Wayland too, tell logind when their screens have gone idle. */
    private long desktop(long nowMillis) {
        String idle = hasDisplay ? tools.apply(List.of("xprintidle")).strip() : "";
        if (idle.matches("\\d{1,15}")) {
            return nowMillis - Long.parseLong(idle);
        }
        for (Path session : list(root, "run/systemd/sessions", "*")) {
            List<String> facts = lines(session);
            boolean isDesktop = facts.contains("TYPE=x11") || facts.contains("TYPE=wayland");
            List<String> ask = List.of(
                    "loginctl",
                    "show-session",
                    "--property=IdleHint",
                    "--value",
                    String.valueOf(session.getFileName()));
            if (isDesktop
                    && facts.contains("CLASS=user")
                    && tools.apply(ask).strip().equals("no")) {
                return nowMillis;
            }
        }
        return 0;
    }

    /** Whether a battery of the machine itself, and not that of a mouse, is being drained. */
    boolean isOnBattery() {
        return list(root, "sys/class/power_supply", "*").stream()
                .anyMatch(supply -> lines(supply.resolve("status")).contains("Discharging")
                        && !lines(supply.resolve("scope")).contains("Device"));
    }

    /** None of what isn't a file, such as logind's pipes. */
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
            LOG.log(Level.TRACE, "this machine has no such thing", e);
        }
        return found;
    }
}
