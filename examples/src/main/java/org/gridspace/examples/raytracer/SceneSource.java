package org.gridspace.examples.raytracer;

import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.task.JobSpace;

/** Tells a task where to load the scene from. */
public sealed interface SceneSource extends Serializable {

    /** Returns the content of the scene file. Called in the process that runs the task, once per process. */
    byte[] read() throws IOException;

    /**
     * An OBJ file that is a resource of the job or is on the class path.
     *
     * @param name the resource name, with a leading slash
     */
    record Resource(String name) implements SceneSource {
        @Override
        public byte[] read() throws IOException {
            try (InputStream in = SceneSource.class.getResourceAsStream(name)) {
                if (in == null) {
                    throw new IOException("the job has no resource " + name);
                }
                return in.readAllBytes();
            }
        }
    }

    /**
     * An OBJ file held in a byte array. Intended for local thread pools; on a grid, the array would be sent with every
     * task.
     */
    @SuppressWarnings("ArrayRecordComponent") // sources are equal only if they share the array
    record InMemory(byte[] obj) implements SceneSource {
        @Override
        public byte[] read() {
            return obj;
        }
    }

    /**
     * A scene that the master has built and supplied as a job input. Tasks map the file into memory, so the scene does
     * not have to fit into their heap.
     *
     * @param input the name of the job input
     */
    record Built(String input) implements SceneSource {
        Path path() {
            return JobSpace.current().input(input);
        }

        @Override
        public byte[] read() throws IOException {
            return Files.readAllBytes(path());
        }
    }
}
