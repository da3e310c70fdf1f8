import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.module.ModuleFinder;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.ModuleVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Adds the descriptor of the module {@code gridspace.client} to the shaded client jar. The descriptor exists so that
 * Java loads {@code jdk.unsupported} for modular programs, which it does not do for an automatic module. In all other
 * respects the module behaves like an automatic one: it exports and opens every package.
 */
final class AddModuleDescriptor {
    /** The JDK modules that the library and Grid.local need. The library uses all others only if they are present. */
    private static final Set<String> REQUIRED = Set.of("java.base", "java.logging", "java.rmi", "jdk.unsupported");

    private static final String DESCRIPTOR = "module-info.class";

    private AddModuleDescriptor() {}

    /** @param args the path of the jar */
    public static void main(String[] args) throws IOException {
        Path jar = Path.of(args[0]);
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
            Files.deleteIfExists(files.getPath(DESCRIPTOR)); // or jdeps would try to resolve the module
        }
        List<String> jdkModules = jdkModules(jar);
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
            Path root = files.getPath("/");
            Path descriptor = Files.write(root.resolve(DESCRIPTOR), descriptor(jdkModules, packages(root)));
            // Keeps the build reproducible.
            Files.setLastModifiedTime(descriptor, Files.getLastModifiedTime(root.resolve("META-INF/MANIFEST.MF")));
        }
    }

    private static byte[] descriptor(List<String> jdkModules, List<String> packages) {
        var writer = new ClassWriter(0);
        writer.visit(Opcodes.V17, Opcodes.ACC_MODULE, "module-info", null, null, null);
        ModuleVisitor module = writer.visitModule("gridspace.client", Opcodes.ACC_OPEN, null);
        for (String name : jdkModules) {
            module.visitRequire(name, REQUIRED.contains(name) ? 0 : Opcodes.ACC_STATIC_PHASE, null);
        }
        // River is an automatic module, so programs also read all other automatic modules, such as gridspace.local.
        module.visitRequire("gridspace.river", Opcodes.ACC_TRANSITIVE, null);
        packages.forEach(name -> module.visitExport(name, 0));
        module.visitUse("org/gridspace/grid/LocalGridProvider");
        module.visitEnd();
        writer.visitEnd();
        return writer.toByteArray();
    }

    /** Returns the JDK modules that the jar's classes refer to. */
    private static List<String> jdkModules(Path jar) throws IOException {
        var summary = new StringWriter();
        var out = new PrintWriter(summary);
        if (ToolProvider.findFirst("jdeps").orElseThrow().run(out, out, "-summary", jar.toString()) != 0) {
            throw new IOException("jdeps cannot analyze " + jar + ": " + summary);
        }
        ModuleFinder jdk = ModuleFinder.ofSystem();
        return summary.toString()
                .lines()
                .map(line -> line.substring(line.lastIndexOf(' ') + 1)) // JAR -> MODULE
                .filter(name -> jdk.find(name).isPresent())
                .sorted()
                .toList();
    }

    private static List<String> packages(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve("org"))) {
            return files.filter(file -> file.toString().endsWith(".class"))
                    .map(file -> root.relativize(file.getParent()).toString())
                    .distinct()
                    .sorted()
                    .toList();
        }
    }
}
