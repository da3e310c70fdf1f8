package org.gridspace.code;

import java.io.File;
import java.io.IOException;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.net.URL;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.gridspace.code.digest.Digest;
import org.gridspace.code.digest.NamedFiles;
import org.gridspace.code.digest.NotCacheableException;
import org.gridspace.code.digest.ProgramCode;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.StaticFieldIndex;
import org.gridspace.graph.WriteHooks;
import org.gridspace.task.GridFile;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.travel.value.ProcessValue;
import org.jspecify.annotations.Nullable;

/** Writes one object graph into a digest, as a task would contain it but in a canonical form. Single-use and confined to one thread. */
final class DigestHooks implements WriteHooks {
    private static final int MIN_LARGE_REFERENCES = 256;
    private static final int MIN_LARGE_PRIMITIVES = 1_024;

    /** Each large value may refer to all of the graph again. */
    private static final int MAX_LARGE_VALUES = 64;

    private final TaskWriteHooks task;
    private final NamedFiles namedFiles;
    private final @Nullable BiFunction<Object, TaskWriteHooks, ValueDigest> large;
    private final Map<String, String> strings = new HashMap<>();
    private final List<ProgramCode.Root> lambdas = new ArrayList<>(0);
    private final List<Path> paths = new ArrayList<>(0);
    private final Map<String, Digest> files = new HashMap<>();
    private final List<ValueDigest> parts = new ArrayList<>(0);
    private boolean holdsAddress;
    private boolean holdsEnclosing;

    /**
     * @param task decides which fields are written
     * @param large digests a large value by itself, so that it need not be written for each task; null within such a value
     */
    DigestHooks(
            TaskWriteHooks task,
            NamedFiles namedFiles,
            @Nullable BiFunction<Object, TaskWriteHooks, ValueDigest> large) {
        this.task = task;
        this.namedFiles = namedFiles;
        this.large = large;
    }

    /** @throws NotCacheableException if the graph cannot be written, or holds a shared object */
    ValueDigest digest(@Nullable Object root) {
        var digest = new Digest.Builder();
        try {
            ObjectGraph.write(root, digest, this);
        } catch (IOException | InvalidPathException e) {
            throw new NotCacheableException("holds a value that cannot be compared: " + e.getMessage());
        }
        addNamedFiles();
        TaskClasses classes = task.classes();
        for (ValueDigest part : parts) {
            classes = classes.and(part.classes());
            task.generators().addAll(part.generators());
            task.stateHolders().addAll(part.stateHolders());
            task.libraryClasses().addAll(part.libraryClasses());
        }
        return new ValueDigest(
                digest.build(),
                classes,
                lambdas,
                paths,
                files,
                task.generators(),
                task.stateHolders(),
                task.libraryClasses(),
                holdsAddress);
    }

    /** Leaves out the names of the graph's own paths and {@code GridFile}s, which count already. */
    private void addNamedFiles() {
        Set<Path> named = new TreeSet<>();
        for (String text : strings.keySet()) {
            if (!files.containsKey(text)) {
                named.addAll(namedFiles.of(text));
            }
        }
        if (!named.isEmpty()) {
            Set<Path> held = paths.stream().map(Path::toAbsolutePath).collect(Collectors.toSet());
            named.stream().filter(file -> !held.contains(file.toAbsolutePath())).forEach(paths::add);
        }
    }

    /** Returns whether the digest depends on the fields that the task's code uses. */
    boolean holdsEnclosing() {
        return holdsEnclosing;
    }

    @Override
    public @Nullable Object replace(Object object) throws IOException {
        if (large != null && parts.size() < MAX_LARGE_VALUES && isLarge(object)) {
            return include(large.apply(object, task.forStoredValue()));
        } else if (object instanceof String text) {
            return strings.computeIfAbsent(text, same -> same);
        } else if (object instanceof HeapObject) {
            throw new NotCacheableException(TaskDigester.USES_SPACE);
        } else if (object instanceof GridFile file) {
            Digest content = Digest.of(file.content().digest());
            files.putIfAbsent(file.name(), content);
            return new Object[] {GridFile.class, file.name(), file.content().kind(), content.toString()};
        } else if (object instanceof PublishedValue || object instanceof ProcessValue) {
            return include(digestOf(object instanceof ProcessValue copy ? copy.original() : object));
        } else if (object instanceof ExecutorService
                && object.getClass().getName().startsWith("org.gridspace.grid.")) {
            return ExecutorService.class; // without the ID of its job
        } else if (object instanceof Path path) {
            paths.add(path);
        } else if (object instanceof File file) {
            paths.add(file.toPath());
        }
        holdsAddress |= object instanceof URL;
        holdsEnclosing |= task.isEnclosing(object.getClass());
        Object sent = task.replace(object);
        return sent == null ? null : CanonicalForms.of(sent);
    }

    /** Depends on nothing but the value, so that every run divides a graph in the same way. */
    private static boolean isLarge(Object object) {
        Class<?> type = object.getClass();
        if (type.isArray()) {
            return Array.getLength(object)
                    >= (object instanceof Object[] ? MIN_LARGE_REFERENCES : MIN_LARGE_PRIMITIVES);
        } else if (object instanceof String text) {
            return text.length() >= MIN_LARGE_PRIMITIVES * Long.BYTES;
        }
        return type.getClassLoader() == null
                && (object instanceof Collection<?> items && items.size() >= MIN_LARGE_REFERENCES
                        || object instanceof Map<?, ?> map && map.size() >= MIN_LARGE_REFERENCES);
    }

    private static ValueDigest digestOf(@Nullable Object supplier) {
        ValueDigest stored = supplier instanceof PublishedValue<?> published ? published.digest() : null;
        if (stored == null) {
            throw new NotCacheableException("holds a broadcast or per-process value that cannot be compared");
        }
        return stored;
    }

    private Object include(ValueDigest part) {
        parts.add(part);
        lambdas.addAll(part.lambdas());
        paths.addAll(part.paths());
        part.files().forEach(files::putIfAbsent);
        holdsAddress |= part.holdsAddress();
        return new Object[] {Digest.class.getName(), part.digest().toString()};
    }

    @Override
    public String nameOf(SerializedLambda lambda) {
        var method = new ProgramCode.Root(
                lambda.getImplClass(), lambda.getImplMethodName(), lambda.getImplMethodSignature());
        if (!lambdas.contains(method)) {
            lambdas.add(method);
        }
        return "lambda$" + lambdas.indexOf(method);
    }

    @Override
    public void needs(Class<?> type) {
        task.needs(type);
    }

    @Override
    public void needs(SerializedLambda lambda) {
        task.needs(lambda);
    }

    @Override
    public boolean includesField(Object holder, Class<?> owner, String field) {
        return task.includesField(holder, owner, field);
    }

    @Override
    public boolean isNeeded(Object holder, Class<?> owner, String field) {
        return task.isNeeded(holder, owner, field);
    }

    @Override
    public @Nullable Field constantOf(Object marker) {
        return task.constantOf(marker);
    }

    @Override
    public boolean isProgramLoader(ClassLoader loader) {
        return task.isProgramLoader(loader);
    }

    @Override
    public boolean hasConstants(Class<?> library) {
        return task.hasConstants(library);
    }

    @Override
    public boolean separatesCyclicConstants() {
        return task.separatesCyclicConstants();
    }

    @Override
    public StaticFieldIndex staticFields() {
        return task.staticFields();
    }

    @Override
    public boolean sendsValueOf(Field field) {
        return task.sendsValueOf(field);
    }

    @Override
    public boolean isLibrary(Class<?> type) {
        return task.isLibrary(type);
    }
}
