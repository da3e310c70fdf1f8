package org.gridspace.sandbox.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.nio.charset.Charset;
import java.security.Provider;
import java.security.Security;
import java.util.Arrays;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.TreeMap;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.ReadHooks;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.gridspace.travel.ProgramEnvironment;
import org.gridspace.travel.WithheldNames;
import org.jspecify.annotations.Nullable;
import sun.misc.Unsafe;

/**
 * Applies the program's process-wide settings, such as the time zone, locale and system properties, to this process.
 * Confined to the task thread.
 */
final class EnvironmentApplier {

    private final @Nullable String missingOptions = System.getProperty(SandboxProcessSettings.MISSING_OPTIONS);

    /** Describes the settings that cannot be applied, by name. */
    private final Map<String, String> missing = new TreeMap<>();

    private byte[] last = {};
    private Map<String, String> all = new TreeMap<>();
    private @Nullable Map<String, String> trustedProperties;

    /**
     * Applies the settings that have changed since the previous task.
     *
     * @param environment the settings, as encoded by {@link ProgramEnvironment}
     */
    void apply(byte[] environment, JobClassLoader program) throws IOException, ClassNotFoundException {
        if (!Arrays.equals(environment, last)) {
            change(environment, program);
        }
        if (missingOptions != null) {
            program.warnings().accept(ProgramEnvironment.NOT_APPLIED + missingOptions);
        }
        if (!missing.isEmpty()) {
            for (String setting : missing.values()) {
                program.warnings().accept(ProgramEnvironment.NOT_APPLIED + setting);
            }
        }
    }

    private void change(byte[] environment, JobClassLoader program) throws IOException, ClassNotFoundException {
        Map<String, String> now = ProgramEnvironment.read(environment);
        String withheld = now.get(ProgramEnvironment.WITHHELD);
        if (withheld != null && program.withheld().isTrusted()) {
            addWithheld(WithheldNames.parse(withheld), now, program);
        } else if (withheld != null
                || all.containsKey(ProgramEnvironment.WITHHELD)
                        && !program.withheld().isTrusted()) {
            ReportingProperties.watch(WithheldNames.parse(withheld == null ? "" : withheld), program.withheld());
        }
        for (String name : all.keySet()) {
            if (name.startsWith("-") && !now.containsKey(name) && missing.remove(name) == null) {
                System.clearProperty(name.substring(1));
            }
        }
        for (Map.Entry<String, String> each : now.entrySet()) {
            boolean isCategory = each.getKey().startsWith("locale."); // Setting the locale resets its categories.
            if (isCategory || !each.getValue().equals(all.get(each.getKey()))) {
                set(each.getKey(), each.getValue(), program);
            }
        }
        last = environment;
        all = now;
    }

    /** Adds the withheld properties from the decrypted part of the class path, which may also have outdated others. */
    private void addWithheld(WithheldNames withheld, Map<String, String> to, ClassLoader program) throws IOException {
        Map<String, String> properties = trustedProperties;
        if (properties == null) {
            try (InputStream in = program.getResourceAsStream(ProgramEnvironment.PROPERTIES_FILE)) {
                properties = ProgramEnvironment.read(in == null ? new byte[0] : in.readAllBytes());
            }
            trustedProperties = properties;
        }
        for (Map.Entry<String, String> each : properties.entrySet()) {
            if (withheld.contains(each.getKey())) {
                to.putIfAbsent("-" + each.getKey(), each.getValue());
            }
        }
    }

    /**
     * Makes the program's loader the system class loader, which libraries look up and which the threads of the common
     * pool use. If the JDK's field is not accessible, tasks still have the loader as their context class loader.
     */
    static void setSystemClassLoader(ClassLoader program) {
        try {
            MethodHandles.privateLookupIn(ClassLoader.class, MethodHandles.lookup())
                    .findStaticVarHandle(ClassLoader.class, "scl", ClassLoader.class)
                    .set(program);
        } catch (ReflectiveOperationException | RuntimeException e) {
            return;
        }
    }

