package org.gridspace.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import net.jini.core.entry.UnusableEntryException;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.codec.ClassVersionMismatch;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.EntryUnusable;
import org.jspecify.annotations.Nullable;

/**
 * A set of queries that matches an entry if any one of them does. Immutable.
 *
 * @param types the class of each query
 * @param templates the queries in packed form
 * @param decoder replaces the codec, or null
 * @param <T> a common supertype of the queries' classes
 */
record QuerySet<T>(
        List<Class<? extends T>> types,
        List<PackedTemplate> templates,
        @Nullable Function<PackedEntry, T> decoder) {
    /** Returns a set with a single query. */
    static <T> QuerySet<T> of(Query<T> query) {
        return new QuerySet<>(List.of(query.type()), List.of(query.template()), query.decoder());
    }

    /**
     * Returns a set with the given queries.
     *
     * @throws IllegalArgumentException if there are none, or more than a request allows
     */
    static <T> QuerySet<T> of(Collection<? extends Query<? extends T>> queries) {
        var types = new ArrayList<Class<? extends T>>(queries.size());
        var templates = new ArrayList<PackedTemplate>(queries.size());
        for (Query<? extends T> query : queries) {
            types.add(query.type());
            templates.add(query.template());
        }
        return new QuerySet<>(List.copyOf(types), PackedTemplate.checked(templates), null);
    }

    /**
     * Unpacks an entry that was found.
     *
     * @throws EntryUnusable if the entry cannot be unpacked in this process
     */
    T unpack(PackedEntry entry) {
        return unpack(entry, false);
    }

    /** Like {@link #unpack(PackedEntry)}, for an entry that was taken or claimed, and so must lose no value. */
    T unpackWhole(PackedEntry entry) {
        return unpack(entry, true);
    }

    /** Returns whether unpacking has failed only because another version of the class has written the entry. */
    static boolean isOfOtherVersion(Throwable problem) {
        return problem instanceof EntryUnusable && problem.getCause() instanceof ClassVersionMismatch;
    }

    /** @param takes whether the entry was taken or claimed */
    T unpack(PackedEntry entry, boolean takes) {
        if (decoder != null) {
            return decoder.apply(entry);
        }
        Object found;
        try {
            found = takes
                    ? SpaceClients.codec().unpackWhole(entry)
                    : SpaceClients.codec().unpackObject(entry);
        } catch (UnusableEntryException e) {
            if (Objects.requireNonNull(e.nestedExceptions)[0] instanceof ClassVersionMismatch mismatch) {
                throw new EntryUnusable(String.valueOf(mismatch.getMessage()), mismatch);
            }
            throw TypedExceptionTranslator.translate(UnreadEntry.of(e, entry));
        }
        for (Class<? extends T> type : types) {
            if (type.isInstance(found)) {
                return type.cast(found);
            }
        }
        Thread thread = Thread.currentThread();
        ClassLoader context = thread.getContextClassLoader();
        if (context == types.get(0).getClassLoader()) {
            throw new EntryUnusable(
                    "found an entry of class " + found.getClass().getName() + ", which is not a class that was queried",
                    null);
        }
        // The session's threads can outlive a framework's reload of the program, and then find the earlier class.
        thread.setContextClassLoader(types.get(0).getClassLoader());
        try {
            return unpack(entry, takes);
        } finally {
            thread.setContextClassLoader(context);
        }
    }
}
