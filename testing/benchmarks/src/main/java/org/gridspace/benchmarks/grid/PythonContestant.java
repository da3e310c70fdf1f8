package org.gridspace.benchmarks.grid;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.gridspace.benchmarks.process.ChildProcess;

/** Starts Dask or Ray clusters, and the programs that submit tasks to them, with {@code task_program.py}. */
final class PythonContestant implements Contestant {
    /** Prints the real interpreter and the user's package directory, which both may depend on the home directory. */
    private static final String PROBE = """
            import importlib.util, site, sys
            missing = [name for name in sys.argv[1:] if not importlib.util.find_spec(name)]
            if missing:
                print("@the Python package", missing[0], "is not installed")
            else:
                print("@ready", sys.executable)
                print("@ready", site.getuserbase())
            """;

    private final String system;
    private final String interpreter;
    private final String userBase;

    private PythonContestant(String system, String interpreter, String userBase) {
        this.system = system;
        this.interpreter = interpreter;
        this.userBase = userBase;
    }

    /**
     * Returns the contestant for {@code dask} or {@code ray}.
     *
     * @throws IOException if the interpreter cannot run, or lacks {@code module} or NumPy
     */
    static PythonContestant find(String python, String system, String module) throws IOException, InterruptedException {
        try (ChildProcess probe = ChildProcess.start(python, List.of(python, "-c", PROBE, module, "numpy"))) {
            return new PythonContestant(
                    system, probe.awaitReady(Session.START_TIMEOUT), probe.awaitReady(Session.START_TIMEOUT));
        }
    }

    @Override
    public String startGrid(Session session) throws IOException, InterruptedException {
        return session.start(system, command(session, "serve")).awaitReady(Session.START_TIMEOUT);
    }

    @Override
    public Command program(Session session, String address) throws IOException {
        return command(session, address);
    }

    @Override
    public boolean hasStandalone() {
        return true;
    }

    @Override
    public Command standalone(Session session) throws IOException {
        return command(session, "own");
    }

    private Command command(Session session, String mode) throws IOException {
        Path home = session.folder();
        // Without this file, Ray queries the metadata servers of three clouds, even if its usage statistics are off.
        Files.writeString(home.resolve("ray_bootstrap_config.yaml"), "provider: {type: local}\n");
        return new Command(
                List.of(
                        interpreter,
                        ComparedSystemSources.copy("task_program.py", home).toString(),
                        system,
                        mode),
                Map.of(
                        "HOME",
                        home.toString(),
                        "PYTHONUSERBASE",
                        userBase,
                        "TMPDIR",
                        home.toString(),
                        "RAY_TMPDIR",
                        home.toString(),
                        "RAY_USAGE_STATS_ENABLED",
                        "0",
                        // Ray can report that its statistics are off, so it gets no valid address for reports.
                        "RAY_USAGE_STATS_REPORT_URL",
                        "off",
                        // Otherwise Ray replaces 127.0.0.1 with the address that leads to the Internet.
                        "RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER",
                        "0"));
    }
}
