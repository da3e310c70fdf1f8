package org.gridspace.viewer.sight;

import java.io.IOException;
import java.util.List;
import org.gridspace.client.SpaceClient;

/** Where the console finds spaces. Thread-safe; may block. */
public interface Spaces extends AutoCloseable {
    /** The names of those that are known now. */
    List<String> names();

    /**
     * A session of one's own with a space.
     *
     * @throws IOException if there's none of that name, or it doesn't answer
     */
    SpaceClient connect(String name) throws IOException;

    /** The hosts that keep a space, the leader first; empty if it's kept by none, or they can't be asked. */
    List<Overview.Host> hosts(String name);

    /** The workers that trackers know. */
    List<GridWorker> workers();

    /** What a command needs to find them, too, such as {@code --tracker 127.0.0.1:4160}; maybe empty. */
    String commandOptions();

    /** Tells the grid where members may log in, until this is closed. */
    default void announce(String member, String address) {}

    @Override
    void close();
}
