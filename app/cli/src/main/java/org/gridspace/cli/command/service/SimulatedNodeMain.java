package org.gridspace.cli.command.service;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.gridspace.benchmarks.scale.NodeProcess;
import org.gridspace.cli.node.SimulatedNode;
import picocli.CommandLine;

/** Main class of the processes in which {@code gridspace bench scale} runs its nodes. */
public final class SimulatedNodeMain {
    private SimulatedNodeMain() {}

    /** Serves the commands of the benchmark until standard input is closed. The argument is the grid's directory. */
    public static void main(String[] args) {
        NodeProcess.serve(Path.of(args[0]), (home, identity, options, runners) -> {
            String[] words = Stream.concat(Stream.of("--durability=memory"), options.stream())
                    .toArray(String[]::new);
            NodeOptions settings = CommandLine.populateCommand(new NodeOptions(), words);
            return new SimulatedNode(home, settings.toConfig(), identity, runners);
        });
    }
}
