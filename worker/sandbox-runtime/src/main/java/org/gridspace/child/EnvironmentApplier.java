package org.gridspace.child;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.nio.charset.Charset;
import java.security.Provider;
import java.security.Security;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.TreeMap;
import org.gridspace.travel.ProgramEnvironment;
import org.gridspace.travel.WithheldNames;
import org.jspecify.annotations.Nullable;

/**
 * Applies the program's process-wide settings, such as the time zone, locale and system properties, to this process.
 * Confined to the task thread.
 */
final class EnvironmentApplier {
    private byte[] last = {};
    private Map<String, String> all = new TreeMap<>();
    private @Nullable Map<String, String> trustedProperties;

    /**
     * Applies the settings that have changed since the previous task.
     *
     * @param environment the settings, as encoded by {@link ProgramEnvironment}
     */
    void apply(byte[] environment, JobClassLoader program) throws IOException {
        if (Arrays.equals(environment, last)) {
            return;
        }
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
            if (name.startsWith("-") && !now.containsKey(name)) {
                System.clearProperty(name.substring(1));
            }
        }
        for (Map.Entry<String, String> each : now.entrySet()) {
            if (!each.getValue().equals(all.get(each.getKey()))) {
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
                to.putIfAbsent("-".concat(each.getKey()), each.getValue());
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

    private static void set(String name, String value, ClassLoader program) {
        if (name.startsWith("-")) {
            System.setProperty(name.substring(1), value);
        } else if (name.equals("zone")) {
            TimeZone.setDefault(TimeZone.getTimeZone(value));
        } else if (name.equals("locale")) {
            Locale.setDefault(Locale.forLanguageTag(value));
        } else if (name.startsWith("locale.")) {
            Locale.setDefault(
                    Locale.Category.valueOf(name.substring("locale.".length())), Locale.forLanguageTag(value));
        } else if (name.equals("charset")) {
            setCharset(value);
        } else if (name.startsWith("provider.")) {
            addProvider(value, program);
        }
    }

    /** Sets the default charset by reflection, because the JVM reads {@code file.encoding} only at startup. */
    private static void setCharset(String name) {
        try {
            Field field = Charset.class.getDeclaredField("defaultCharset");
            field.setAccessible(true);
            field.set(null, Charset.forName(name));
            System.setProperty("file.encoding", name);
        } catch (ReflectiveOperationException | RuntimeException e) {
            return; // Keep UTF-8, which most programs use.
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
