package org.gridspace.river.codebase;

import java.net.MalformedURLException;
import org.jspecify.annotations.Nullable;

/**
 * The same provider for a process under a security manager: what others annotate with a codebase is looked for among this
 * program's own classes and never downloaded, as without a security manager. Otherwise each tracker's download jar would
 * bring second copies of classes that are here already. Named by {@code -Djava.rmi.server.RMIClassLoaderSpi}. Immutable.
 */
public final class LocalClassProvider extends AnnotatingClassProvider {
    @Override
    public Class<?> loadClass(@Nullable String codebase, String name, @Nullable ClassLoader defaultLoader)
            throws MalformedURLException, ClassNotFoundException {
        return super.loadClass(null, name, defaultLoader);
    }

    @Override
    public Class<?> loadProxyClass(@Nullable String codebase, String[] interfaces, @Nullable ClassLoader defaultLoader)
            throws MalformedURLException, ClassNotFoundException {
        return super.loadProxyClass(null, interfaces, defaultLoader);
    }

    @Override
    public ClassLoader getClassLoader(@Nullable String codebase) throws MalformedURLException {
        return super.getClassLoader(null);
    }
}
