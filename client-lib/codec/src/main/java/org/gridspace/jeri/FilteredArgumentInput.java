package org.gridspace.jeri;

import java.io.IOException;
import java.io.InputStream;
import java.io.InvalidClassException;
import java.io.ObjectInputFilter;
import java.rmi.Remote;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.codec.ClassFilterInfo;
import org.gridspace.keys.Identity;
import org.jspecify.annotations.Nullable;

/**
 * Reads the arguments of a remote call through a filter and never downloads classes. A stub that is passed as an
 * argument often implements the caller's own subinterfaces of the parameter type. Interfaces that are unknown or
 * rejected are replaced with the method's remote parameter types. Confined to the reading thread.
 */
final class FilteredArgumentInput extends IdentityInputStream {
    private final ClassLoader loader;
    private ObjectInputFilter filter = info -> ObjectInputFilter.Status.REJECTED;
    private List<String> wanted = List.of();
    private @Nullable Class<?> rejected;

    FilteredArgumentInput(InputStream in, ClassLoader loader, Collection<?> context, Identity identity)
            throws IOException {
        super(in, loader, context, identity);
        this.loader = loader;
    }

    /**
     * Installs the filter. Must be called exactly once, before any object is read.
     *
     * @param parameters the parameter types of the called method
     */
    void guard(ObjectInputFilter rules, Class<?>... parameters) {
        filter = rules;
        wanted = Arrays.stream(parameters)
                .filter(type -> type.isInterface() && Remote.class.isAssignableFrom(type))
                .map(Class::getName)
                .toList();
        setObjectInputFilter(this::check);
    }

    private ObjectInputFilter.Status check(ObjectInputFilter.FilterInfo info) {
        ObjectInputFilter.Status status = filter.checkInput(info);
        if (status == ObjectInputFilter.Status.REJECTED) {
            rejected = info.serialClass();
        }
        return status;
    }

    /** Returns the exception with the name of the rejected class added, or unchanged if no class was rejected. */
    InvalidClassException named(InvalidClassException refusal) {
        if (rejected == null) {
            return refusal;
        }
        var named = new InvalidClassException(rejected.getName(), refusal.getMessage());
        named.initCause(refusal);
        return named;
    }

    @Override
    protected Class<?> resolveProxyClass(String... interfaces) throws IOException, ClassNotFoundException {
        List<String> known = Arrays.stream(interfaces).filter(this::isAllowed).toList();
        Stream<String> more = known.size() < interfaces.length ? wanted.stream() : Stream.empty();
        return super.resolveProxyClass(
                Stream.concat(known.stream(), more).distinct().toArray(String[]::new));
    }

    private boolean isAllowed(String type) {
        try {
            var asked = new ClassFilterInfo(Class.forName(type, false, loader));
            return filter.checkInput(asked) != ObjectInputFilter.Status.REJECTED;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
