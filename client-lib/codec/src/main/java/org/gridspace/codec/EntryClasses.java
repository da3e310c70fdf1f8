package org.gridspace.codec;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import net.jini.core.entry.UnusableEntryException;
import org.gridspace.entry.CommonFields;
import org.gridspace.entry.EntryType;
import org.jspecify.annotations.Nullable;

/**
 * The entry classes that a codec knows, and the search for those that it meets in packed entries. Keeps no class and no
 * loader from being unloaded. Thread-safe.
 */
final class EntryClasses {
    private final AllowList allowed;
    private final Map<String, WeakReference<Class<?>>> byName = new ConcurrentHashMap<>();
    private final Map<ClassLoader, Map<EntryType, Found>> found = Collections.synchronizedMap(new WeakHashMap<>());
    private final ClassValue<EntryPlan> known = new ClassValue<>() {
        @Override
        protected EntryPlan computeValue(Class<?> type) {
            EntryPlan plan = EntryPlan.of(type);
            plan.trustedBy(allowed);
            byName.put(type.getName(), new WeakReference<>(type));
            return plan;
        }
    };

    /** A class that was found for a type, and how that type's fields become the class's; null if they are the same. */
    private record Found(
            WeakReference<EntryPlan> plan, @Nullable CommonFields common) {}

    /**
     * How to make an entry again.
     *
     * @param plan its class here
     * @param common how the fields that it was written with become those of the class; null if they are the same
     */
    record Reading(EntryPlan plan, @Nullable CommonFields common) {
        /** An entry's fields as the class has them. */
        byte[] fields(byte[] written) {
            return common == null ? written : common.translate(written);
        }
    }

    EntryClasses(AllowList allowed) {
        this.allowed = allowed;
    }

    /**
     * The plan of a class that this program uses, whose code source is trusted from then on.
     *
     * @throws IllegalArgumentException if it breaks the rules for entries
     */
    EntryPlan planOf(Class<?> entryClass) {
        return known.get(entryClass);
    }

    /**
     * The class of a packed entry: the thread's context loader is asked first, then the classes of this program. One with exactly the entry's fields is preferred to
     * another version of it.
     */
    Reading find(EntryType type) throws UnusableEntryException {
        ClassLoader loader = Platform.contextLoader();
        Map<EntryType, Found> cache = found.computeIfAbsent(loader, l -> new ConcurrentHashMap<>());
        Found cached = cache.get(type);
        EntryPlan plan = cached == null ? null : cached.plan.get();
        if (cached != null && plan != null) {
            return new Reading(plan, cached.common);
        }
        plan = search(type, loader);
        CommonFields common = plan.type().equals(type) ? null : CommonFields.of(type, plan.type());
        if (common != null) {
            tellWhatIsLost(type, plan.type());
        }
        cache.put(type, new Found(new WeakReference<>(plan), common));
        return new Reading(plan, common);
    }

    private static void tellWhatIsLost(EntryType written, EntryType here) {
        CommonFields kept = CommonFields.of(here, written);
        var lost = new ArrayList<String>();
        List<EntryType.Field> fields = written.fields();
        for (int i = 0; i < fields.size(); i++) {
            if (kept.placeOf(i) < 0) {
                lost.add(fields.get(i).name());
            }
        }
        if (!lost.isEmpty()) {
            System.getLogger(EntryClasses.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "there are entries of class {0} with fields that it lacks here, which are left out: {1}; a program that writes such an entry back writes it without them",
                            written.className(),
                            lost);
        }
    }

    private EntryPlan search(EntryType type, ClassLoader loader) throws UnusableEntryException {
        try {
            Class<?> visible = Platform.load(type.className(), loader);
            WeakReference<Class<?>> reference = byName.get(type.className());
            Class<?> used = reference == null ? null : reference.get();
            if (visible == null && used == null) {
                throw new UnusableEntryException(new ClassNotFoundException(type.className()));
            }
            if (visible != null && visible.isRecord() && !allowed.permits(visible, Use.HELD)) {
                throw new UnusableEntryException(AllowList.refusal(visible)); // others need only be an Entry
            }
            if (visible != null && EntryPlan.of(visible).type().equals(type)) {
                return EntryPlan.of(visible);
            }
            if (used != null && planOf(used).type().equals(type)) {
                return planOf(used);
            }
            if (visible != null && EntryPlan.of(visible).type().isVersionOf(type)) {
                return EntryPlan.of(visible);
            }
            if (used != null && planOf(used).type().isVersionOf(type)) {
                return planOf(used);
            }
            throw new UnusableEntryException(new UnreadableValue(
                    "entry class " + type.className() + " has other superclasses here than where it was written"));
        } catch (IllegalArgumentException | LinkageError e) {
            throw new UnusableEntryException(e);
        }
    }
}
