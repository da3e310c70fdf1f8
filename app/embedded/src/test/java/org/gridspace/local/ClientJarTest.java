package org.gridspace.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import org.gridspace.grid.Grid;
import org.gridspace.job.OfferedJava;
import org.gridspace.job.SandboxDemand;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Tests the code that the build generates in the client jar for lambdas and records. */
class ClientJarTest {
    private static final ClassLoader LOADER = Grid.class.getClassLoader();

    /** The same components as {@link OfferedJava}, with the methods that the JVM generates. */
    private record Reference(int feature, SandboxDemand level, boolean isOpen) {}

    @Test
    void lambdaClasses_always_passVerificationAndMayCallTheirTargets() throws Exception {
        Path place = Path.of(
                Grid.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        try (var jar = new JarFile(place.toFile())) {
            List<? extends ZipEntry> lambdas = jar.stream()
                    .filter(entry -> entry.getName().contains("$$Function"))
                    .toList();
            assertThat(lambdas).hasSizeGreaterThan(500);
            for (ZipEntry entry : lambdas) {
                var lambda = new ClassNode();
                try (InputStream in = jar.getInputStream(entry)) {
                    new ClassReader(in).accept(lambda, 0);
                }
                link(lambda);
            }
        }
    }

    private static void link(ClassNode lambda) throws ReflectiveOperationException {
        Class<?> type = Class.forName(lambda.name.replace('/', '.'), true, LOADER);
        MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
        for (MethodNode method : lambda.methods) {
            for (AbstractInsnNode instruction : method.instructions) {
                if (instruction instanceof MethodInsnNode call) {
                    try {
                        resolve(call, lookup);
                    } catch (IllegalAccessException e) { // only bytecode may call such a method of the JDK
                        assertThat(e).hasMessageContaining("caller-sensitive");
                    }
                }
            }
        }
    }

    /** Throws if the method is missing or not accessible. */
    private static void resolve(MethodInsnNode call, MethodHandles.Lookup lookup) throws ReflectiveOperationException {
        Class<?> owner = Class.forName(call.owner.replace('/', '.'), false, LOADER);
        MethodType signature = MethodType.fromMethodDescriptorString(call.desc, LOADER);
        switch (call.getOpcode()) {
            case Opcodes.INVOKESTATIC -> lookup.findStatic(owner, call.name, signature);
            case Opcodes.INVOKESPECIAL -> lookup.findConstructor(owner, signature);
            default -> lookup.findVirtual(owner, call.name, signature);
        }
    }

    @Test
    void recordMethods_always_agreeWithThoseOfTheJvm() {
        assertThat(new OfferedJava(25, null, true))
                .isEqualTo(new OfferedJava(25, null, true))
                .isNotEqualTo(new OfferedJava(26, null, true))
                .isNotEqualTo(new OfferedJava(25, null, false))
                .isNotEqualTo(new OfferedJava(25, SandboxDemand.OS, true))
                .isNotEqualTo("another class")
                .hasSameHashCodeAs(new Reference(25, null, true));
    }
}
