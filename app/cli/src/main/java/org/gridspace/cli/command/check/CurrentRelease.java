package org.gridspace.cli.command.check;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.benchmarks.process.JavaCommand;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.verify.processes.ProductRelease;

/**
 * Provides the Java command and class path of the running Gridspace release, so that the {@code verify} commands can
 * start further processes of the same release.
 */
final class CurrentRelease {
    /** The system property that tells workers where the sandbox's runtime image is. */
    private static final String IMAGE = "gridspace.sandbox.image";

    private CurrentRelease() {}

    /** Returns the Java command and class path for starting a process of this release. */
    static ProductRelease get() {
        List<String> java = new ArrayList<>();
        java.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        java.addAll(List.of(JavaCommand.collector(), "-XX:-UsePerfData", "-Xshare:auto"));
        java.addAll(JavaCommand.inheritedOptions());
        String image = System.getProperty(IMAGE);
        if (image != null) {
            java.add("-D" + IMAGE + "=" + image);
        }
        return new ProductRelease(java, System.getProperty("java.class.path"), FeatureLevel.NEWEST);
    }
}
