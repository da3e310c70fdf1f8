package org.gridspace.child;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sun.misc.Unsafe;

/**
 * Opens all packages of the JDK's modules to reflection, as {@code --add-opens} would for each: that option costs a JVM its archive of
 * modules, and a child's start 100 ms. Only unnamed modules, as programs are, get in: the JDK still opens its packages itself to the modules
 * that it makes for generated classes, and tells the virtual machine of it. Without method handles, the first of which cost 25 ms. No state.
 */
final class OpenModules {
    private OpenModules() {}

    /** As {@code AccessibleObject} is in memory. */
    @SuppressWarnings("UnusedVariable")
    private static final class Accessible {
        boolean override;
        volatile @Nullable Object accessCheckCache;
    }

    /** Does it; where Java no longer allows it, they stay as closed as in any other program. */
    static void open() {
        try {
            Field own = Unsafe.class.getDeclaredField("theUnsafe");
            own.setAccessible(true);
            open((Unsafe) own.get(null));
        } catch (ReflectiveOperationException | RuntimeException e) {
            return;
        }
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
                packages.putAll(before); // to everybody, or to a module that has reasons
            }
            unsafe.putObjectVolatile(module, opened, packages);
        }
    }

    /** Those of modules, which reflection leaves out. */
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
