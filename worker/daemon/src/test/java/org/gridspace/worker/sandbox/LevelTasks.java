package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tasks that report which kinds of isolation they detect. */
public final class LevelTasks {
    private LevelTasks() {}

    public static boolean seesTheMachine() {
        try {
            return Files.exists(Path.of("/etc/passwd"));
        } catch (SecurityException e) {
            return false;
        }
    }

    public static int feature() {
        return Runtime.version().feature();
    }

    public static boolean unsafe() {
        try {
            Class.forName("sun.misc.Unsafe");
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    public static String limits() throws IOException {
        return Files.readString(Path.of("/proc/self/limits"));
    }
}
