package org.gridspace.weaving;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;

/**
 * A class loader that rewrites (weaves) a program's classes without a Java agent, so that the program's lambdas are
 * serializable and its shared objects work across processes. The original class files remain available as resources.
 */
public class WeavingLoader extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    private final LoadTimeWeaver weaver = new LoadTimeWeaver();

    /** Creates a loader with the same arguments as {@link URLClassLoader#URLClassLoader(URL[], ClassLoader)}. */
    public WeavingLoader(URL[] places, ClassLoader parent) {
        super(places, parent);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String path = name.replace('.', '/') + ".class";
        URL url = findResource(path);
        if (url == null) {
            throw new ClassNotFoundException(name);
        }
        try {
            LocatedClassFile found = LocatedClassFile.at(url, path);
            byte[] woven = weaver.weave(this, found.bytes(), null);
            return woven == null ? super.findClass(name) : defineClass(name, woven, 0, woven.length, found.source());
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
