package org.gridspace.codec;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import net.jini.core.entry.UnusableEntryException;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.FieldMapping;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the entry classes that a codec has used and finds the local class for a packed entry. Does not prevent classes
 * or loaders from being unloaded. Thread-safe.
 */
final class EntryClassRegistry {
    private final AllowList allowed;

    private final Map<String, WeakReference<Class<?>>> byName = new ConcurrentHashMap<>();
    private final Map<ClassLoader, Map<EntryType, CachedLookup>> found =
            Collections.synchronizedMap(new WeakHashMap<>());
    private final ClassValue<EntryClassMetadata> known = new ClassValue<>() {
        @Override
        protected EntryClassMetadata computeValue(Class<?> type) {
            EntryClassMetadata plan = EntryClassMetadata.of(type);
            plan.trustedBy(allowed);
            byName.put(type.getName(), new WeakReference<>(type));
            return plan;
        }
    };

    /**
     * The local class found for an entry type, and the mapping from the type's fields to the class's fields (null if
     * they are identical).
     */
    private record CachedLookup(
            WeakReference<EntryClassMetadata> plan,
            @Nullable FieldMapping common) {}

    /**
     * The information needed to decode an entry.
     *
     * @param plan the local class of the entry
     * @param written the version of the class that wrote the entry
     * @param common the mapping from the written fields to the fields of the local class, or null if they are identical
     */
    record DecodingPlan(
            EntryClassMetadata plan,
            EntryType written,
            @Nullable FieldMapping common) {
        /**
         * Reads the value of a local field from fields that have the layout of the local class.
         *
         * @param start the offset of the value, or -1 if it is null
         */
        @Nullable
        Object read(ValueReader in, int field, int start, int end) throws UnreadableValue {
            if (start < 0 && common != null && (common.sourceIndex(field) < 0 || written.isOpen())) {
                return plan.initialValue(field); // the entry lacks the field, or its JSON lacks the key
            }
            try {
                return start < 0 ? plan.target(field).convert(null) : in.readField(start, end, plan.target(field));
            } catch (UnreadableValue e) {
                throw withChangedType(field, e);
            }
        }

        /**
         * Returns the entry's values in the field layout of the local class.
         *
         * @throws IllegalArgumentException if a value of an open class is malformed
         */
        byte[] fieldsOf(PackedEntry packed, DroppedValues dropped) {
            if (common == null) {
                return packed.fields();
            }
            List<EntryType.Field> fields = written.fields();
            byte[] @Nullable [] unused = PackedFields.unpack(packed.fields(), fields.size());
            var sources = new ArrayList<String>();
            boolean lacksField = false;
            for (int i = 0; i < plan.fieldCount(); i++) {
                int source = common.sourceIndex(i);
                lacksField |= source < 0;
                sources.add(source < 0 ? plan.fieldName(i) : fields.get(source).name());
                if (source >= 0) {
                    unused[source] = null;
                }
            }
            var lost = new TreeSet<String>();
            for (int i = 0; i < unused.length; i++) {
                if (unused[i] != null && !fields.get(i).equals(OpenClass.OTHER)) {
                    lost.add(fields.get(i).name());
                }
            }
            byte[] translated = common.translate(packed.fields());
            if (written.isOpen()) {
                translated = OpenClass.withExactValues(packed, plan.type(), sources, translated, lost);
            }
            dropped.add(plan.entryClass(), lost, lacksField);
            return translated;
        }

        private UnreadableValue withChangedType(int field, UnreadableValue problem) {
            if (common == null || common.sourceIndex(field) < 0) {
                return problem;
            }
            String before = written.fields().get(common.sourceIndex(field)).typeName();
            return before.equals(plan.fieldType(field).getName())
                    ? problem
                    : new UnreadableValue(
                            "the type of '" + plan.fieldName(field) + "' has changed from "
                                    + EntryType.sourceName(before) + " to "
                                    + plan.fieldType(field).getTypeName() + ": " + problem.getMessage(),
                            problem.reported());
        }
    }

    EntryClassRegistry(AllowList allowed) {
        this.allowed = allowed;
    }

    /**
     * Returns the metadata of a class that this program uses, and trusts the code source of that class from now on.
     *
     * @throws IllegalArgumentException if the class violates the rules for entry classes
     */
    EntryClassMetadata planOf(Class<?> entryClass) {
        return known.get(entryClass);
    }

    /**
     * Finds the local class of a packed entry. Tries the thread's context class loader first, then the classes that
     * this codec has used. A class with exactly the entry's fields is preferred over another version of the class.
     */
    DecodingPlan find(EntryType type) throws UnusableEntryException {
        ClassLoader loader = Reflection.contextLoader();
        Map<EntryType, CachedLookup> cache = found.computeIfAbsent(loader, l -> new ConcurrentHashMap<>());
        CachedLookup cached = cache.get(type);
        EntryClassMetadata plan = cached == null ? null : cached.plan.get();
        if (cached != null && plan != null) {
            return new DecodingPlan(plan, type, cached.common);
        }
        plan = search(type, loader);
        FieldMapping common = plan.type().equals(type) ? null : mapping(type, plan);
        cache.put(type, new CachedLookup(new WeakReference<>(plan), common));
        return new DecodingPlan(plan, type, common);
    }

    private static FieldMapping mapping(EntryType written, EntryClassMetadata plan) {
        FieldMapping mapping = FieldMapping.byName(written, plan.type());
        List<String> stored =
                written.fields().stream().map(EntryType.Field::name).toList();
        for (int i = 0; i < plan.fieldCount(); i++) {
            if (mapping.sourceIndex(i) < 0) {
                mapping = mapping.withSource(
                        i, DeclaredChanges.of(plan.entryClass()).formerIndex(plan.fieldName(i), stored));
            }
        }
        return mapping;
    }

    private EntryClassMetadata search(EntryType type, ClassLoader loader) throws UnusableEntryException {
        try {
            Class<?> visible = Reflection.load(type.className(), loader);
            WeakReference<Class<?>> reference = byName.get(type.className());
            Class<?> used = reference == null ? null : reference.get();
            if (visible == null && used == null) {
                throw new UnusableEntryException(new ClassNotFoundException(type.className()));
            }
            if (visible != null && visible.isRecord() && !allowed.permits(visible, ObjectUsage.HELD)) {
                throw new UnusableEntryException(
                        allowed.refusal(visible)); // other classes only need to implement Entry
            }
            if (visible != null && EntryClassMetadata.of(visible).type().equals(type)) {
                return EntryClassMetadata.of(visible);
            }
            if (used != null && planOf(used).type().equals(type)) {
                return planOf(used);
            }
            if (visible != null && EntryClassMetadata.of(visible).type().isVersionOf(type)) {
                return EntryClassMetadata.of(visible);
            }
            if (used != null && planOf(used).type().isVersionOf(type)) {
                return planOf(used);
            }
            throw new UnusableEntryException(
                    new UnreadableValue(
                            "entry class " + type.className()
                                    + " has different superclasses than the version that wrote the entry; give it the same superclasses in all programs"));
        } catch (IllegalArgumentException | LinkageError e) {
            throw new UnusableEntryException(e);
        }
    }
}
