package org.gridspace.benchmarks.grid;

import com.example.benchmark.TaskProgram;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.gridspace.benchmarks.process.ChildProcess;
import org.gridspace.benchmarks.process.FreePorts;
import org.gridspace.benchmarks.process.JavaCommand;
import org.gridspace.benchmarks.process.TemporaryFolder;

/**
 * Starts two Hazelcast or Ignite servers, and the programs that submit tasks to them, for the task benchmarks.
 * Gridspace does not depend on these libraries. They are resolved when a benchmark needs them, and the classes
 * {@code NAMEServer} and {@code NAMESystem} that use them are then compiled from resources.
 */
final class HazelcastOrIgniteContestant implements Contestant {
    private static final String HAZELCAST = "com.hazelcast:hazelcast:5.7.0";
    private static final String IGNITE = "org.apache.ignite:ignite-core:2.18.0";

    private final String name;
    private final JavaProgram server;
    private final JavaProgram program;

    private HazelcastOrIgniteContestant(String name, JavaProgram server, JavaProgram program) {
        this.name = name;
        this.server = server;
        this.program = program;
    }

    /** Prepares Hazelcast. Its members have the classes of the tasks on their class path, as is usual there. */
    static HazelcastOrIgniteContestant hazelcast(TaskOptions tasks) throws IOException {
        List<String> options = opens(
                "java.base/java.lang",
                "java.base/sun.nio.ch",
                "java.management/sun.management",
                "jdk.management/com.sun.management.internal");
        options.addAll(List.of(
                "--add-modules=java.se",
                "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
                "-Dhazelcast.phone.home.enabled=false"));
        JavaProgram program = compile("Hazelcast", tasks.resolve(HAZELCAST), options);
        return new HazelcastOrIgniteContestant("Hazelcast", program, program);
    }

    /** Prepares Ignite. Its servers load the classes of the tasks from the program. */
    static HazelcastOrIgniteContestant ignite(TaskOptions tasks) throws IOException {
        List<String> options = opens(
                "java.base/jdk.internal.access",
                "java.base/jdk.internal.misc",
                "java.base/sun.nio.ch",
                "java.base/sun.util.calendar",
                "java.base/sun.reflect.generics.reflectiveObjects",
                "java.base/java.io",
                "java.base/java.nio",
                "java.base/java.net",
                "java.base/java.util",
                "java.base/java.util.concurrent",
                "java.base/java.util.concurrent.locks",
                "java.base/java.util.concurrent.atomic",
                "java.base/java.lang",
                "java.base/java.lang.invoke",
                "java.base/java.math",
                "java.base/java.time",
                "java.base/java.text",
                "java.sql/java.sql",
                "java.management/com.sun.jmx.mbeanserver",
                "java.management/sun.management",
                "jdk.management/com.sun.management.internal");
        options.addAll(List.of("-DIGNITE_UPDATE_NOTIFIER=false", "-Djava.net.preferIPv4Stack=true"));
        JavaProgram program = compile("Ignite", tasks.resolve(IGNITE), options);
        Map<String, byte[]> serverClasses = new TreeMap<>(program.classes());
        serverClasses.keySet().removeIf(file -> !file.contains("/IgniteServer"));
        return new HazelcastOrIgniteContestant(
                "Ignite", new JavaProgram(serverClasses, program.libraries(), options), program);
    }

    private static List<String> opens(String... packages) {
        return Stream.of(packages)
                .map(each -> "--add-opens=" + each + "=ALL-UNNAMED")
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static JavaProgram compile(String name, List<Path> jars, List<String> options) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new IOException("this Java runtime has no compiler; set JAVA_HOME to a JDK");
        }
        String classPath = Stream.concat(
                        Stream.of(JavaCommand.classPathEntryOf(TaskProgram.class)),
                        jars.stream().map(Path::toString))
                .collect(Collectors.joining(File.pathSeparator));
        try (TemporaryFolder folder = TemporaryFolder.create("gridspace-bench-classes")) {
            var messages = new ByteArrayOutputStream();
            String[] arguments = {
                "-proc:none",
                "-nowarn",
                "-cp",
                classPath,
                "-d",
                folder.path().toString(),
                ComparedSystemSources.copy(name + "Server.java", folder.path()).toString(),
                ComparedSystemSources.copy(name + "System.java", folder.path()).toString()
            };
            if (compiler.run(null, messages, messages, arguments) != 0) {
                throw new IOException("its program does not compile: "
                        + messages.toString(Charset.defaultCharset()).replaceAll("\\s+", " "));
            }
            Map<String, byte[]> classes = ProgramJars.programClasses();
            classes.putAll(ProgramJars.classesIn(folder.path()));
            return new JavaProgram(classes, jars, options);
        }
    }

    /** Returns the addresses of the two servers, separated by a comma. */
    @Override
    public String startGrid(Session session) throws IOException, InterruptedException {
        List<Integer> ports = FreePorts.find(2); // not the default ports, which could lead to a real cluster
        String addresses = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        List<ChildProcess> servers = new ArrayList<>();
        for (int port : ports) {
            Command command = server.command(
                    session, mainClass("Server"), addresses, session.folder().toString(), Integer.toString(port));
            servers.add(session.start(name + " server " + port, command));
        }
        for (ChildProcess each : servers) {
            each.awaitReady(Session.START_TIMEOUT);
        }
        return addresses;
    }

    @Override
    public Command program(Session session, String address) throws IOException {
        return program.command(
                session, mainClass("System"), address, session.folder().toString());
    }

    private String mainClass(String suffix) {
        return TaskProgram.class.getPackageName() + "." + name + suffix;
    }
}
