package org.gridspace.console.command;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.benchmarks.process.JavaCommand;
import org.gridspace.server.engine.command.Level;
import org.gridspace.verify.processes.Release;

/** The release that this process is of, for those that it starts. */
final class OwnRelease {
    /** Where workers find what their tasks run on. */
    private static final String IMAGE = "gridspace.sandbox.image";

    private OwnRelease() {}

    /** As this process was started. */
    static Release get() {
        List<String> java = new ArrayList<>();
        java.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        java.addAll(List.of(JavaCommand.collector(), "-XX:-UsePerfData", "-Xshare:auto"));
        java.addAll(JavaCommand.fastOptions());
        String image = System.getProperty(IMAGE);
        if (image != null) {
            java.add("-D" + IMAGE + "=" + image);
        }
        return new Release(java, System.getProperty("java.class.path"), Level.NEWEST);
    }
}
