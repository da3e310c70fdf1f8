package org.gridspace.river.codebase;

import java.lang.reflect.Proxy;
import java.net.MalformedURLException;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jini.loader.pref.PreferredClassProvider;
import org.jspecify.annotations.Nullable;

/**
 * River's class provider with one addition: what an open {@link Codebase} serves is annotated with its URL, without the
 * property {@code java.rmi.server.codebase}, which is read once and for the whole process. A dynamic proxy is annotated as the first of
 * its interfaces that is served. Found by the service loader.
 *
 * <p>URLs of a protocol that only some processes know are left out, written and read: class loaders of executable jars, OSGi and application servers have such, and nobody else could read
 * what is annotated with them.
 *
 * <p>On Java 24 and later nothing is downloaded: there is no security manager that could bind what comes, and River's class loader
 * can't even be made. What a codebase annotation names must then be on the class path.
 */
public class AnnotatingClassProvider extends PreferredClassProvider {
    /** JEP 486. */
    private static final boolean DOWNLOADS = Runtime.version().feature() < 24;

    private static final Pattern COMMON = Pattern.compile("(?i)(https?|httpmd|ftp|file|jar:(https?|file)):");

    @Override
    public Class<?> loadClass(@Nullable String codebase, String name, @Nullable ClassLoader defaultLoader)
            throws MalformedURLException, ClassNotFoundException {
        return super.loadClass(DOWNLOADS ? readable(codebase) : null, name, defaultLoader);
    }

    @Override
    public Class<?> loadProxyClass(
            @Nullable String codebase, String[] interfaceNames, @Nullable ClassLoader defaultLoader)
            throws MalformedURLException, ClassNotFoundException {
        return super.loadProxyClass(DOWNLOADS ? readable(codebase) : null, interfaceNames, defaultLoader);
    }

    @Override
    public ClassLoader getClassLoader(@Nullable String codebase) throws MalformedURLException {
        return super.getClassLoader(DOWNLOADS ? readable(codebase) : null);
    }

    @Override
    public @Nullable String getClassAnnotation(Class type) {
        Stream<Class<?>> served = Proxy.isProxyClass(type) ? Arrays.stream(type.getInterfaces()) : Stream.of(type);
        return served.flatMap(each -> Codebase.of(each.getName()).stream())
                .findFirst()
                .orElseGet(() -> readable(super.getClassAnnotation(type)));
    }

    /** What of a codebase any process can read; null if that is nothing. */
    private static @Nullable String readable(@Nullable String codebase) {
        if (codebase == null) {
            return null;
        }
        String known = Arrays.stream(codebase.split(" "))
                .filter(url -> COMMON.matcher(url).lookingAt())
                .collect(Collectors.joining(" "));
        return known.isEmpty() ? null : known;
    }
}
