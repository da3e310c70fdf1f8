package org.gridspace.worker.sandbox;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.child.image.SandboxImage;
import org.gridspace.child.protocol.ChildSettings;
import org.gridspace.child.protocol.ChildSettings.Guard;
import org.gridspace.disk.Os;
import org.gridspace.policy.Resource;
import org.gridspace.policy.SandboxProfile;

/** What a child's JVM is told. No state. */
final class JvmOptions {
    /** Level, logger, message and throwable: a line for each message, as SLF4J has it in a task, too. */
    private static final String LOG_LINE = "%4$s %3$s: %5$s%6$s%n";

    /** The worker's system property with further options for the JVMs of its sandboxes, separated by spaces. */
    private static final String PROPERTY = "gridspace.sandbox.jvm-options";

    private JvmOptions() {}

    /** All of them but those that differ from child to child. */
    static List<String> of(
            SandboxProfile profile, TaskNetwork network, SandboxImage image, SandboxLevel level, int java) {
        long metaspace = profile.limit(Resource.METASPACE);
        List<String> options = new ArrayList<>(operatorsOptions()); // first, because the last value of an option counts
        options.addAll(List.of(
                "-Xmx" + profile.limit(Resource.MEMORY),
                "-XX:MaxDirectMemorySize=" + profile.limit(Resource.DIRECT_MEMORY),
                "-XX:MaxMetaspaceSize=" + metaspace,
                "-XX:CompressedClassSpaceSize=" + Math.min(metaspace / 3 * 2, 3L << 30),
                "-XX:ReservedCodeCacheSize=128m",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-XX:+DisableAttachMechanism",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:-CreateCoredumpOnCrash",
                "-XX:+ErrorFileToStderr",
                "-Xrs",
                "-XX:+DisplayVMOutputToStderr",
                "-Xlog:disable",
                "-Xlog:all=error:stderr"));
        boolean isAtHome = start(profile, image).equals(image.home());
        if (image.archived() && isAtHome) {
            options.add("-XX:SharedArchiveFile=" + SandboxImage.ARCHIVE);
            if (level.isolated()) { // at an address of chance each child would copy all of it, 14 MB and 40 ms
                options.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0"));
            }
        }
        options.addAll(network.jvmOptions(level));
        options.addAll(guard(level.guard(profile), java));
        if (profile.directory() != null && isAtHome) {
            options.add("-D" + ChildSettings.DIRECTORY + "=" + profile.directory());
        }
        options.addAll(List.of(
                "-Dfile.encoding=UTF-8",
                "-Duser.timezone=UTC",
                "-Duser.language=en",
                "-Duser.name=sandbox",
                "-Djava.awt.headless=true",
                "-Djava.util.logging.SimpleFormatter.format=" + LOG_LINE,
                "-cp",
                isAtHome ? image.classPath() : image.childJar() + File.pathSeparator + image.codecJar()));
        return options;
    }

    private static List<String> operatorsOptions() {
        String options = System.getProperty(PROPERTY, "").strip();
        return options.isEmpty() ? List.of() : List.of(options.split("\\s+"));
    }

    /**
     * Where a child is started: the image's directory, as its archive names the jars as seen from there. Only on Linux can it go on to where its tasks are to run;
     * elsewhere it starts there, without the archive.
     */
    static Path start(SandboxProfile profile, SandboxImage image) {
        Path tasks = profile.directory();
        return tasks == null || Os.isLinux() ? image.home() : tasks;
    }

    /** Java's own layer, or what lets programs do without words of warning what they did before. */
    private static List<String> guard(Guard guard, int java) {
        List<String> options = new ArrayList<>();
        options.add("-Djava.security.manager=" + (guard == Guard.NONE ? "disallow" : "allow"));
        if (java >= 18 && guard == Guard.ALL) {
            options.add("--finalization=disabled");
        }
        if (java >= 24) {
            options.addAll(List.of("--illegal-native-access=allow", "--sun-misc-unsafe-memory-access=allow"));
        }
        return options;
    }

    /** Where a child has its temporary files and its home. */
    static List<String> places(Path scratch) {
        return List.of("-Djava.io.tmpdir=" + scratch, "-Duser.home=" + scratch);
    }
}
