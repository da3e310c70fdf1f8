package org.gridspace.local.launch;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.gridspace.client.SpaceAddress;
import org.gridspace.grid.launch.LaunchSettings;

/**
 * The things that all workers of one grid share. Thread-safe.
 *
 * @param secrets adds what a worker needs to join the grid to its settings; may block
 * @param onChange is called when a worker's state has changed; does not block
 * @param warnings the warnings that have been printed
 */
record Launch(
        WorkerInstaller installer,
        CompletableFuture<SpaceAddress> space,
        UnaryOperator<LaunchSettings> secrets,
        Runnable onChange,
        Logins logins,
        Set<String> warnings) {
    static final Logger LOG = System.getLogger(Launch.class.getName());

    Launch(
            WorkerInstaller installer,
            CompletableFuture<SpaceAddress> space,
            UnaryOperator<LaunchSettings> secrets,
            Runnable onChange) {
        this(installer, space, secrets, onChange, new Logins(Launch::nowMillis), ConcurrentHashMap.newKeySet());
    }

    static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Prints a warning for the first machine that has it. */
    void warnOnce(Machine machine, String text) {
        if (warnings.add(text)) {
            warn(machine, text);
        }
    }

    static void warn(Machine machine, String text) {
        LOG.log(Level.WARNING, machine.name() + ": " + Shell.printable(text));
    }
}
