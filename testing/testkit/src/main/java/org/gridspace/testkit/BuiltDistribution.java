package org.gridspace.testkit;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Locates the jars that the {@code gridspace} launcher runs, and the class data sharing archive that lets test JVMs
 * start faster. Stateless.
 */
public final class BuiltDistribution {
    /**
     * The system property with which {@code ./gridspace test} indicates that the distribution is up to date. It is not
     * set if only some modules were built, or under Surefire, which runs a module's tests before the distribution is
     * built.
     */
    private static final String IS_BUILT = "gridspace.test.distribution";

    /** The directory into which the build puts the distribution. */
    public static final Path FOLDER = SourceCheckout.file("app/cli/target/dist");

    /**
     * The class path of the distribution. A JVM uses the class archive only if its class path starts with these jars.
     */
    public static final String CLASS_PATH = FOLDER.resolve("lib") + File.separator + "*";

    private BuiltDistribution() {}

    /** Returns the JVM options with which the launcher enables the class archive. */
    public static List<String> archiveOptions() {
        List<String> options = new ArrayList<>(List.of(
                "-XX:SharedArchiveFile=" + FOLDER.resolve("classes.jsa"),
                "-Xlog:disable",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:ArchiveRelocationMode=0"));
        options.addAll(List.of("--sun-misc-unsafe-memory-access=allow", "--enable-native-access=ALL-UNNAMED"));
        return options;
    }

    /**
     * Returns the options for a JVM with the class path of this process. If the distribution is built, the Gridspace
     * classes are loaded from it.
     */
    public static List<String> withOwnClassPath() {
        String own = System.getProperty("java.class.path");
        if (!Boolean.getBoolean(IS_BUILT)) {
            return List.of("-cp", own);
        }
        List<String> options = archiveOptions();
        options.addAll(List.of("-cp", CLASS_PATH + File.pathSeparator + own));
        return options;
    }
}
