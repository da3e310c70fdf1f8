package org.gridspace.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.common.ByteSizes;
import org.gridspace.common.DaemonThreads;
import org.gridspace.common.DurationParser;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.job.OwnerSecret;
import org.gridspace.policy.Confinement;
import org.gridspace.policy.PolicyLocator;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.jspecify.annotations.Nullable;

/**
 * Runs a worker as a separate process, for programs that start their own workers. The options are:
 *
 * <ul>
 *   <li>{@code --tracker HOST:PORT}, which may be repeated
 *   <li>{@code --policy FILE}: a policy file or its URI, which may point into a jar; the default is the policy that
 *       ships with Gridspace
 *   <li>{@code --named-grants}: the user has named grants in the text of the policy, which must therefore be enforced
 *   <li>{@code --rights TEXT}: the text of a policy, instead of a file; {@code --encoded-rights} takes it form-encoded,
 *       because Windows garbles quotes and line breaks
 *   <li>{@code --slots N}, {@code --sandbox auto|LEVEL}, {@code --memory SIZE}, {@code --host ADDRESS} and
 *       {@code --hold SECONDS}
 *   <li>{@code --alone}: the worker serves only the program that starts it. It uses no tracker, but exchanges the
 *       lines of {@link ParentProtocol} with the program, and implies {@code --until-eof}
 *   <li>{@code --confinement NAME}: with {@code --alone}, a constant of {@link Confinement}
 *   <li>{@code --missing-file-notice TEXT}: a form-encoded notice to print when a task cannot find a file
 *   <li>{@code --until-eof}: exit at the end of standard input, so that the worker cannot outlive its parent process
 * </ul>
 *
 * <p>Prints {@code READY worker ID HOST:PID} once the worker is registered or registration has timed out. The exit code
 * is 2 for invalid arguments, 3 for an invalid policy and 1 for any other failure; the reason is printed as one line on
 * standard error. With {@code --alone}, a line {@code NOTICE TEXT} before {@code READY} tells the program why the sandbox
 * level is lower than Linux allows.
 */
public final class WorkerProcess {
    private static final Duration REGISTRATION = Duration.ofSeconds(5);

    private WorkerProcess() {}

    /** Runs the worker. See the class description for the arguments. */
    @SuppressWarnings(
            "checkstyle:RegexpSinglelineJava") // this process reports to its parent through its standard streams
    public static void main(String[] args) throws InterruptedException {
        WorkerLogFormatter.setUp();
        int code = run(args, System.out, System.err);
        if (code != 0) {
            System.exit(code);
        }
    }

    private static int run(String[] args, PrintStream out, PrintStream err) throws InterruptedException {
        var in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        Arguments arguments;
        try {
            arguments = Arguments.parse(args, in);
        } catch (IllegalArgumentException | IOException e) {
            err.println(e.getMessage());
            return 2;
        }
        WorkerConfig config = arguments.config();
        var space = new CompletableFuture<RemoteSpace>();
        WorkerNode node;
        try {
            node = config.alone()
                    ? new ProgramWorker(out::println, space, false).start(config, null, arguments.missingFileNotice())
                    : WorkerNode.start(config);
        } catch (PolicyProblem e) {
            err.println(e.getMessage());
            return 3;
        } catch (IOException | RuntimeException e) {
            err.println(e.getMessage() == null ? e.toString() : e.getMessage());
            return 1;
        }
        var over = new CountDownLatch(1);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            node.close();
                            if (config.alone()) {
                                out.println(ParentProtocol.STOPPED);
                                out.flush();
                            }
                            over.countDown();
                        },
                        "gridspace-worker-end"));
        if (arguments.untilEof() || config.alone()) {
            readInput(
                    in,
                    address -> space.complete(
                            new RemoteSpace(address, null, config.network().identity())));
        }
        node.awaitRegistered(REGISTRATION);
        out.println("READY worker " + node.id() + " " + node.address());
        out.flush();
        over.await();
        return 0;
    }

    /** Passes on the space that the parent process names, and exits at the end of the input. */
    private static void readInput(BufferedReader in, Consumer<SpaceAddress> onSpace) {
        DaemonThreads.start("gridspace-parent-watch", () -> {
            try (in) {
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    ParentProtocol.space(line).ifPresent(onSpace);
                }
            } catch (IOException e) {
                // treated as EOF
            }
            System.exit(0);
        });
    }

    private record Arguments(
            WorkerConfig config, boolean untilEof, @Nullable String missingFileNotice) {
        static Arguments parse(String[] args, BufferedReader in) throws IOException {
            List<TrackerAddress> trackers = new ArrayList<>();
            Path policy = null;
            String rights = null;
            String notice = null;
            String host = GridNetwork.LOOPBACK;
            Integer slots = null;
            SandboxLevel sandbox = null;
            Duration hold = null;
            Long memory = null;
            boolean untilEof = false;
            boolean insecure = false;
            boolean alone = false;
            boolean hasGrants = false;
            Confinement confinement = Confinement.SANDBOX;
            for (int i = 0; i < args.length; i++) {
                switch (args[i]) {
                    case "--until-eof" -> untilEof = true;
                    case "--alone" -> alone = true;
                    case "--named-grants" -> hasGrants = true;
                    case "--insecure-network" -> insecure = true;
                    case "--tracker" -> trackers.add(TrackerAddress.parse(value(args, ++i)));
                    case "--policy" -> policy = PolicyLocator.path(value(args, ++i));
                    case "--rights" -> rights = value(args, ++i);
                    case "--encoded-rights" -> rights = URLDecoder.decode(value(args, ++i), UTF_8);
                    case "--missing-file-notice" -> notice = URLDecoder.decode(value(args, ++i), UTF_8);
                    case "--confinement" -> confinement = Confinement.valueOf(value(args, ++i));
                    case "--host" -> host = value(args, ++i);
                    case "--slots" -> slots = Integer.valueOf(value(args, ++i));
                    case "--sandbox" -> sandbox = SandboxLevel.parse(value(args, ++i));
                    case "--memory" -> memory = ByteSizes.parse(value(args, ++i));
                    case "--hold" -> hold = DurationParser.parse(value(args, ++i), ChronoUnit.SECONDS);
                    default -> throw new IllegalArgumentException("unknown argument " + args[i]);
                }
            }
            if (policy == null) {
                policy = PolicyLocator.standard();
            }
            var network = new GridNetwork(trackers, GridNetwork.PUBLIC_GROUP, host, insecure);
            WorkerConfig config = WorkerConfig.of(network, policy).withSandbox(sandbox);
            config = slots == null ? config : config.withSlots(slots);
            config = hold == null ? config : config.withHold(hold);
            if (memory != null) {
                config = config.withMemory(memory);
            } else if (alone) {
                config = config.withMemoryForAllSlots();
            }
            config = rights == null ? config : config.withRights(rights, hasGrants);
            config = alone ? config.forOneProgram(readSecret(in)) : config;
            return new Arguments(config.withConfinement(confinement), untilEof, notice);
        }

        private static OwnerSecret readSecret(BufferedReader in) throws IOException {
            return Optional.ofNullable(in.readLine())
                    .flatMap(ParentProtocol::secret)
                    .orElseThrow(() -> new IOException("--alone requires the program's secret on standard input"));
        }

        private static String value(String[] args, int i) {
            if (i >= args.length) {
                throw new IllegalArgumentException(args[i - 1] + " requires a value");
            }
            return args[i];
        }
    }
}
