package org.gridspace.weaving;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.net.URISyntaxException;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReference;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * Attaches Gridspace's Java agent ({@link Agent}) to the running JVM. A JVM cannot attach to itself by default, so this
 * class starts a helper process to do it. Thread-safe.
 */
public final class AgentAttacher {
    private static final String REMEDY = ". Start the program with -javaagent:gridspace-client.jar instead";

    private AgentAttacher() {}

    /**
     * Weaves an already loaded class and its nested classes, as well as all classes that are loaded from now on.
     *
     * @throws IllegalStateException if the agent cannot be attached; the message names an alternative
     */
    public static synchronized void weave(Class<?> loaded) {
        if (Agent.running() == null) {
            attach();
        }
        Instrumentation running = Agent.running();
        if (running == null) {
            throw new IllegalStateException("the weaving agent was loaded by a different class loader" + REMEDY);
        }
        Class<?>[] withNested = Arrays.stream(running.getAllLoadedClasses())
                .filter(each -> each.getClassLoader() == loaded.getClassLoader()
                        && (each == loaded || each.getName().startsWith(loaded.getName() + "$"))
                        && running.isModifiableClass(each))
                .toArray(Class<?>[]::new);
        try {
            running.retransformClasses(withNested);
        } catch (UnmodifiableClassException e) {
            throw new IllegalStateException(e); // cannot happen: only modifiable classes were selected
        }
    }

    /**
     * Returns the bytecode of a class that the program or a library generated at run time. Such a class has no class
     * file, so the bytes are obtained from the JVM.
     *
     * @return the bytecode, or null if the JVM does not provide it
     */
    public static synchronized byte @Nullable [] bytesOf(Class<?> loaded) {
        try {
            if (Agent.running() == null) {
                attach();
            }
        } catch (IllegalStateException e) {
            return null;
        }
        Instrumentation running = Agent.running();
        if (running == null || !running.isModifiableClass(loaded)) {
            return null;
        }
        var seen = new AtomicReference<byte[]>();
        var reader = new ClassFileTransformer() {
            @Override
            public byte @Nullable [] transform(
                    @Nullable ClassLoader loader,
                    String name,
                    @Nullable Class<?> transformed,
                    @Nullable ProtectionDomain domain,
                    byte[] bytes) {
                if (transformed == loaded) {
                    seen.set(bytes.clone());
                }
                return null;
            }
        };
        running.addTransformer(reader, true);
        try {
            running.retransformClasses(loaded);
        } catch (UnmodifiableClassException | LinkageError e) {
            return null;
        } finally {
            running.removeTransformer(reader);
        }
        return seen.get();
    }

    private static void attach() {
        Path jar = null;
        try {
            jar = agentJar();
            Path java = Path.of(System.getProperty("java.home"), "bin", "java");
            Path own = Path.of(AgentAttacher.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            Process process = new ProcessBuilder(
                            java.toString(),
                            "-cp",
                            own.toString(),
                            AgentAttacher.class.getName(),
                            Long.toString(ProcessHandle.current().pid()),
                            jar.toString())
                    .redirectErrorStream(true)
                    .start();
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
            if (process.waitFor() != 0) {
                throw new IllegalStateException("cannot start the weaving agent: " + output + REMEDY);
            }
        } catch (IOException | URISyntaxException | FileSystemNotFoundException e) {
            throw new IllegalStateException("cannot start the weaving agent: " + e + REMEDY, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while starting the weaving agent", e);
        } finally {
            delete(jar);
        }
    }

    /**
     * Creates a jar that contains only a manifest naming the agent. The agent's classes are already on the class path.
     */
    private static Path agentJar() throws IOException {
        var manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue("Agent-Class", Agent.class.getName());
        attributes.putValue("Can-Retransform-Classes", "true");
        Path jar = Files.createTempFile("gridspace-agent-", ".jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return jar;
    }

    private static void delete(@Nullable Path jar) {
        if (jar != null) {
            try {
                Files.delete(jar);
            } catch (IOException e) {
                jar.toFile().deleteOnExit(); // Windows cannot delete a file that is in use
            }
        }
    }

    /** Runs the helper process. The arguments are the program's process ID and the path of the agent jar. */
    public static void main(String[] arguments) throws Exception {
        VirtualMachine program = VirtualMachine.attach(arguments[0]);
        try {
            program.loadAgent(arguments[1]);
        } finally {
            program.detach();
        }
    }
}
