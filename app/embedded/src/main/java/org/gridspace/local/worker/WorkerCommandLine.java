package org.gridspace.local.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.code.ProgramJvm;
import org.gridspace.common.JvmArguments;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.grid.ConnectOptions;
import org.gridspace.grid.LocalOptions;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.vocabulary.Timeout;
import org.gridspace.worker.JitOptions;
import org.gridspace.worker.WorkerConfig;

/** Builds the command that starts the worker process, using this process's Java and only the jars that a worker needs. */
public final class WorkerCommandLine {
    /** System properties that a worker process inherits from this process. */
    private static final List<String> INHERITED_PROPERTIES = List.of(
            "gridspace.sandbox.image",
            "gridspace.sandbox.jvm-options",
            WorkerConfig.LEVEL_PROPERTY,
            "gridspace.home",
            ProcessCredentials.PROPERTY,
            ConnectOptions.INSECURE_NETWORK,
            "gridspace.log.level",
            "java.io.tmpdir",
            "java.net.preferIPv4Stack",
            "java.net.preferIPv6Addresses",
            "jdk.lang.Process.launchMechanism",
            "jdk.net.hosts.file",
            "user.home");

    /** Their options are meant for the program. A heap size, a collector or a debugger's port would stop the worker. */
    public static final List<String> JVM_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private static final int HEAP_MEBIBYTES_PER_SLOT = 256;

    /** Above 32 GiB of heap, the JVM cannot use the JDK's class archive. */
    private static final int MAX_HEAP_MEBIBYTES = 16 << 10;

    /** The JVM options of a worker on any machine. */
    public static final List<String> JVM_OPTIONS = Stream.of(
                    List.of("-XX:+UseSerialGC", "-XX:-UsePerfData", "-XX:MetaspaceSize=64m"), JitOptions.WORKER)
            .flatMap(List::stream)
            .toList();

    private WorkerCommandLine() {}

    /**
     * Returns the command for a worker that has one slot for each of the workers that the options ask for.
     *
     * @param options also determines what the tasks may do
     */
    public static List<String> of(LocalOptions options, List<Path> classPath) {
        int slots = Math.min(options.workers(), WorkerConfig.MAX_SLOTS);
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JVM_OPTIONS);
        command.add("-Xmx" + Math.min(MAX_HEAP_MEBIBYTES, slots * HEAP_MEBIBYTES_PER_SLOT) + "m");
        properties(INHERITED_PROPERTIES).forEach(property -> command.add("-D" + property));
        List<String> sandboxOptions = sandboxOptions(options);
        for (int i = 0; i < sandboxOptions.size(); i++) {
            command.add("-D" + JvmArguments.LOCAL_PROPERTY + i + "=" + sandboxOptions.get(i));
        }
        String entries = classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        command.addAll(List.of("-cp", entries, "org.gridspace.worker.WorkerProcess"));
        command.addAll(List.of("--slots", Integer.toString(slots), "--alone"));
        Path policy = options.policy();
        var rights = new LocalTaskPolicy(options);
        command.addAll(List.of("--confinement", rights.confinement().name()));
        rights.rootNotice()
                .ifPresent(text ->
                        System.getLogger(WorkerCommandLine.class.getName()).log(System.Logger.Level.WARNING, text));
        if (policy == null) {
            command.addAll(List.of(
                    "--memory",
                    Long.toString(slots * rights.slotMemoryBytes()),
                    "--encoded-rights",
                    URLEncoder.encode(rights.policy(), UTF_8)));
            if (rights.hasGrants()) {
                command.add("--named-grants");
            }
            rights.missingFileNotice()
                    .ifPresent(
                            text -> command.addAll(List.of("--missing-file-notice", URLEncoder.encode(text, UTF_8))));
        } else {
            command.addAll(List.of("--policy", policy.toAbsolutePath().toString()));
        }
        return command;
    }

    /** Returns the named system properties and the timeouts as {@code NAME=VALUE}, as far as this process has them. */
    public static List<String> properties(List<String> names) {
        return Stream.concat(names.stream(), Stream.of(Timeout.values()).map(Timeout::property))
                .filter(name -> System.getProperty(name) != null)
                .map(name -> name + "=" + System.getProperty(name))
                .toList();
    }

    /**
     * Returns the JVM options of all sandbox processes. They include the program's own, so that the spare processes fit
     * its jobs. Under a policy file, the worker decides about those for each job, like any other worker.
     */
    private static List<String> sandboxOptions(LocalOptions options) {
        List<String> own = options.policy() == null && ObjectGraph.isSupported() ? ProgramJvm.options() : List.of();
        return Stream.concat(own.stream().filter(JvmArguments::isTransferable), options.jvmOptions().stream())
                .toList();
    }
}
