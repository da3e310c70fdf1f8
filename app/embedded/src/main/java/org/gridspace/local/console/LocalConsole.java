package org.gridspace.local.console;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.launch.ConsoleProvider;
import org.gridspace.keys.Identity;
import org.jspecify.annotations.Nullable;

/** The web console of a grid in this process. It does nothing unless the program has asked for it. Thread-safe. */
public final class LocalConsole {
    /** The system property that asks for a console: {@code true}, {@code false} or the preferred port. */
    public static final String PROPERTY = "gridspace.console";

    private static final int MAX_PORT = 65_535;
    private static final String MISSING =
            "the web console needs gridspace-web-ui (org.gridspace:gridspace-web-ui) and its libraries on the class path;"
                    + " add that dependency in the version of gridspace-local, or use `gridspace run --console`";

    private final int port;
    private final @Nullable ConsoleProvider provider;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private volatile ConsoleProvider.@Nullable Started started;

    private LocalConsole(int port) {
        this.port = port;
        this.provider = port == ConsoleProvider.NO_PORT ? null : findProvider();
    }

    /**
     * Prepares the console that an option or {@link #PROPERTY} asks for, so that a mistake is reported before the grid
     * starts.
     *
     * @param optionPort the port from the grid's options, or {@link ConsoleProvider#NO_PORT}
     * @throws GridUnavailable if the console is not on the class path
     * @throws IllegalArgumentException if the property is invalid
     */
    public static LocalConsole ifRequested(int optionPort) {
        return new LocalConsole(optionPort == ConsoleProvider.NO_PORT ? requestedPort() : optionPort);
    }

    /**
     * Returns the port that {@link #PROPERTY} asks for, or {@link ConsoleProvider#NO_PORT}.
     *
     * @throws IllegalArgumentException if the property is invalid
     */
    public static int requestedPort() {
        String value = System.getProperty(PROPERTY);
        return value == null ? ConsoleProvider.NO_PORT : parsePort(value);
    }

    static int parsePort(String value) {
        String word = value.strip().toLowerCase(Locale.ROOT);
        if (word.isEmpty() || word.equals("true")) {
            return ConsoleProvider.DEFAULT_PORT;
        } else if (word.equals("false")) {
            return ConsoleProvider.NO_PORT;
        } else if (word.matches("\\d{1,5}") && Integer.parseInt(word) <= MAX_PORT) {
            return Integer.parseInt(word);
        }
        throw new IllegalArgumentException(
                "the system property " + PROPERTY + " must be true, false or a port, but was '" + value + "'");
    }

    private static ConsoleProvider findProvider() {
        return ServiceLoader.load(ConsoleProvider.class, LocalConsole.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new GridUnavailable(MISSING));
    }

    /**
     * Starts the console and prints its address, if a console was requested.
     *
     * @throws GridUnavailable if the console cannot be started
     */
    public void open(SpaceAddress space, Identity identity, Supplier<List<MemberInfo>> workers) {
        if (provider == null) {
            return;
        }
        try {
            ConsoleProvider.Started console = provider.start(port, space, identity, workers);
            started = console;
            ConsoleStay.announce(console.link());
            ConsoleStay.PROCESS.add(console.link());
        } catch (IOException e) {
            throw new GridUnavailable(
                    "cannot start the web console: " + e.getMessage() + "; choose another port, or 0 for any free port",
                    e);
        } catch (LinkageError e) { // a library is missing, or the program has an old version of it
            throw new GridUnavailable(MISSING + " (" + e + ")", e);
        }
    }

    /** Stops the console and then the space, either now or when the console no longer {@linkplain ConsoleStay stays}. */
    public void closeWith(Runnable stopSpace) {
        ConsoleProvider.Started console = started;
        if (console == null) {
            stopSpace.run();
        } else if (!isClosed.getAndSet(true)) {
            ConsoleStay.PROCESS.release(console.link(), () -> {
                console.stop().run();
                stopSpace.run();
            });
        }
    }
}
