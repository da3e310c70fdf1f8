package org.gridspace.cli.command;

/** Validates port numbers given on the command line. */
public final class PortValidator {
    private static final int MAX_PORT = 65_535;

    private PortValidator() {}

    /** Returns {@code port} if it is between 0 (any free port) and 65535; otherwise throws a usage error. */
    public static int check(String option, int port) {
        if (port < 0 || port > MAX_PORT) {
            throw UsageErrors.of(option + " " + port + ": must be between 0 (any free port) and " + MAX_PORT);
        }
        return port;
    }
}
