package org.gridspace.client.session;

import org.gridspace.common.MachineName;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireLimits;

/**
 * Builds the name under which this program is shown to people who inspect a space. The name consists of the program
 * name, the process ID and the host name, for example {@code Squares 4711 myhost}. The program name is the system
 * property {@value #PROPERTY}, or else the name of the main class or jar. Optional further words report that a consumer has
 * stepped aside, and the number of failing listeners, because the space itself knows neither.
 */
public final class ClientName {
    private static final String PROPERTY = "gridspace.name";
    private static final int MAX_PART_CHARS = WireLimits.CLIENT_NAME / 2 - 24; // leaves room for the other words
    private static final String FAILING = " listeners-fail=";
    private static final String ASIDE = " consumer=aside";
    private static final int MAX_FAILING = 99;

    /** The name that all sessions of this process use. */
    public static final String OF_THIS_PROGRAM = of(program(), machine());

    private ClientName() {}

    /** Sends the client's name to the space. The space remembers it only until its leader changes. */
    static void introduce(Session session) {
        if (!session.isScoped && session.environment.isReal()) {
            int failing = session.events().failing();
            String own = session.program.isEmpty() ? OF_THIS_PROGRAM : of(session.program, machine());
            String listeners = failing == 0 ? "" : FAILING + Math.min(MAX_FAILING, failing);
            // The consumers are read under the session's lock, so the last request has their latest state.
            session.submit(
                    number -> new Request.Introduce(
                            number, own + (session.consumersAside.isEmpty() ? "" : ASIDE) + listeners),
                    0,
                    ReplySink.NONE);
        }
    }

    /** Replaces the program name for one session. */
    public static void introduceAs(Session session, String program) {
        if (!session.program.equals(program)) {
            session.program = program;
            introduce(session);
        }
    }

    /** Reports whether a consumer that claims in the session has stepped aside. */
    public static void reportAside(Session session, Object consumer, boolean isAside) {
        if (isAside ? session.consumersAside.add(consumer) : session.consumersAside.remove(consumer)) {
            introduce(session);
        }
    }

    /**
     * The parts of a name that a client has sent.
     *
     * @param program the program name; empty if the client has sent no name
     * @param process the process ID; may be empty
     * @param machine the host name; may be empty
     * @param failingListeners the number of the client's listeners that are failing
     * @param isAside whether one of its consumers has stepped aside
     */
    public record Parsed(String program, String process, String machine, int failingListeners, boolean isAside) {
        /** Splits a client name into its parts. */
        public static Parsed parse(String name) {
            int failing = name.lastIndexOf(FAILING);
            String start = failing < 0 ? name : name.substring(0, failing);
            String[] words = start.replace(ASIDE, "").split(" ", 3);
            String count = failing < 0 ? "0" : name.substring(failing + FAILING.length());
            return new Parsed(
                    words[0],
                    words.length > 1 ? words[1] : "",
                    words.length > 2 ? words[2] : "",
                    count.matches("[0-9]{1,2}") ? Integer.parseInt(count) : 0,
                    start.endsWith(ASIDE));
        }

        /** Returns the program's name, or "a client" if the space does not know it. */
        public String shownProgram() {
            return program.isEmpty() ? "a client" : program;
        }
    }

    private static String of(String program, String machine) {
        return truncate(program) + " " + ProcessHandle.current().pid()
                + (machine.isEmpty() ? "" : " " + truncate(machine));
    }

    private static String program() {
        String given = System.getProperty(PROPERTY, "").strip();
        return given.isEmpty() ? ofMain(System.getProperty("sun.java.command", "")) : given.replace(' ', '-');
    }

    /**
     * Derives the program name from a Java command line: {@code Billing} from {@code com.acme.Billing --port 80}, and
     * {@code billing} from {@code /srv/billing.jar}.
     */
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

    /** Returns the host name of this machine, or an empty string if it is unknown. */
    public static String machine() {
        return MachineName.read();
    }

    private static String truncate(String name) {
        return name.substring(0, Math.min(name.length(), MAX_PART_CHARS));
    }
}
