package org.gridspace.cli.program;

import java.io.IOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.gridspace.weaving.GridspaceClassDetector;
import org.gridspace.weaving.WeavingLoader;
import org.jspecify.annotations.Nullable;

/**
 * Loads the classes of a user's program. Gridspace and Jini classes always come from this process. All other classes
 * are looked up in the program first, so that the program can use its own library versions, and then on Gridspace's
 * class path.
 */
final class ProgramClassLoader extends WeavingLoader {
    private static final List<String> JINI = List.of("net/jini/", "com/sun/jini/", "org/apache/river/");

    private static final String SERVICES = "META-INF/services/";
    private static final ClassLoader JDK = ClassLoader.getPlatformClassLoader();

    static {
        registerAsParallelCapable();
    }

    ProgramClassLoader(URL[] places) {
        super(places, ProgramClassLoader.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        String path = pathOf(name);
        synchronized (getClassLoadingLock(name)) {
            boolean isKnown = findLoadedClass(name) != null;
            return isKnown || !isOwn(path) ? super.loadClass(name, resolve) : findClass(name);
        }
    }

    @Override
    public @Nullable URL getResource(String name) {
        return isOwn(name) ? findResource(name) : super.getResource(name);
    }

    /**
     * Hides the service providers of Gridspace's libraries if the program has its own copy of the service interface,
     * because they implement a different class of the same name.
     */
    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        List<URL> all = new ArrayList<>(Collections.list(findResources(name)));
        boolean isOwnService = name.startsWith(SERVICES) && isOwn(pathOf(name.substring(SERVICES.length())));
        if (!isOwnService) {
            all.addAll(Collections.list(getParent().getResources(name)));
        }
        return Collections.enumeration(all);
    }

    private boolean isOwn(String path) {
        boolean isGrid = GridspaceClassDetector.has(path) || JINI.stream().anyMatch(path::startsWith);
        return !isGrid && JDK.getResource(path) == null && findResource(path) != null;
    }

    private static String pathOf(String className) {
        return className.replace('.', '/') + ".class";
    }
}
