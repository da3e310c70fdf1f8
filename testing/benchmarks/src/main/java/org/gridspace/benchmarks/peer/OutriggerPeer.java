package org.gridspace.benchmarks.peer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.benchmarks.process.JavaCommand;
import org.gridspace.benchmarks.process.Supervised;

/**
 * Starts Apache River's in-memory JavaSpace (Outrigger 2.2.3) and its transaction manager (Mahalo) in one process.
 * River refers to {@code java.rmi.activation}, which JDK 17 removed, so those classes are patched in. Clients use
 * River's original jars instead of the Gridspace build of River. The services are started directly, because River's
 * service starter needs a security manager.
 *
 * @param files the location of the jars
 */
public record OutriggerPeer(OutriggerFiles files) implements BenchmarkPeer {
    /** The Gridspace build of River, which is removed from the class path of the clients. */
    private static final String GRIDSPACE_RIVER_JAR = "gridspace-river";

    private static final List<String> CLIENT_JARS =
            List.of("jsk-platform", "jsk-lib", "jsk-resources", "outrigger-dl", "mahalo-dl", "reggie-dl");

    @Override
    public PeerName name() {
        return PeerName.OUTRIGGER;
    }

    @Override
    public RunningServer start() throws IOException, InterruptedException {
        List<String> classPath = new ArrayList<>();
        classPath.add(JavaCommand.classPathEntryOf(Supervised.class));
        classPath.addAll(files.jars());
        return ServerLauncher.startWithTracker(
                name(), tracker -> server(tracker, classPath), new JavaCommand(patched(), clientClassPath()));
    }

    private List<String> server(String tracker, List<String> classPath) {
        return new JavaCommand(serverOptions(tracker), classPath)
                .run(
                        Supervised.class,
                        RiverServicesMain.class.getName(),
                        "com.sun.jini.mahalo.TransientMahaloImpl",
                        files.file("mahalo.config"),
                        "com.sun.jini.outrigger.TransientOutriggerImpl",
                        files.file("outrigger.config"));
    }

    private List<String> serverOptions(String tracker) {
        List<String> options = patched();
        options.addAll(List.of(ServerLauncher.HEAP, "-Dgridspace.bench.tracker=" + tracker));
        return options;
    }

    private List<String> patched() {
        return new ArrayList<>(List.of(
                "-Djava.rmi.server.RMIClassLoaderSpi=default", // River's own provider needs a security policy
                "--patch-module=java.rmi=" + files.file("activation"),
                "--add-exports=java.rmi/java.rmi.activation=ALL-UNNAMED"));
    }

    private List<String> clientClassPath() {
        List<String> classPath = new ArrayList<>();
        CLIENT_JARS.forEach(artifact -> classPath.add(files.jar(artifact)));
        JavaCommand.ownClassPath().stream()
                .filter(part -> !part.contains(GRIDSPACE_RIVER_JAR))
                .forEach(classPath::add);
        return classPath;
    }
}
