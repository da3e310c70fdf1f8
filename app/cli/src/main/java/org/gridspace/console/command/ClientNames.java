package org.gridspace.console.command;

/** What spaces, and those who look into them, call this process. Static functions. */
final class ClientNames {
    private static final String PROPERTY = "gridspace.name";
    private static final String OF_THE_COMMAND = "gridspace-run";

    private ClientNames() {}

    /** It's called as the program that it runs, unless somebody has given it a name; before it has to do with a space. */
    static void callThis(String program) {
        if (OF_THE_COMMAND.equals(System.getProperty(PROPERTY))) {
            String file = program.substring(program.lastIndexOf('/') + 1);
            System.setProperty(PROPERTY, file.replaceAll("\\.(java|jar)$", ""));
        }
    }
}
