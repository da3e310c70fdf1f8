package org.gridspace.benchmarks.grid;

import com.example.benchmark.GridspaceSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.gridspace.benchmarks.process.ChildProcess;
import org.gridspace.benchmarks.process.JavaCommand;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Member;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.keys.Role;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.worker.JitOptions;
import org.jspecify.annotations.Nullable;

/** Starts Gridspace grids, and the programs that submit tasks to them, for the task benchmarks. */
final class GridspaceContestant implements Contestant {
    /** The delay of {@link Topology#DISTANT} in each direction. */
    static final Duration DELAY = Duration.ofMillis(20);

    /** Matches the jars that a project gets with gridspace-client. */
    private static final Pattern CLIENT_JARS = Pattern.compile("gridspace-(client|river)-.*");

    /** Matches the jars that a project gets with gridspace-local. */
    private static final Pattern LOCAL_JARS =
            Pattern.compile("(gridspace-(client|river|local|space|engine|tracker|worker|policy|sandbox-runtime)"
                    + "|netty-(buffer|common|resolver|transport|handler|codec-base|codec-http)"
                    + "|fastutil|commons-pool2|caffeine|jackson)-.*");

    /** The properties of the {@code gridspace} command that its services also have. */
    private static final List<String> SERVICE_PROPERTIES = List.of(
            "java.util.logging.manager",
            "io.netty.leakDetection.level",
            "gridspace.sandbox.image",
            "gridspace.sandbox.jvm-options");

    private static final String GRID = "bench";

    /** A program with the credentials of the space's host would be given the direct address, and bypass the proxy. */
    private static final String USER = "user";

    private static final List<String> WORKERS = List.of("worker-1", "worker-2");

    /** The arrangement of the processes. */
    enum Topology {
        /** The program uses {@code Grid.local(2)}. */
        LOCAL,
        /** A space and two workers run as services. */
        SERVICES,
        /** The services pass large values over their connections, as they do between machines. */
        REMOTE,
        /** A {@link JobPageReader} watches the services. */
        WATCHED,
        /** The services have credentials, and a {@link DelayProxy} separates the space from all other processes. */
        DISTANT
    }

    private final Topology topology;
    private final Consumer<String> notes;

    /** Creates a contestant that reports the sandbox level of its workers to {@code notes}. */
    GridspaceContestant(Topology topology, Consumer<String> notes) {
        this.topology = topology;
        this.notes = notes;
    }

    @Override
    public String startGrid(Session session) throws IOException, InterruptedException {
        if (topology == Topology.LOCAL) {
            return "";
        }
        CertificateAuthority authority = topology == Topology.DISTANT
                ? CertificateAuthority.create(
                        keys(session, GRID), new Member(GRID, GRID, Set.of(Role.ADMIN), GRID), Clock.systemUTC())
                : null;
        long delayMillis = authority == null ? 0 : DELAY.toMillis();
        String tracker = session.start("space", service(session, GRID, "space", Long.toString(delayMillis)))
                .awaitReady(Session.START_TIMEOUT);
        return startWorkers(session, tracker, authority);
    }

    /** Starts the services other than the tracker and the space, and returns the address of the space. */
    String startWorkers(Session session, String tracker, @Nullable CertificateAuthority authority)
            throws IOException, InterruptedException {
        if (authority != null) {
            authority.exportCredentials(
                    new Member(GRID, USER, Set.of(Role.USER), GRID), keys(session, USER), HostPort.parse(tracker));
        }
        List<ChildProcess> workers = new ArrayList<>();
        for (String name : WORKERS) {
            if (authority != null) {
                authority.exportCredentials(
                        new Member(GRID, name, Set.of(Role.WORKER), GRID),
                        keys(session, name),
                        HostPort.parse(tracker));
            }
            workers.add(session.start(name, service(session, name, "worker", tracker)));
        }
        for (ChildProcess worker : workers) {
            notes.accept("sandbox level of the Gridspace workers: " + worker.awaitReady(Session.START_TIMEOUT));
        }
        if (topology == Topology.WATCHED) {
            session.start("console", service(session, GRID, "console", tracker)).awaitReady(Session.START_TIMEOUT);
        }
        return "jini://" + tracker + "/" + GRID;
    }

    @Override
    public Command program(Session session, String address) throws IOException {
        return topology == Topology.LOCAL ? standalone(session) : program(session, CLIENT_JARS, address);
    }

    @Override
    public boolean hasStandalone() {
        return true;
    }

    @Override
    public Command standalone(Session session) throws IOException {
        return program(session, LOCAL_JARS);
    }

    /** Returns the command for a benchmark client of the grid. */
    JavaCommand client(Session session) {
        return JavaCommand.own(options(session, USER).toArray(String[]::new));
    }

    private Command program(Session session, Pattern jars, String... arguments) throws IOException {
        List<Path> libraries = JavaCommand.ownClassPath().stream()
                .map(Path::of)
                .filter(entry ->
                        jars.matcher(String.valueOf(entry.getFileName())).matches())
                .toList();
        return new JavaProgram(ProgramJars.programClasses(), libraries, options(session, USER))
                .command(session, GridspaceSystem.class.getName(), arguments);
    }

    private Command service(Session session, String member, String... arguments) {
        List<String> options = options(session, member);
        for (String name : SERVICE_PROPERTIES) {
            String value = System.getProperty(name);
            if (value != null) {
                options.add("-D" + name + "=" + value);
            }
        }
        if (WORKERS.contains(member)) {
            options.addAll(JitOptions.WORKER);
        }
        return new Command(JavaCommand.service(options.toArray(String[]::new)).run(GridspaceService.class, arguments));
    }

    /** Returns the options that keep a process away from the user's own credentials and files. */
    private List<String> options(Session session, String member) {
        Object keys = topology == Topology.DISTANT ? keys(session, member).path() : "none";
        return new ArrayList<>(List.of(
                "-Dgridspace.local-results=" + (topology != Topology.REMOTE),
                "-Dgridspace.home=" + session.folder().resolve("home"),
                "-D" + ProcessCredentials.PROPERTY + "=" + keys));
    }

    private static CredentialsDirectory keys(Session session, String member) {
        return new CredentialsDirectory(session.folder().resolve("keys-" + member));
    }
}
