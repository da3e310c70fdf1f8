package org.gridspace.code;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.gridspace.common.JvmArguments;
import org.gridspace.graph.UnsafeFieldAccessor;
import org.gridspace.travel.JvmOptionListCodec;
import org.gridspace.travel.ProgramEnvironment;
import org.jspecify.annotations.Nullable;

/**
 * Finds the settings of this JVM that change what code does and that a sandbox process needs before it loads a class:
 * JVM options and the status of assertions. Reads them from the JDK's internals, because a class loader does not expose
 * its settings, and the module {@code java.management} is optional and slow to load. Stateless.
 */
public final class ProgramJvm {
    /** Every JVM has at least this stack size by default. */
    private static final long DEFAULT_STACK_BYTES = 1 << 20;

    /**
     * The starts of options that change the JDK's behavior but refer to this machine's files or to the JVM's security.
     * Workers get only this text, so that they can warn.
     */
    private static final List<String> NOT_TRANSFERABLE = List.of(
            "--patch-module=java.",
            "--patch-module=jdk.",
            "--upgrade-module-path",
            "-Xbootclasspath/a",
            "-Djava.locale.providers",
            "-Djava.security.properties",
            "-Djava.system.class.loader",
            "-Djdk.serialFilter",
            "-Dline.separator");

    private static final MethodHandles.Lookup TRUSTED = trustedLookup();
    private static final List<String> ARGUMENTS = readArguments();

    private ProgramJvm() {}

    private static MethodHandles.Lookup trustedLookup() {
        try {
            if (UnsafeFieldAccessor.constant(MethodHandles.Lookup.class.getDeclaredField("IMPL_LOOKUP"))
                    instanceof MethodHandles.Lookup trusted) {
                return trusted;
            }
            throw new NoSuchFieldException("IMPL_LOOKUP");
        } catch (NoSuchFieldException e) {
            throw unsupported(e);
        }
    }

    private static List<String> readArguments() {
        try {
            Class<?> vm = Class.forName("jdk.internal.misc.VM");
            var all = (String[]) TRUSTED.findStatic(vm, "getRuntimeArguments", MethodType.methodType(String[].class))
                    .invokeExact();
            return all == null ? List.of() : List.of(all);
        } catch (Throwable e) { // declared by invokeExact
            throw unsupported(e);
        }
    }

    private static IllegalStateException unsupported(Throwable cause) {
        return new IllegalStateException("Gridspace cannot read the settings of this Java runtime", cause);
    }

    /** Returns the options with which this JVM was started, including those from environment variables. */
    public static List<String> arguments() {
        return ARGUMENTS;
    }

    /** Returns the options with which the sandbox processes of this program should start. Usually there are none. */
    public static List<String> options() {
        List<String> options = options(ARGUMENTS);
        for (Module module : ModuleLayer.boot().modules()) { // a module descriptor can also require one
            if (module.getName().startsWith("jdk.incubator.")) {
                options.add(JvmArguments.ADD_MODULES + module.getName());
            }
        }
        return options;
    }

    /** Selects from the arguments of a JVM. Added modules are left out. */
    static List<String> options(List<String> arguments) {
        List<String> options = new ArrayList<>();
        for (String argument : arguments) {
            if (!JvmArguments.isTransferable(argument)) {
                NOT_TRANSFERABLE.stream().filter(argument::startsWith).forEach(options::add);
            } else if (!argument.startsWith(JvmArguments.STACK) && !argument.startsWith(JvmArguments.ADD_MODULES)) {
                options.add(argument);
            }
        }
        long stackBytes = JvmArguments.stackBytes(arguments);
        if (stackBytes > DEFAULT_STACK_BYTES) {
            options.add(JvmArguments.STACK + (stackBytes >> 10) + "k");
        }
        return options;
    }

    /** Returns the files that carry the settings in the jars of a program's tasks, by name. */
    public static Map<String, byte[]> files(ClassLoader program) {
        Map<String, byte[]> files = new HashMap<>();
        List<String> options = options();
        if (!options.isEmpty()) {
            files.put(JvmOptionListCodec.FILE, JvmOptionListCodec.write(options));
        }
        Map<String, String> assertions = assertions(program);
        if (!assertions.isEmpty()) {
            files.put(ProgramEnvironment.ASSERTIONS_FILE, ProgramEnvironment.write(assertions));
        }
        return files;
    }

    /** A loader follows the command line until a program, such as a test runner, changes one of its settings. */
    private static Map<String, String> assertions(ClassLoader program) {
        if (!(field(program, "classAssertionStatus", Map.class) instanceof Map<?, ?> classes)
                || !(field(program, "packageAssertionStatus", Map.class) instanceof Map<?, ?> packages)) {
            return assertions(ARGUMENTS);
        }
        Map<String, String> all = new TreeMap<>();
        all.put(
                ProgramEnvironment.ALL_CLASSES,
                String.valueOf(field(program, "defaultAssertionStatus", boolean.class)));
        new HashMap<>(packages)
                .forEach((name, status) ->
                        all.put((name == null ? "" : name) + ProgramEnvironment.SUBPACKAGES, String.valueOf(status)));
        new HashMap<>(classes).forEach((name, status) -> all.put(String.valueOf(name), String.valueOf(status)));
        return all;
    }

    /** Returns the content of {@link ProgramEnvironment#ASSERTIONS_FILE} for the arguments of a JVM. */
    static Map<String, String> assertions(List<String> arguments) {
        Map<String, String> all = new TreeMap<>();
        for (String argument : arguments) {
            if (JvmArguments.setsAssertions(argument)) {
                int colon = argument.indexOf(':');
                String scope = colon < 0 ? "" : argument.substring(colon + 1);
                all.put(
                        scope.isEmpty() ? ProgramEnvironment.ALL_CLASSES : scope,
                        String.valueOf(argument.startsWith("-e")));
            }
        }
        return all;
    }

    private static @Nullable Object field(ClassLoader loader, String name, Class<?> type) {
        try {
            return TRUSTED.findGetter(ClassLoader.class, name, type).invoke(loader);
        } catch (Throwable e) { // declared by invoke
            throw unsupported(e);
        }
    }

    /** Returns whether a class loader has already loaded the class with the given binary name. */
    public static boolean hasLoaded(ClassLoader loader, String name) {
        try {
            MethodType type = MethodType.methodType(Class.class, String.class);
            return TRUSTED.findVirtual(ClassLoader.class, "findLoadedClass", type)
                            .invoke(loader, name)
                    != null;
        } catch (Throwable e) { // declared by invoke
            throw unsupported(e);
        }
    }
}
