package org.gridspace.cli.command;

/** Sets the client name under which spaces and inspection tools show this process. */
public final class ClientNameProperty {
    private static final String PROPERTY = "gridspace.name";

    private ClientNameProperty() {}

    /**
     * Names this process after the program that it runs, unless the user has set a name. Must be called before the
     * process connects to a space.
     */
    public static void setFromProgram(String command, String program) {
        if (("gridspace-" + command).equals(System.getProperty(PROPERTY))) {
            String file = program.substring(program.lastIndexOf('/') + 1);
            System.setProperty(PROPERTY, file.replaceAll("\\.(java|jar)$", ""));
        }
    }
}
