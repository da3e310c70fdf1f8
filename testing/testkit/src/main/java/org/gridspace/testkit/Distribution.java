package org.gridspace.testkit;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The jars that the launcher runs, and their class archive. A JVM starts faster from them. No state. */
public final class Distribution {
    /** The test queue sets this system property. Under Surefire, a module's tests run before the distribution is built. */
    public static final String IS_BUILT = "gridspace.test.distribution";

    /** The folder into which the build puts the distribution. */
    public static final Path FOLDER = Checkout.file("app/cli/target/dist");

    /** Its jars. The archive is used only by a JVM whose class path begins with them. */
    public static final String CLASS_PATH = FOLDER.resolve("lib") + File.separator + "*";

    private Distribution() {}

    /** Returns the options with which the launcher uses the class archive. */
    public static List<String> archiveOptions() {
        List<String> options = new ArrayList<>(List.of(
                "-XX:SharedArchiveFile=" + FOLDER.resolve("classes.jsa"),
                "-Xlog:disable",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:ArchiveRelocationMode=0"));
        if (Runtime.version().feature() >= 24) {
            options.addAll(List.of("--sun-misc-unsafe-memory-access=allow", "--enable-native-access=ALL-UNNAMED"));
        }
        return options;
    }

    /** Returns the options for a JVM that has this process's classes, and takes those of the product from the distribution if it is built. */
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
