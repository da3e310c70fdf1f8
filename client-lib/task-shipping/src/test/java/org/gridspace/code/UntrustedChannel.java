package org.gridspace.code;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.SkippedHooks;
import org.gridspace.graph.WriteHooks;
import org.gridspace.travel.allow.ClassPatterns;
import org.gridspace.travel.allow.DeserializationHookPolicy;
import org.gridspace.travel.allow.ResultAllowList;

/**
 * Writes objects as an untrusted worker does, and reads them as its master does. The classes of this package are the
 * program, and those of {@code com.example.library} are a library.
 */
final class UntrustedChannel implements WriteHooks {
    private final Set<String> named;
    private final DeserializationHookPolicy hooks;
    private final ExistingClasses loader = new ExistingClasses();
    private final ResultAllowList allowed;

    /** @param named the classes that the task's code names */
    UntrustedChannel(Class<?>... named) {
        this(Stream.of(named).map(Class::getName).collect(Collectors.toSet()), ClassPatterns.NONE);
    }

    private UntrustedChannel(Set<String> named, ClassPatterns accepted) {
        this.named = named;
        hooks = new DeserializationHookPolicy(
                type -> type.getPackage() == getClass().getPackage(), accepted);
        allowed = new ResultAllowList(hooks, named, loader);
    }

    UntrustedChannel accepting(String... patterns) {
        return new UntrustedChannel(named, ClassPatterns.of(List.of(patterns)));
    }

    /** Restricts the reader to the JDK and the classes that it has seen, which saves searching the class path. */
    void stopLoadingClasses() {
        loader.isClosed = true;
    }

    @Override
    public Predicate<Class<?>> allowedHooks() {
        return hooks;
    }

    byte[] write(Object value) throws IOException {
        return ObjectGraph.write(value, this);
    }

    ResultAllowList allowed() {
        return allowed;
    }

    /** Writes a value as the process does that has read from this channel. */
    byte[] relay(Object value) throws IOException {
        return ObjectGraph.write(value, new WriteHooks() {
            @Override
            public Predicate<Class<?>> allowedHooks() {
                return hooks;
            }

            @Override
            public SkippedHooks skippedHooks() {
                return allowed.skippedHooks();
            }
        });
    }

    Object read(byte[] bytes) throws IOException, ClassNotFoundException {
        return ObjectGraph.readUntrusted(new ByteArrayInputStream(bytes), bytes.length, allowed);
    }

    @SuppressWarnings("unchecked")
    <T> T send(T value) throws IOException, ClassNotFoundException {
        return (T) read(write(value));
    }

    /** Keeps unknown names from the application's loader, which would keep a lock for each of them for ever. */
    private static final class ExistingClasses extends ClassLoader {
        volatile boolean isClosed;

        ExistingClasses() {
            super(null);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (isClosed || UntrustedChannel.class.getResource("/" + name.replace('.', '/') + ".class") == null) {
                throw new ClassNotFoundException(name);
            }
            return Class.forName(name, false, UntrustedChannel.class.getClassLoader());
        }
    }
}
