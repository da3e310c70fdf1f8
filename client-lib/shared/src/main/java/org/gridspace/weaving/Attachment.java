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

/** Starts the agent in a program that runs already. A JVM lets only others do that, so a process of its own does. Thread-safe. */
public final class Attachment {
    private static final String REMEDY = ". Start the program with -javaagent:gridspace-client.jar instead";

    private Attachment() {}

    /**
     * Weaves a class that is loaded, with those within it, and all that are loaded from here on.
     *
     * @throws IllegalStateException if the JVM doesn't allow it; the message says what else does
     */
    public static synchronized void weave(Class<?> loaded) {
        if (Agent.running() == null) {
            attach();
        }
        Instrumentation running = Agent.running();
        if (running == null) {
            throw new IllegalStateException("the agent came by another class loader" + REMEDY);
        }
        Class<?>[] its = Arrays.stream(running.getAllLoadedClasses())
                .filter(each -> each.getClassLoader() == loaded.getClassLoader()
                        && (each == loaded || each.getName().startsWith(loaded.getName() + "$"))
                        && running.isModifiableClass(each))
                .toArray(Class<?>[]::new);
        try {
            running.retransformClasses(its);
        } catch (UnmodifiableClassException e) {
            throw new IllegalStateException(e); // they were asked
        }
    }

    /**
     * The bytes of a class that the program, or a library, has made while it runs: no file has them, but the JVM.
     *
     * @return null if the JVM doesn't tell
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
            Path own = Path.of(Attachment.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            Process process = new ProcessBuilder(
                            java.toString(),
                            "-cp",
                            own.toString(),
                            Attachment.class.getName(),
                            Long.toString(ProcessHandle.current().pid()),
                            jar.toString())
                    .redirectErrorStream(true)
                    .start();
            process.getOutputStream().close();
            String said = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
            if (process.waitFor() != 0) {
                throw new IllegalStateException("the agent can't be started: " + said + REMEDY);
            }
        } catch (IOException | URISyntaxException | FileSystemNotFoundException e) {
            throw new IllegalStateException("the agent can't be started: " + e + REMEDY, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the agent was started", e);
        } finally {
            delete(jar);
        }
    }

    /** One that only names the agent, whose classes the program has. */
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
                jar.toFile().deleteOnExit(); // Windows keeps what is in use
            }
        }
    }

    /** The other process: the number of the program's, and the agent's jar. */
    public static void main(String[] arguments) throws Exception {
        VirtualMachine program = VirtualMachine.attach(arguments[0]);
        try {
            program.loadAgent(arguments[1]);
        } finally {
            program.detach();
        }
    }
}
