package org.gridspace.sandbox.runtime;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.code.BlobStore;
import org.gridspace.code.PackedTask;
import org.gridspace.code.ProgramClassFinder;
import org.gridspace.code.TaskPacker;
import org.gridspace.graph.DifferenceWarnings;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.ReadHooks;
import org.gridspace.travel.ResultHeader;
import org.gridspace.travel.WarningReceiver;
import org.gridspace.travel.value.MutationDetector;
import org.jspecify.annotations.Nullable;

/** A program with a class loader of its own, whose tasks run in simulated sandboxes and fail on warnings. */
final class StrictJob implements AutoCloseable {
    private final URLClassLoader loader;
    private final TaskPacker packer = new TaskPacker(true);
    private final Map<String, byte[]> files = Map.of(WarningReceiver.FAILS_FILE, new byte[0]);
    private final Map<String, SimulatedSandbox> sandboxes = new HashMap<>();

    /** @param warning the warning or lost change for which the task has failed, or null */
    record Outcome(@Nullable Object value, @Nullable String warning) {}

    StrictJob(List<Path> classPath) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (Path each : classPath) {
            urls.add(each.toUri().toURL());
        }
        loader = new URLClassLoader(urls.toArray(URL[]::new), getClass().getClassLoader());
    }

    Class<?> load(String name) throws ClassNotFoundException {
        return loader.loadClass(name);
    }

    /** @param creator the class that submits the task */
    @SuppressWarnings("try") // the route only has to be open
    Outcome run(Object task, Class<?> creator) throws Exception {
        List<String> warnings = new ArrayList<>();
        PackedTask packed;
        try (var route = DifferenceWarnings.sendTo(warnings::add)) {
            packed = packer.pack(task, ProgramClassFinder.find(task, creator), files, BlobStore.NONE);
        }
        if (!warnings.isEmpty()) {
            return new Outcome(null, String.join("\n", warnings));
        }
        SimulatedSandbox sandbox = sandboxes.get(packed.code().sha256());
        if (sandbox == null) {
            sandbox = SimulatedSandbox.of(packed, loader);
            sandboxes.put(packed.code().sha256(), sandbox);
        }
        try {
            byte[] result = sandbox.run(packed.bytes());
            var in = new ByteArrayInputStream(result, ResultHeader.BYTES, result.length);
            return new Outcome(ObjectGraph.read(in, loader, ReadHooks.TRUSTING), null);
        } catch (IllegalStateException e) {
            String message = String.valueOf(e.getMessage());
            if (!message.contains("failOnWarnings") && !message.startsWith(MutationDetector.CHANGES)) {
                throw e;
            }
            return new Outcome(null, e.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
