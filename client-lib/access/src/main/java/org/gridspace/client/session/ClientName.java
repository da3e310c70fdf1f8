package org.gridspace.client.session;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireLimits;

/**
 * What this program calls itself, for people who look into a space: its name, the number of its process and its machine, {@code Squares 4711 pike}. The name is the system property {@value #PROPERTY}, else
 * that of the main class or jar. A fourth word tells of listeners that fail: the space knows nothing of listeners.
 */
public final class ClientName {
    private static final int INTRODUCED_SINCE = 2;
    private static final String PROPERTY = "gridspace.name";
    private static final Path HOST = Path.of("/proc/sys/kernel/hostname");
    private static final int MOST_CHARS = WireLimits.CLIENT_NAME / 2;
    private static final String FAILING = " listeners-fail=";
    private static final int MOST_FAILING = 99;

    /** The same for all sessions of this process. */
    public static final String OF_THIS_PROGRAM = of(program(), machine());

    private ClientName() {}

    /**
     * Tells the space who this is: it remembers that only as long as it's led by the same host.
     *
     * @param failing how many listeners of the session fail
     */
    static void introduce(Session session, int failing) {
        if (session.version() >= INTRODUCED_SINCE) {
            String name = OF_THIS_PROGRAM + (failing == 0 ? "" : FAILING + Math.min(MOST_FAILING, failing));
            session.submit(number -> new Request.Introduce(number, name), 0, ReplySink.NONE);
        }
    }

    /**
     * What a client has said.
     *
     * @param program its name; empty if it has said nothing
     * @param process the number of its process; maybe empty
     * @param machine its machine; maybe empty
     * @param failingListeners how many of its listeners fail
     */
    public record Said(String program, String process, String machine, int failingListeners) {
        /** The words of an introduction. */
        public static Said in(String name) {
            int failing = name.lastIndexOf(FAILING);
            String[] words = (failing < 0 ? name : name.substring(0, failing)).split(" ", 3);
            String count = failing < 0 ? "0" : name.substring(failing + FAILING.length());
            return new Said(
                    words[0],
                    words.length > 1 ? words[1] : "",
                    words.length > 2 ? words[2] : "",
                    count.matches("[0-9]{1,2}") ? Integer.parseInt(count) : 0);
        }
    }

    private static String of(String program, String machine) {
        return cut(program) + " " + ProcessHandle.current().pid() + (machine.isEmpty() ? "" : " " + cut(machine));
    }

    private static String program() {
        try {
            String given = System.getProperty(PROPERTY, "").strip();
            return given.isEmpty() ? ofMain(System.getProperty("sun.java.command", "")) : given.replace(' ', '-');
        } catch (SecurityException e) { // a policy that doesn't let properties be read
            return "java";
        }
    }

    /** Of {@code com.acme.Billing --port 80} or {@code /srv/billing.jar}: {@code Billing}, {@code billing}. */
    static String ofMain(String command) {
        int end = command.indexOf(' ');
        String main = (end < 0 ? command : command.substring(0, end)).replace('\\', '/');
        if (main.endsWith(".jar")) {
            main = main.substring(main.lastIndexOf('/') + 1, main.length() - 4);
        } else {
            main = main.substring(Math.max(main.lastIndexOf('.'), main.lastIndexOf('/')) + 1);
        }
        return main.isEmpty() ? "java" : main;
    }

    /** What this machine is called; maybe empty. */
    public static String machine() {
        try {
            return Files.readString(HOST).strip();
        } catch (IOException | SecurityException e) { // another system, or a policy that doesn't let it be read
            return elsewhere();
        }
    }

    private static String elsewhere() {
        try {
            return Objects.requireNonNullElse(System.getenv("COMPUTERNAME"), ""); // Windows
        } catch (SecurityException e) {
            return "";
        }
    }

    private static String cut(String name) {
        return name.length() <= MOST_CHARS - 16 ? name : name.substring(0, MOST_CHARS - 16);
    }
}
