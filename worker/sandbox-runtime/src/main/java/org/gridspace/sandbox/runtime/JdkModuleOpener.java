package org.gridspace.sandbox.runtime;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sun.misc.Unsafe;

/**
 * Opens all JDK packages to reflection, like {@code --add-opens} for each package. That option would disable the JVM's
 * archived module graph and add 100 ms to the start of a sandbox process. Packages are opened only to unnamed modules,
 * which is where programs run; the JDK still opens them itself to the modules that it creates for generated classes,
 * and notifies the JVM. Avoids method handles, because the first one costs 25 ms. Stateless.
 */
final class JdkModuleOpener {
    private JdkModuleOpener() {}

    /** Mirrors the memory layout of {@code AccessibleObject}. */
    @SuppressWarnings("UnusedVariable")
    private static final class Accessible {
        boolean override;
        volatile @Nullable Object accessCheckCache;
    }

    /** Opens the packages. If the JVM no longer allows this, they stay closed, as in any other program. */
    static void open() {
        try {
            open(unsafe());
        } catch (ReflectiveOperationException | RuntimeException e) {
            return;
        }
    }

    /** Returns the JDK's {@code Unsafe}. */
    static Unsafe unsafe() throws ReflectiveOperationException {
        Field own = Unsafe.class.getDeclaredField("theUnsafe");
        own.setAccessible(true);
        return (Unsafe) own.get(null);
    }

    private static void open(Unsafe unsafe) throws ReflectiveOperationException {
        Field[] fields = fields(unsafe);
        Field unnamed = named("ALL_UNNAMED_MODULE_SET", fields);
        Object all = unsafe.getObject(unsafe.staticFieldBase(unnamed), unsafe.staticFieldOffset(unnamed));
        long opened = unsafe.objectFieldOffset(named("openPackages", fields));
        for (Module module : ModuleLayer.boot().modules()) {
            Map<Object, Object> packages = new HashMap<>();
            for (String name : module.getPackages()) {
                packages.put(name, all);
            }
            Map<?, ?> before = (Map<?, ?>) unsafe.getObjectVolatile(module, opened);
            if (before != null) {
                packages.putAll(before); // Keep packages that are already open to everyone or to specific modules.
            }
            unsafe.putObjectVolatile(module, opened, packages);
        }
    }

    /** Returns the fields of {@code Module}, which normal reflection filters out. */
    private static Field[] fields(Unsafe unsafe) throws ReflectiveOperationException {
        Method unfiltered = Class.class.getDeclaredMethod("getDeclaredFields0", boolean.class);
        unsafe.putBoolean(unfiltered, unsafe.objectFieldOffset(Accessible.class.getDeclaredField("override")), true);
        return (Field[]) unfiltered.invoke(Module.class, false);
    }

    private static Field named(String name, Field[] fields) throws NoSuchFieldException {
        for (Field field : fields) {
            if (field.getName().equals(name)) {
                return field;
            }
        }
        throw new NoSuchFieldException(name);
    }
}
