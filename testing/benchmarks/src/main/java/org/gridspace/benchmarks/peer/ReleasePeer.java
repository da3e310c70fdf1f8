package org.gridspace.benchmarks.peer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.benchmarks.client.ClientMain;
import org.gridspace.benchmarks.process.JavaCommand;
import org.gridspace.benchmarks.process.Supervised;
import org.gridspace.child.image.SandboxImage;
import org.gridspace.server.replication.Durability;
import org.jspecify.annotations.Nullable;

/**
 * Our space as some release has it: the server is started as that release's own benchmarks do it; the clients are the programs of this one with the
 * library of that one. Immutable.
 *
 * @param name what it is called
 * @param jars the release's class path
 * @param image the release's runtime for sandboxes
 * @param data a folder where the space is kept; null: only in memory
 */
public record ReleasePeer(
        PeerName name,
        List<String> jars,
        String image,
        @Nullable Path data) implements Peer {
    private static final String ARCHIVE = "-XX:SharedArchiveFile=";

    /** Copies. */
    public ReleasePeer {
        jars = List.copyOf(jars);
    }

    @Override
    public Seat start() throws IOException, InterruptedException {
        List<String> classes = new ArrayList<>(List.of(JavaCommand.placeOf(ClientMain.class)));
        classes.addAll(jars);
        List<String> options = new ArrayList<>(options());
        options.add("-D" + SandboxImage.PROPERTY + "=" + image);
        return Servers.joined(name, tracker -> server(tracker), new JavaCommand(options, classes));
    }

    private List<String> server(String tracker) {
        List<String> arguments = new ArrayList<>(List.of(GridspaceServer.class.getName(), tracker));
        if (data != null) {
            arguments.addAll(List.of("bench", data.toString(), Durability.ASYNC.name(), "1"));
        }
        List<String> options = new ArrayList<>(options());
        options.add(Servers.HEAP);
        return new JavaCommand(options, jars).run(Supervised.class, arguments.toArray(String[]::new));
    }

    /** An archive of classes fits one release only, and nobody is to start on better terms. */
    private static List<String> options() {
        return JavaCommand.fastOptions().stream()
                .filter(option -> !option.startsWith(ARCHIVE))
                .toList();
    }
}
