package org.gridspace.code;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.gridspace.travel.allow.TaskCodeClasses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

class JarClassClassifierTest {
    private static final String TASK = "shop/Main";
    private static final int JAVA_TO_CLASS_VERSION = 44;

    @TempDir
    private Path folder;

    private enum Jar {
        PLAIN,
        WITH_VENDOR,
        LICENSED,
        DOWNLOADED
    }

    @ParameterizedTest
    @CsvSource({
        "shop/config/Settings, 17, PLAIN, PRESUMED_PROGRAM, PRESUMED_PROGRAM",
        "shop/config/Settings, 17, LICENSED, PRESUMED_PROGRAM, PRESUMED_PROGRAM",
        "shop/config/Settings, 17, DOWNLOADED, PRESUMED_PROGRAM, LIBRARY",
        "shop/vendor/Library, 8, LICENSED, LIBRARY, LIBRARY",
        "Settings, 17, LICENSED, PRESUMED_PROGRAM, PRESUMED_PROGRAM",
        "billing/Tax, 17, PLAIN, PRESUMED_PROGRAM, PRESUMED_PROGRAM",
        "billing/Tax, 8, PLAIN, UNKNOWN, UNKNOWN",
        "billing/Tax, 17, WITH_VENDOR, UNKNOWN, UNKNOWN",
        "billing/Tax, 8, WITH_VENDOR, LIBRARY, LIBRARY",
        "billing/Tax, 17, LICENSED, UNKNOWN, LIBRARY",
        "billing/Tax, 8, LICENSED, LIBRARY, LIBRARY",
        "billing/Tax, 17, DOWNLOADED, UNKNOWN, LIBRARY"
    })
    void originOf_classInAJar_followsTheEvidence(
            String name, int java, Jar kind, ClassOrigin inTaskJar, ClassOrigin inOtherJar) throws IOException {
        String location = "jar:" + jar(kind, name, java) + "!/";

        assertThat(new JarClassClassifier(TASK, location).originOf(name, location))
                .isEqualTo(inTaskJar);
        assertThat(new JarClassClassifier(TASK, "").originOf(name, location)).isEqualTo(inOtherJar);
    }

    @Test
    void presumedProgramClass_opensNoPropertiesAndRunsNoHooksOnUntrustedData() throws Exception {
        try (var loader = new URLClassLoader(new URL[] {jar(Jar.PLAIN, "billing/Tax", 17)}, null)) {
            Class<?> task = loader.loadClass("shop.Main");
            Class<?> presumed = loader.loadClass("billing.Tax");
            ClassShippingRules rules = ClassShippingRules.forTaskClass(task);

            var reached =
                    new FieldReachability(rules).from(new TaskClasses(Set.of(task, presumed), Set.of(), Set.of()));

            assertThat(rules.isProgram(presumed)).isTrue();
            assertThat(reached.strings()).containsExactly(TASK);
            assertThat(ClassShippingRules.isProgram(presumed, task)).isFalse();
            TaskCodeClasses code = ReferencedClassCollector.of(reached.classes(), rules);
            assertThat(code.program()).accepts(task).rejects(presumed);
            assertThat(code.named()).contains("billing.Tax");
        }
    }

    /** Writes a jar with the task's class and one other class. */
    private URL jar(Jar kind, String name, int java) throws IOException {
        var files = new TreeMap<>(
                Map.of(ClassFile.pathOf(TASK), classFile(TASK, 17), ClassFile.pathOf(name), classFile(name, java)));
        Path version = Files.createDirectories(folder.resolve("artifact/1"));
        switch (kind) {
            case PLAIN -> files.put("words.txt", new byte[0]);
            case WITH_VENDOR ->
                files.put("META-INF/MANIFEST.MF", "Implementation-Vendor: Acme\n".getBytes(StandardCharsets.UTF_8));
            case LICENSED -> files.put("META-INF/LICENSE", new byte[0]);
            case DOWNLOADED -> Files.createFile(version.resolve("artifact-1.pom"));
        }
        return Files.write(version.resolve("artifact-1.jar"), ReproducibleJarWriter.write(files))
                .toUri()
                .toURL();
    }

    /** Returns a class whose {@code toString} returns its name. */
    private static byte[] classFile(String name, int java) {
        var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(java + JAVA_TO_CLASS_VERSION, Opcodes.ACC_PUBLIC, name, null, "java/lang/Object", null);
        MethodVisitor method = writer.visitMethod(Opcodes.ACC_PUBLIC, "toString", "()Ljava/lang/String;", null, null);
        method.visitLdcInsn(name);
        method.visitInsn(Opcodes.ARETURN);
        method.visitMaxs(0, 0);
        return writer.toByteArray();
    }
}
