package org.gridspace.testkit;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts JVMs for tests with little processor time. They end too soon for the optimizing compiler to pay off. No state. */
public final class ShortLivedJvm {
    /** Only the quick compiler, only for code that is clearly hot, and no full collection because classes are loaded. */
    public static final List<String> OPTIONS = List.of(
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-XX:TieredStopAtLevel=1",
            "-XX:CompileThresholdScaling=5",
            "-XX:MetaspaceSize=64m");

    /** The option that makes a worker's sandboxes compile in the same way. */
    public static final String SANDBOXES =
            "-Dgridspace.sandbox.jvm-options=-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=5";

    private ShortLivedJvm() {}

    /** Returns a modifiable command that starts this process's Java with {@link #OPTIONS} and these arguments. */
    public static List<String> command(String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        command.addAll(List.of(arguments));
        return command;
    }
}
