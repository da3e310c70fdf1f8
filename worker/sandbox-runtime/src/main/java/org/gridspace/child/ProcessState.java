package org.gridspace.child;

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
import org.gridspace.travel.Surroundings;

/** Makes this process like its program's, as far as that has set something for all of it. Confined to the task thread. */
final class ProcessState {
    private byte[] last = {};
    private Map<String, String> all = new TreeMap<>();

    /** @param surroundings as {@link Surroundings} has them */
    void surround(byte[] surroundings, ClassLoader program) {
        if (Arrays.equals(surroundings, last)) {
            return;
        }
        Map<String, String> now = Surroundings.read(surroundings);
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
        last = surroundings;
        all = now;
    }

    /**
     * Makes the program's class loader the one that this process has been started with, as libraries ask for that, and threads of the common pool have it. Where the JDK's own fields are closed to us,
     * a task has it as its context class loader all the same.
     */
    static void startedWith(ClassLoader program) {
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

    /** Java itself looks at it once, at its start. */
    private static void setCharset(String name) {
        try {
            Field field = Charset.class.getDeclaredField("defaultCharset");
            field.setAccessible(true);
            field.set(null, Charset.forName(name));
            System.setProperty("file.encoding", name);
        } catch (ReflectiveOperationException | RuntimeException e) {
            return; // UTF-8 then, as most programs have
        }
    }

    private static void addProvider(String type, ClassLoader program) {
        try {
            Object provider =
                    Class.forName(type, true, program).getConstructor().newInstance();
            Security.addProvider((Provider) provider);
        } catch (ReflectiveOperationException | LinkageError | ClassCastException e) {
            return; // whoever needs it says so
        }
    }
}
