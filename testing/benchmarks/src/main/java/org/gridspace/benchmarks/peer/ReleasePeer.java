package org.gridspace.benchmarks.peer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.benchmarks.client.ClientMain;
import org.gridspace.benchmarks.process.JavaCommand;
import org.gridspace.benchmarks.process.Supervised;
import org.gridspace.sandbox.runtime.image.SandboxImage;
import org.gridspace.server.replication.Durability;
import org.jspecify.annotations.Nullable;

/**
 * Starts the Gridspace space of a given release. The server is started by that release's own benchmark classes. The
 * clients run the workloads of the current build with the client library of the given release. Immutable.
 *
 * @param name the name in the report
 * @param jars the class path of the release
 * @param image the sandbox runtime image of the release
 * @param data the data directory of the space, or null for an in-memory space
 */
public record ReleasePeer(
        PeerName name,
        List<String> jars,
        String image,
        @Nullable Path data) implements BenchmarkPeer {
    private static final String ARCHIVE = "-XX:SharedArchiveFile=";

    /** Makes an immutable copy of the class path. */
    public ReleasePeer {
        jars = List.copyOf(jars);
    }

    @Override
    public RunningServer start() throws IOException, InterruptedException {
        List<String> classes = new ArrayList<>(List.of(JavaCommand.classPathEntryOf(ClientMain.class)));
        classes.addAll(jars);
        List<String> options = new ArrayList<>(options());
        options.add("-D" + SandboxImage.PROPERTY + "=" + image);
        return ServerLauncher.startWithTracker(name, tracker -> server(tracker), new JavaCommand(options, classes));
    }

    private List<String> server(String tracker) {
        List<String> arguments = new ArrayList<>(List.of(GridspaceServer.class.getName(), tracker));
        if (data != null) {
            arguments.addAll(List.of("bench", data.toString(), Durability.ASYNC.name(), "1"));
        }
        List<String> options = new ArrayList<>(options());
        options.add(ServerLauncher.HEAP);
        return new JavaCommand(options, jars).run(Supervised.class, arguments.toArray(String[]::new));
    }

    /**
     * Returns the JVM options without the class archive, which matches only one release and would give it an advantage.
     */
    private static List<String> options() {
        return JavaCommand.inheritedOptions().stream()
                .filter(option -> !option.startsWith(ARCHIVE))
                .toList();
    }
}
