package org.gridspace.local;

import java.net.URL;
import org.gridspace.weaving.WeavingLoader;

/** Weaves the test classes of one package, as {@code gridspace run} weaves a program. */
public class PackageWeavingLoader extends WeavingLoader {
    private static final URL TEST_CLASSES =
            PackageWeavingLoader.class.getProtectionDomain().getCodeSource().getLocation();

    private final String prefix;

    /** @param process the loader of all other classes */
    public PackageWeavingLoader(String prefix, ClassLoader process) {
        super(new URL[] {TEST_CLASSES}, process);
        this.prefix = prefix;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(prefix)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }
}
