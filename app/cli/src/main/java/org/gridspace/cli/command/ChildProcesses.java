package org.gridspace.cli.command;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.disk.Os;

/** The settings that {@code each} and {@code consume} share for the commands that they start. Stateless. */
final class ChildProcesses {
    /** Set by the launcher if it has replaced {@code LC_ALL}. */
    private static final String LOCALE = "gridspace.each.locale";

    private static final String LAUNCH_MECHANISM = "jdk.lang.Process.launchMechanism";
    private static final int LAST_JAVA_WITH_VFORK = 24;
    private static final Pattern TIME = Pattern.compile("(\\d{1,9}(?:\\.\\d+)?|\\.\\d+)(ms|[smhd]?)");
    private static final Map<String, Integer> MILLIS =
            Map.of("ms", 1, "", 1_000, "s", 1_000, "m", 60_000, "h", 3_600_000, "d", 86_400_000);

    private ChildProcesses() {}

    /** Parses the value of an option that is a number of seconds, or a time in the notation of GNU parallel. */
    static long millis(String option, String time) {
        Matcher given = TIME.matcher(time);
        if (!given.matches()) {
            throw UsageErrors.of(option + " requires seconds, or a time such as 5m, not '" + time + "'");
        }
        return (long) Math.ceil(Double.parseDouble(given.group(1)) * MILLIS.getOrDefault(given.group(2), 1));
    }

    /** Returns the changes to the environment that restore the user's locale. An empty value removes a variable. */
    static Map<String, String> originalLocale() {
        String locale = System.getProperty(LOCALE);
        return locale == null ? Map.of() : Map.of("LC_ALL", locale);
    }

    /** Saves the start of a helper for each command. Must be called before the first process starts. */
    static void useVfork() {
        if (Os.isLinux() && Runtime.version().feature() <= LAST_JAVA_WITH_VFORK) {
            System.getProperties().putIfAbsent(LAUNCH_MECHANISM, "VFORK");
        }
    }
}