    /** Gives the job's classes the status of assertions that the program's classes have. */
    static void setAssertions(JobJar code, ClassLoader program) {
        byte[] file = code.entry(ProgramEnvironment.ASSERTIONS_FILE);
        if (file == null || System.getProperty(SandboxProcessSettings.OWN_ASSERTIONS) != null) {
            return;
        }
        for (Map.Entry<String, String> each : ProgramEnvironment.read(file).entrySet()) {
            String scope = each.getKey();
            boolean isEnabled = Boolean.parseBoolean(each.getValue());
            if (scope.equals(ProgramEnvironment.ALL_CLASSES)) {
                program.setDefaultAssertionStatus(isEnabled);
            } else if (scope.endsWith(ProgramEnvironment.SUBPACKAGES)) {
                String name = scope.substring(0, scope.length() - ProgramEnvironment.SUBPACKAGES.length());
                program.setPackageAssertionStatus(name.isEmpty() ? null : name, isEnabled);
            } else {
                program.setClassAssertionStatus(scope, isEnabled);
            }
        }
    }

    private void set(String name, String value, ClassLoader program) throws IOException, ClassNotFoundException {
        missing.remove(name);
        if (name.startsWith("-")) {
            System.setProperty(name.substring(1), value);
        } else if (name.equals("zone")) {
            setZone(value, program);
        } else if (name.equals("locale")) {
            Locale.setDefault(locale(value, program));
        } else if (name.startsWith("locale.")) {
            Locale.setDefault(Locale.Category.valueOf(name.substring("locale.".length())), locale(value, program));
        } else if (name.equals("charset")) {
            setCharset(value);
        } else if (name.startsWith("provider.")) {
            addProvider(value, program);
        }
    }

    private void setZone(String value, ClassLoader program) throws IOException, ClassNotFoundException {
        TimeZone zone = object(value, program) instanceof TimeZone custom ? custom : TimeZone.getTimeZone(value);
        if (!value.startsWith(ProgramEnvironment.OBJECT) && !zone.getID().equals(value)) {
            missing.put("zone", "time zone " + value + ", because this worker's Java does not know it");
        }
        TimeZone.setDefault(zone);
    }

    private static Locale locale(String value, ClassLoader program) throws IOException, ClassNotFoundException {
        return object(value, program) instanceof Locale custom ? custom : Locale.forLanguageTag(value);
    }

    /** Returns the object that a setting holds, or null if the setting is a name. It is as trusted as the task. */
    private static @Nullable Object object(String value, ClassLoader program)
            throws IOException, ClassNotFoundException {
        if (!value.startsWith(ProgramEnvironment.OBJECT)) {
            return null;
        }
        byte[] bytes = Base64.getDecoder().decode(value.substring(ProgramEnvironment.OBJECT.length()));
        return ObjectGraph.read(bytes, program, ReadHooks.TRUSTING);
    }

    /** Sets the JDK's field for the default charset, because the JVM reads {@code file.encoding} only at startup. */
    private void setCharset(String name) {
        if (Charset.defaultCharset().name().equals(name)) {
            return;
        }
        try {
            Field field = Charset.class.getDeclaredField("defaultCharset");
            Unsafe unsafe = JdkModuleOpener.unsafe();
            unsafe.putObjectVolatile(
                    unsafe.staticFieldBase(field), unsafe.staticFieldOffset(field), Charset.forName(name));
            System.setProperty("file.encoding", name);
        } catch (ReflectiveOperationException | RuntimeException e) {
            missing.put("charset", "default charset " + name + ", because this worker's Java cannot use it");
        }
    }

    private static void addProvider(String type, ClassLoader program) {
        try {
            Object provider =
                    Class.forName(type, true, program).getConstructor().newInstance();
            Security.addProvider((Provider) provider);
        } catch (ReflectiveOperationException | LinkageError | ClassCastException e) {
            return; // Code that needs the provider reports its own error.
        }
    }
}
