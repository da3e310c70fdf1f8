package org.gridspace.graph;

import com.esotericsoftware.kryo.io.Output;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.ConcurrentModificationException;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes one object graph. Uses no recursion, so the depth of the graph is unlimited. Confined to one thread.
 *
 * <p>Each object is written after the objects that it refers to, so that these are complete when the reader needs them,
 * for example to hash map keys. In a cycle, an object that consists only of fields is written without the references
 * whose targets do not exist yet, and is patched later ({@link StreamTag#REFERENCE}). An object that needs complete contents,
 * such as a map, is deferred until everything else has been written.
 */
final class GraphWriter {
    /** State of an object whose references are being written. */
    private static final int IN_PROGRESS = -1;
    /** State of an object that is deferred to the end of the stream. */
    private static final int DEFERRED = -2;
    /** State of an object that was started and then omitted. */
    private static final int DROPPED = -3;

    private static final int MAX_ATTEMPTS = 100;

    private final Output out;
    private final WriteHooks writeHooks;
    private final StandInSelector standInSelector;
    private final ObjectGraph.@Nullable Replacer replacer = ObjectGraph.replacer();
    private final ClassDescriptorWriter classes;

    /** Null if the reader may run all deserialization methods. */
    private final @Nullable HookSkipper skipper;

    private final StaticValueWriter staticValues;
    private final StoredHashCodes hashCodes;

    private final IdentityKeyTable keys = new IdentityKeyTable();
    private final Deque<PendingObject> path = new ArrayDeque<>();
    private final List<PendingObject> deferred = new ArrayList<>();
    private final BitSet incomplete = new BitSet();
    private final Map<Integer, List<int[]>> waiting = new HashMap<>();
    /** Deduplicates stack frames, which recur in exceptions as equal but distinct objects. */
    private final Map<StackTraceElement, StackTraceElement> frames = new HashMap<>();
    /** For each key, the number of the object in the stream, or one of the negative states above. */
    private int[] states = new int[64];

    /**
     * Whether the last object is written as raw fields because the result of its {@code writeReplace} method does not
     * fit.
     */
    private boolean isFieldsOnly;

    /** Whether the write hooks have replaced the last object. */
    private boolean isReplacedByHooks;

    private int rootKey;
    private int lastKey;
    private int written;

    GraphWriter(Output out, WriteHooks writeHooks, @Nullable HookSkipper skipper) {
        this.out = out;
        this.writeHooks = writeHooks;
        this.skipper = skipper;
        this.standInSelector = new StandInSelector(writeHooks, skipper);
        this.classes = new ClassDescriptorWriter(out, writeHooks);
        this.staticValues = new StaticValueWriter(writeHooks);
        this.hashCodes = new StoredHashCodes(writeHooks);
    }

    void write(@Nullable Object root) throws IOException {
        out.writeByte(StreamTag.VERSION);
        rootKey = enterOrDrop(root);
        while (!path.isEmpty()) {
            PendingObject part = path.getLast();
            if (part.next < part.references.length) {
                int place = part.next++;
                part.keys[place] = enterOrDrop(part.references[place]);
            } else {
                path.removeLast();
                leave(part);
                reportIfLarge(part.original, part.start, part.isPlain());
                finish(part);
            }
        }
        writeDeferred();
        out.writeVarInt(StreamTag.END, true);
        writeReference(rootKey);
        out.flush();
    }

    /** Writes the stand-ins that follow an object and may take its place in the reader. */
    private void finish(PendingObject part) throws IOException {
        int key = part.key;
        SerializationKind kind = part.layout.kind();
        boolean isOfFields = kind == SerializationKind.FIELDS || kind == SerializationKind.RECORD;
        boolean mayRehash = isOfFields
                && staticValues.isEnabled()
                && !incomplete.get(key)
                && (skipper == null || !skipper.isLibrary(part.layout.type()));
        if (isOfFields && hashCodes.needsRehashing(part.object, mayRehash)) {
            key = writeAfter(part.object, key, new Rehashed(part.object));
        }
        if (part.constant != null && part.constant.key == part.key && states[key] >= 0) {
            key = finishConstant(part.original, key, part.constant);
        }
        if (key != part.key) {
            keys.put(part.original, key);
            setLastKey(path.peekLast(), key);
        }
    }

    private int finishConstant(Object original, int key, StaticValueWriter.Constant constant) throws IOException {
        StaticValue standIn = staticValues.after(original, constant, deferred.size());
        int outer = writeAfter(original, key, standIn);
        if (standIn.isShared) {
            return key;
        }
        staticValues.markNamed(outer);
        return outer;
    }

    /** Writes a stand-in that holds only strings and an object that has been written, and returns its key. */
    private int writeAfter(@Nullable Object held, int heldKey, StandIn standIn) throws IOException {
        var part = new PendingObject(next(IN_PROGRESS), standIn, ClassLayout.of(standIn.getClass()), WriteHooks.PLAIN);
        for (int i = 0; i < part.keys.length; i++) {
            Object reference = part.references[i];
            boolean isText = reference != held && reference != null && classes.writeSimple(reference);
            part.keys[i] = isText ? next(written++) : heldKey;
        }
        writeWhole(part);
        return part.key;
    }

    /** Changes the reference that was visited last. */
    private void setLastKey(@Nullable PendingObject holder, int key) {
        if (holder == null) {
            rootKey = key;
        } else {
            holder.keys[holder.next - 1] = key;
        }
    }

    private void reportIfLarge(Object original, long start, boolean isPlain) {
        long bytes = out.total() - start;
        if (bytes >= WriteHooks.LARGE_BYTES && path.size() <= WriteHooks.MAX_LARGE_DEPTH) {
            writeHooks.onLarge(original, path.size(), bytes, isPlain);
        }
    }

    /** Returns the numbers of the objects that have been written. */
    ObjectNumbers numbers() {
        return new ObjectNumbers(keys, states);
    }

    private int enterOrDrop(@Nullable Object object) throws IOException {
        try {
            return enter(object);
        } catch (UnsendableObjectException e) {
            return drop(e);
        }
    }

    /**
     * Backtracks to the nearest object that can omit the rejected one, because it holds it in a transient or optional
     * field, or in a non-serializable superclass of a serializable class. Java serialization would not write such a
     * field either. A library's constant on the way is sent by name instead.
     *
     * @return the key of the replacement value, or 0 for null
     * @throws CannotTravel if no object on the path can omit it
     */
    private int drop(UnsendableObjectException refusal) throws IOException {
        String trail = ObjectPathFormatter.describe(path, refusal);
        Object rejected = refusal.refused();
        while (true) {
            PendingObject holder = path.peekLast();
            boolean mayOmit = holder != null && (holder.mayDrop(writeHooks) || holder.skippedHooks != null);
            StandIn instead = mayOmit && skipper != null ? null : staticValues.byName(rejected, holder);
            if (instead != null || mayOmit) {
                instead = instead == null && holder != null ? insteadOfDropped(holder) : instead;
                int key = instead == null ? 0 : enter(instead);
                setLastKey(holder, key);
                return key;
            } else if (holder == null) {
                throw new CannotTravel(
                        trail, UnsendableTypes.isAboutThreads(refusal.refused().getClass()));
            }
            states[path.removeLast().key] = DROPPED;
            rejected = holder.original;
        }
    }

    private @Nullable StandIn insteadOfDropped(PendingObject part) {
        Class<?> type = part.layout.type();
        if (part.skippedHooks != null) {
            return new HooksRequired(part.skippedHooks);
        } else if (skipper != null && part.layout.isInitializedByConstructor() && skipper.isLibrary(type)) {
            return new HooksRequired(type);
        }
        return part.layout.kind() == SerializationKind.FIELDS
                ? Anew.of(type, part.layout.references()[part.next - 1])
                : null;
    }

    /** Returns the key of an object. A new object is written immediately or pushed onto the path. */
    private int enter(@Nullable Object original) throws IOException {
        if (original == null) {
            return 0;
        }
        if (BoxedPrimitives.has(original)) {
            BoxedPrimitives.write(out, original);
            return next(written++);
        }
        int known = known(original);
        if (known == 0) {
            return enterNew(original);
        }
        staticValues.onRepeated(original, known, path.peekLast());
        writeHooks.onRepeated(original, this::isPathNeeded);
        return known;
    }

    private boolean isPathNeeded() {
        return path.stream().noneMatch(part -> part.mayDrop(writeHooks));
    }

    private int known(Object object) {
        int key = keys.of(object);
        return states[key] == DROPPED ? 0 : key;
    }

    private int enterNew(Object original) throws IOException {
        Object object = replaced(original);
        int key = 0;
        if (object != original) {
            key = object == null || BoxedPrimitives.has(object) ? enter(object) : known(object);
            if (key != 0 || object == null) {
                keys.put(original, key);
                return key;
            }
        }
        StaticValueWriter.Constant constant =
                isReplacedByHooks ? null : staticValues.find(original, object, path.peekLast(), deferred.size());
        StaticValue announcement = constant == null ? null : staticValues.before(original, constant);
        if (announcement != null) {
            writeAfter(null, 0, announcement);
        }
        long start = out.total();
        if (classes.writeSimple(object)) {
            key = next(written++);
            reportIfLarge(original, start, true);
            key = constant == null ? key : finishConstant(original, key, constant);
        } else {
            PendingObject part = push(object, constant);
            part.original = original;
            part.start = start;
            key = part.key;
        }
        keys.put(original, key);
        if (object != original) {
            keys.put(object, key);
        }
        return key;
    }

    private PendingObject push(Object object, StaticValueWriter.@Nullable Constant constant) throws IOException {
        Class<?> type = object.getClass();
        Class<?> owner = skipper == null ? null : skipper.forbiddenOwner(type);
        ClassLayout layout = owner != null
                ? ClassLayout.skippingHooks(type)
                : isFieldsOnly ? ClassLayout.fieldsOnly(type) : ClassLayout.of(type);
        SerializedField address = NativeAddresses.find(object, layout);
        if (address != null && owner != null) {
            isFieldsOnly = false;
            return push(new HooksRequired(owner), null);
        } else if (address != null) {
            throw new UnsendableObjectException(
                    object,
                    "its field `" + address.name() + "` holds the address of off-heap memory; "
                            + NativeAddresses.ADVICE);
        }
        PendingObject part = begin(next(IN_PROGRESS), object, layout);
        staticValues.onPush(part, constant, path.peekLast());
        if (skipper != null) {
            classes.numberOf(layout); // the reader allows the objects in its fields once it knows the class
            part.skippedHooks = owner == null ? skippedAbove(type) : owner;
        }
        path.addLast(part);
        return part;
    }

    /** Returns the class whose skipped methods may have restored a part of the current object: not one of another jar. */
    private @Nullable Class<?> skippedAbove(Class<?> type) {
        Class<?> above = path.isEmpty() ? null : path.getLast().skippedHooks;
        boolean isOfSameLibrary = above != null
                && (type.isArray()
                        || ClassLayout.isJdk(type)
                        || StandIn.class.isAssignableFrom(type)
                        || type.getProtectionDomain() == above.getProtectionDomain());
        return isOfSameLibrary ? above : null;
    }

    /**
     * Captures the state of an object, and retries if another thread modifies it concurrently. A collection inside a
     * synchronized wrapper is read under the wrapper's lock.
     */
    private PendingObject begin(int key, Object object, ClassLayout layout) throws IOException {
        Object lock = path.isEmpty() ? null : path.getLast().lock();
        for (int attempts = 1; ; attempts++) {
            try {
                if (lock == null) {
                    return new PendingObject(key, object, layout, writeHooks);
                }
                synchronized (lock) {
                    return new PendingObject(key, object, layout, writeHooks);
                }
            } catch (ConcurrentModificationException e) {
                if (attempts == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private int next(int state) {
        if (++lastKey == states.length) {
            states = Arrays.copyOf(states, 2 * lastKey);
        }
        states[lastKey] = state;
        return lastKey;
    }

    /**
     * Returns whether the result of {@code writeReplace} can be stored where the original object is. Some classes
     * replace themselves with a different kind of map, which a field of the original type cannot hold.
     */
    private boolean mayHold(Object replacement) {
        return path.isEmpty()
                || ClassLayout.of(replacement.getClass()).resolving() != null
                || path.getLast().mayHold(replacement);
    }

    /** Returns whether a singleton replaces itself with a library's object that the reader would refuse, as in Scala. */
    private boolean isSingletonWithForeignForm(Object object, Object replacement) {
        return skipper != null
                && !ClassLayout.isJdk(object.getClass())
                && skipper.forbiddenOwner(replacement.getClass()) != null
                && staticValues.find(object, object, path.peekLast(), 0) != null;
    }

    /** Stores the message that the JVM computes on demand for a {@code NullPointerException}, so that it is written. */
    private static void keepMessage(Throwable thrown) {
        UnsafeFieldAccessor message = UnsafeFieldAccessor.of(Throwable.class, "detailMessage");
        if (message != null) {
            message.set(thrown, thrown.getMessage());
        }
    }

    private @Nullable Object replaced(Object original) throws IOException {
        isFieldsOnly = false;
        isReplacedByHooks = false;
        if (original instanceof StackTraceElement frame) {
            StackTraceElement same = frames.putIfAbsent(frame, frame);
            return same == null ? frame : same;
        }
        if (original.getClass() == NullPointerException.class) {
            keepMessage((Throwable) original);
        }
        Object first = writeHooks.replace(original);
        isReplacedByHooks = first != original;
        Object object = first;
        while (object != null) {
            Object standIn = replacer == null ? object : replacer.replace(object);
            standIn = standIn == object ? standInSelector.of(object, path) : standIn;
            if (standIn != object) {
                return standIn;
            }
            Object unhooked = skipper == null ? null : withoutHooks(skipper, object, object != first);
            if (unhooked != null) {
                return unhooked;
            }
            MethodHandle replacing = ClassLayout.of(object.getClass()).replacing();
            Object next = replacing == null ? object : HierarchyLevel.replaced(replacing, object);
            if (next == object || next == null || next.getClass() == object.getClass()) {
                return next;
            }
            if (!mayHold(next) || isSingletonWithForeignForm(object, next)) {
                isFieldsOnly = true;
                return object;
            }
            object = next;
        }
        return null;
    }

    /**
     * Returns what to write for an object that depends on deserialization methods which the reader does not run, or null if the object is written as usual.
     *
     * @param isReplacement whether the object is the result of {@code writeReplace}, which only its hooks can resolve
     */
    private @Nullable Object withoutHooks(HookSkipper hooks, Object object, boolean isReplacement) {
        Class<?> owner = hooks.forbiddenOwner(object.getClass());
        if (owner != null) {
            return isReplacement ? new HooksRequired(owner) : hooks.replace(object, owner);
        }
        Class<?> above = path.isEmpty() ? null : path.getLast().skippedHooks;
        boolean needsHooks = above != null
                && !object.getClass().isArray()
                && hooks.isLibrary(object.getClass())
                && UnstableHashCodeDetector.areLocal(object);
        return above != null && needsHooks ? new HooksRequired(above) : null;
    }

    /** Writes or defers an object after all of its references have been visited. */
    private void leave(PendingObject part) throws IOException {
        boolean isComplete = true;
        for (int key : part.keys) {
            isComplete &= key == 0 || states[key] >= 0 && !incomplete.get(key);
        }
        if (!isComplete) {
            incomplete.set(part.key);
        }
        if (isComplete || part.layout.kind().canBePatched()) {
            writeWhole(part);
        } else {
            states[part.key] = DEFERRED;
            deferred.add(part);
        }
    }

    private void writeWhole(PendingObject part) throws IOException {
        int type = classes.numberOf(part.layout);
        out.writeVarInt(StreamTag.FIRST_CLASS + type, true);
        writeContent(part);
        states[part.key] = written++;
        patchReferencesTo(part.key);
    }

    private void writeContent(PendingObject part) {
        if (part.layout.kind() == SerializationKind.ARRAY) {
            out.writeVarInt(part.keys.length, true);
        }
        part.writeData(out);
        for (int i = 0; i < part.keys.length; i++) {
            int key = part.keys[i];
            if (key != 0 && states[key] < 0) {
                if (part.layout.kind().canBePatched()) {
                    await(key, classes.numberOf(part.layout), part.key, i);
                }
                key = 0;
            }
            writeReference(key);
        }
    }

    private void await(int key, int type, int holder, int place) {
        List<int[]> places = waiting.get(key);
        if (places == null) {
            places = new ArrayList<>();
            waiting.put(key, places);
        }
        places.add(new int[] {type, holder, place});
    }

    /** Writes a reference as a backward distance: 1 for the most recent object, 0 for null. */
    private void writeReference(int key) {
        out.writeVarInt(key == 0 ? 0 : written - states[key], true);
    }

    /** Patches the objects that were written without their reference to the given object, which now exists. */
    private void patchReferencesTo(int key) {
        List<int[]> places = waiting.remove(key);
        if (places != null) {
            for (int[] place : places) {
                out.writeVarInt(StreamTag.REFERENCE, true);
                out.writeVarInt(place[0], true);
                writeReference(place[1]);
                out.writeVarInt(place[2], true);
                writeReference(key);
            }
        }
    }

    /**
     * Writes the deferred objects in the order in which their visits ended, because later ones contain earlier ones.
     * Objects that contain each other are first written empty.
     */
    private void writeDeferred() throws IOException {
        List<PendingObject> unfilled = new ArrayList<>();
        Map<Integer, PendingObject> parts = new HashMap<>();
        for (PendingObject part : deferred) {
            parts.put(part.key, part);
        }
        for (PendingObject part : deferred) {
            boolean isPossible = true;
            for (int key : part.keys) {
                PendingObject held = states[key] == DEFERRED && key != 0 ? parts.get(key) : null;
                if (held != null && held.layout.kind().canBeEmpty()) {
                    writeEmpty(held);
                } else if (held != null) {
                    isPossible = false;
                }
            }
            if (states[part.key] >= 0) {
                unfilled.add(part);
            } else if (isPossible || !part.layout.kind().canBeEmpty()) {
                writeWhole(part);
            } else {
                writeEmpty(part);
                unfilled.add(part);
            }
        }
        for (PendingObject part : unfilled) {
            out.writeVarInt(StreamTag.CONTENT, true);
            writeReference(part.key);
            writeContent(part);
        }
    }

    private void writeEmpty(PendingObject part) throws IOException {
        int type = classes.numberOf(part.layout);
        out.writeVarInt(StreamTag.EMPTY, true);
        out.writeVarInt(type, true);
        states[part.key] = written++;
        patchReferencesTo(part.key);
    }
}
