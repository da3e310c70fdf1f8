package org.gridspace.console.command;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.output.Json;
import org.gridspace.console.program.Program;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.examples.Example;
import org.gridspace.grid.ConnectOptions;
import org.gridspace.grid.Grid;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gridspace run}: a program whose tasks run on a grid. */
@Command(
        name = "run",
        mixinStandardHelpOptions = true,
        header = "Runs a program whose tasks run on a grid.",
        description = {
            "Runs a Java source file, the main class of a jar, or an example.",
            "A source file is compiled in memory, with those around it that it uses, and of its classes the first one with a main(String[]) runs. "
                    + "It may name libraries of Maven Central in lines such as //DEPS com.acme:shop:1.2.",
            "A program makes its own grid with Grid.local(2), or joins one with "
                    + "Grid.connect(System.getProperty(\"gridspace.uri\")): the grid that --tracker names or that answers on this "
                    + "network, or two workers on this machine if none does. The space of the job is made in this process, "
                    + "where workers find it through the tracker, unless --space names one.",
            "Options of this command are taken out of ARGS wherever they stand; put -- before those that look like one of "
                    + "them."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class RunCommand extends GridCommand implements WithExamples {
    @Mixin
    private LookupOptions network;

    @Mixin
    private OutputOptions output;

    @Parameters(index = "0", paramLabel = "PROGRAM", description = "A source file, a jar, or the name of an example.")
    private String program;

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "ARGS", description = "What the program is given.")
    private List<String> args = new ArrayList<>();

    @Option(
            names = "--space",
            paramLabel = "NAME",
            description =
                    "Use this space. Default: a new one in this process, for as long as the program runs; in a grid with keys, its only one.")
    private @Nullable String space;

    @Option(
            names = Detachment.OPTION,
            description =
                    "Return when the program has begun. It goes on in the background, also without this terminal; `gridspace jobs`, `logs` and `cancel` have it.")
    private boolean detach;

    @Override
    public Integer call() throws Exception {
        return detach ? detach() : run();
    }

    /** Who has ended before he began has said why. */
    private int detach() throws Exception {
        Detachment.Outcome outcome = new Detachment(BackgroundRuns.ofThisUser()).start();
        if (outcome.run().isEmpty()) {
            err().print(outcome.said());
            err().flush();
            return outcome.exitCode();
        }
        BackgroundRuns.Run begun = outcome.run().get();
        if (output.json()) {
            Json.print(out(), begun.json());
        } else {
            out().println(begun.shortId() + " " + begun.name() + " goes on in the background, and prints to "
                    + begun.output());
            out().flush();
        }
        return ExitCode.DONE.number();
    }

    private int run() throws Exception {
        ClientNames.callThis(program);
        GridNetwork grid = network.network();
        Path file = Path.of(program);
        if (program.endsWith(".jar") || program.endsWith(".java") || Files.isRegularFile(file)) {
            return run(Program.open(file, err()));
        }
        if (Files.isDirectory(file) && Example.find(program).isEmpty()) {
            throw Misuse.of(
                    program
                            + " is a folder: name the source file in it that has the main method, and the others are found; or a jar made of it");
        }
        ExampleCall example = ExampleCall.of(program, args, spec());
        try (JobGrid job = JobGrid.join(network, space, err())) {
            try {
                BackgroundRuns.ofThisUser().begin(program);
                return run(example, grid, job.space());
            } catch (Exception e) {
                job.stayIfExiting();
                throw e;
            }
        }
    }

    private int run(Program opened) throws Exception {
        boolean isNamed = space != null || network.isNamed();
        if (network.network().insecureNetwork()) {
            System.setProperty(ConnectOptions.INSECURE_NETWORK, "true"); // for the program's own Grid.connect
        }
        try (GridProperty property = GridProperty.install(
                () -> isNamed ? JobGrid.join(network, space, err()) : JobGrid.joinOrStart(network, err()))) {
            if (isNamed) {
                property.getProperty(GridProperty.NAME); // must be there, whatever the program does
            }
            BackgroundRuns.ofThisUser().begin(Path.of(program).getFileName().toString());
            return opened.run(args);
        }
    }

    private int run(ExampleCall example, GridNetwork network, String spaceName) throws Exception {
        PrintWriter out = out();
        try (Grid grid = Grid.connect(network, spaceName)) {
            boolean json = output.json();
            ExampleCall.Result result = example.run(grid, json ? null : out, err());
            if (json) {
                example.printJson(out, result, Map.of());
            }
            return result.exitCode();
        }
    }
}
