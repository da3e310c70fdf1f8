package org.gridspace.weaving;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.signature.SignatureVisitor;

/** Tests programs that are started with {@code -javaagent:}. */
class AgentTest {
    private static final String PROGRAM = """
            class Cell extends SharedObject { private int n; synchronized int up() { return ++n; } }
            public class Main {
                public static void main(String[] arguments) {
                    var cell = new Cell();
                    cell.up();
                    org.gridspace.weaving.AgentAttacher.weave(Cell.class);
                    org.gridspace.weaving.AgentAttacher.weave(Main.class);
                    synchronized (cell) { System.out.append(cell.up() + " " + Thread.holdsLock(cell)); }
                }
            }
            """;

    @TempDir
    Path folder;

    @BeforeEach
    void compile() throws Exception {
        Map<String, byte[]> classes =
                WovenProgram.compile(WovenProgram.javac(), WovenProgram.IMPORTS + PROGRAM, "--release", "25");
        for (Map.Entry<String, byte[]> each : classes.entrySet()) {
            Files.write(folder.resolve(each.getKey() + ".class"), each.getValue());
        }
    }

    @Test
    void program_withoutTheAgent_isToldHowToStart() throws Exception {
        assertThat(run("-cp", classPath(), "Main")).contains("is not woven", "-javaagent:gridspace-client.jar");
    }

    @Test
    void program_startedWithTheAgent_sharesItsObjectsAlsoWhenWovenAnew() throws Exception {
        Path agent = jar(Map.of("Premain-Class", Agent.class.getName()));
        assertThat(run("-javaagent:" + agent, "-cp", classPath(), "Main")).isEqualTo("2 true");
    }

    @Test
    void program_whoseJarNamesTheAgent_sharesItsObjects() throws Exception {
        String places = Arrays.stream(classPath().split(File.pathSeparator))
                .map(each -> Path.of(each).toUri().toString())
                .collect(Collectors.joining(" "));
        Path program =
                jar(Map.of("Launcher-Agent-Class", Agent.class.getName(), "Main-Class", "Main", "Class-Path", places));
        assertThat(run("-jar", program.toString())).isEqualTo("2 true");
    }

    @Test
    void classOfTheWeaversLibrary_loadedFirstByTheProgram_isDefinedOnce() throws Exception {
        Path agent = jar(Map.of("Premain-Class", Agent.class.getName()));
        assertThat(run("-javaagent:" + agent, "-cp", classPath(), AsmFirst.class.getName()))
                .isEqualTo("SignatureVisitor");
    }

    static final class AsmFirst {
        private AsmFirst() {}

        public static void main(String[] args) {
            new PrintWriter(System.out, true, StandardCharsets.UTF_8)
                    .format("%s", SignatureVisitor.class.getSimpleName());
        }
    }

    private String classPath() {
        return folder + File.pathSeparator + System.getProperty("java.class.path");
    }

    private Path jar(Map<String, String> attributes) throws Exception {
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.forEach(manifest.getMainAttributes()::putValue);
        manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
        Path jar = folder.resolve("its.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return jar;
    }

    private String run(String... options) throws Exception {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(options));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }
}
