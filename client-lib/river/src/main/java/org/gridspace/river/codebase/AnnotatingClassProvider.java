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
 * Extends River's class provider to annotate the classes of each open {@link Codebase} with its URL. This avoids the
 * property {@code java.rmi.server.codebase}, which is read only once and applies to the whole process. A dynamic proxy
 * gets the annotation of the first of its interfaces that a codebase serves. The service loader finds this provider.
 *
 * <p>URLs with non-standard protocols are removed from annotations, when writing. The class
 * loaders of executable jars, OSGi and application servers use such URLs, and other processes could not read objects
 * that are annotated with them.
 *
 * <p>No classes are downloaded: there is no security manager to restrict downloaded code, and
 * River's class loader cannot be created. Annotated classes must be on the class path.
 */
public class AnnotatingClassProvider extends PreferredClassProvider {

    private static final Pattern COMMON = Pattern.compile("(?i)(https?|httpmd|ftp|file|jar:(https?|file)):");

    @Override
    public Class<?> loadClass(@Nullable String codebase, String name, @Nullable ClassLoader defaultLoader)
            throws MalformedURLException, ClassNotFoundException {
        return super.loadClass(null, name, defaultLoader);
    }

    @Override
    public Class<?> loadProxyClass(
            @Nullable String codebase, String[] interfaceNames, @Nullable ClassLoader defaultLoader)
            throws MalformedURLException, ClassNotFoundException {
        return super.loadProxyClass(null, interfaceNames, defaultLoader);
    }

    @Override
    public ClassLoader getClassLoader(@Nullable String codebase) throws MalformedURLException {
        return super.getClassLoader(null);
    }

    @Override
    public @Nullable String getClassAnnotation(Class type) {
        Stream<Class<?>> served = Proxy.isProxyClass(type) ? Arrays.stream(type.getInterfaces()) : Stream.of(type);
        return served.flatMap(each -> Codebase.of(each.getName()).stream())
                .findFirst()
                .orElseGet(() -> readable(super.getClassAnnotation(type)));
    }

    /** Returns the URLs of a codebase that use standard protocols, or null if there are none. */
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
