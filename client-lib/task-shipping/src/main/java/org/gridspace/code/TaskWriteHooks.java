package org.gridspace.code;

import java.io.IOException;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.text.DateFormat;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.gridspace.code.ClassReferences.Member;
import org.gridspace.graph.ClassCache;
import org.gridspace.graph.DeclaredFields;
import org.gridspace.graph.ObjectNumbers;
import org.gridspace.graph.StaticFieldIndex;
import org.gridspace.graph.TaskRandomSeeder;
import org.gridspace.graph.UnsafeFieldAccessor;
import org.gridspace.graph.WriteHooks;
import org.gridspace.task.SharedObject;
import org.gridspace.task.file.FileContent;
import org.gridspace.task.heap.HeapObject;
import org.gridspace.task.heap.ProcessLocalTypes;
import org.gridspace.travel.value.AttachedState;
import org.gridspace.travel.value.GeneratorStreams;
import org.gridspace.travel.value.ProcessValue;
import org.gridspace.travel.value.StoredPart;
import org.jspecify.annotations.Nullable;

/**
 * Records the classes and lambda methods in a task while its object graph is serialized. For the object that encloses
 * the task's code, only the fields that the code uses are written. Confined to one thread.
 */
final class TaskWriteHooks implements WriteHooks {
    /** The size up to which a file is sent inside the task, which saves several round trips. */
    private static final int MAX_SMALL_FILE_BYTES = 256 << 10;

    private static final ClassValue<Boolean> CACHES_HASH_CODE = new ClassCache<>(type -> type.getClassLoader() != null
            && Stream.of(DeclaredFields.of(type))
                    .anyMatch(field -> field.getType() == int.class
                            && field.getName().startsWith("hash")
                            && Modifier.isFinal(field.getModifiers())
                            && !Modifier.isStatic(field.getModifiers())));

    private final TaskAnalysis.UsedFields usedFields;
    private final ClassShippingRules rules;
    private final BlobStore blobs;
    private final Set<Class<?>> needed = new LinkedHashSet<>();
    private final Set<String> libraryClasses = new HashSet<>();
    private final Set<String> capturing = new HashSet<>();
    private final Set<Class<?>> instantiated = new HashSet<>();
    private final Set<Class<?>> enclosingClasses = new HashSet<>();
    private final Set<Class<?>> reachedAsThis = new HashSet<>();
    private final Set<Member> lambdas = new HashSet<>();
    private final List<Object> stateHolders = new ArrayList<>(0);
    private final List<Object> generators = new ArrayList<>(0);
    private final List<PublishedValue<?>> publishedValues = new ArrayList<>(0);
    private final Map<Class<?>, String> processLocalCopies = new HashMap<>();

    /** The files that are stored apart, with the forms in which they were written. */
    private final Map<FileContent, FileContent> storedFiles = new HashMap<>();

    private final Set<Class<?>> capturedSynchronizers = new HashSet<>();
    private boolean hasReachedFunction;
    private long smallFileBytes;
    private @Nullable Class<?> outerClass;
    private @Nullable Object function;
    private @Nullable Object capturedAgain;
    private boolean isFunctionNext;
    private @Nullable Member functionMethod;
    private @Nullable LargeValueSelection selection;
    private List<LargeValue.StoredForm> forms = List.of();

    private boolean isProcessBound;
    private boolean sendsAllFields;
    private Set<Class<?>> advancedTools = Set.of();
    private @Nullable Calendar ofFormat;
    private @Nullable String withoutSharedObjects;
    private TaskClasses included = TaskClasses.NONE;

    /**
     * Creates the hooks for one task.
     *
     * @param usedFields the fields to write for objects that enclose the task's code
     * @param blobs identifies the job
     */
    TaskWriteHooks(TaskAnalysis.UsedFields usedFields, ClassShippingRules rules, BlobStore blobs) {
        this.usedFields = usedFields;
        this.rules = rules;
        this.blobs = blobs;
    }

    /**
     * Names the object that the program wrote as the task. If it is anonymous, it can be sent although its enclosing
     * object has fields that are unused and cannot be sent.
     */
    void setFunction(Object task) {
        function = task;
        Class<?> type = task.getClass();
        outerClass = type.isAnonymousClass() && rules.isProgram(type) ? type.getEnclosingClass() : null;
    }

    /** Sets the classes of the {@linkplain StatefulTools tools} that count as generators, which only one task may advance. */
    TaskWriteHooks advancing(Set<Class<?>> tools) {
        advancedTools = tools;
        return this;
    }

    /** Makes this a trial, which leaves out the job's known large values and reports other large objects. */
    void reportTo(LargeValueSelection large) {
        selection = large;
    }

    /** Writes references in place of the objects in stored values, and counts their classes as those of this graph. */
    TaskWriteHooks referringTo(List<LargeValue.StoredForm> stored) {
        forms = stored;
        for (LargeValue.StoredForm form : stored) {
            included = included.and(form.written().classes());
            libraryClasses.addAll(form.written().libraryClasses());
            generators.addAll(form.written().generators);
            publishedValues.addAll(form.written().publishedValues);
            stateHolders.addAll(form.written().stateHolders);
            storedFiles.putAll(form.written().storedFiles);
        }
        return this;
    }

    /** Returns hooks that write a large value of this task as the task itself would contain it. */
    TaskWriteHooks forStoredValue() {
        var hooks = new TaskWriteHooks(usedFields, rules, blobs);
        hooks.outerClass = outerClass;
        hooks.sendsAllFields = sendsAllFields;
        hooks.advancedTools = advancedTools;
        hooks.enclosingClasses.addAll(enclosingClasses);
        return hooks;
    }

    /** Returns whether a value that was stored for another task has the fields, constants and files that this task would get. */
    @SuppressWarnings("ReferenceEquality") // Each kind of task has one instance.
    boolean canUse(TaskWriteHooks written, ObjectNumbers objects) {
        for (Map.Entry<FileContent, FileContent> file : written.storedFiles.entrySet()) {
            if (!Objects.equals(store(file.getKey()).blob(), file.getValue().blob())) {
                return false; // a file that has been stored anew may have another name
            }
        }
        if (written.usedFields == usedFields) {
            return true;
        }
        return written.instantiated.stream().noneMatch(type -> isEnclosing(type) || written.isEnclosing(type))
                && usedFields.constants().keySet().stream()
                        .noneMatch(constant -> objects.of(constant) >= 0
                                && !written.usedFields.constants().containsKey(constant));
    }

    /** Returns whether the fields that are written for instances of a class depend on the task's code. */
    boolean isEnclosing(Class<?> type) {
        return type == outerClass || enclosingClasses.contains(type);
    }

    /** Returns whether the graph has an object that encloses one of its lambdas. */
    boolean hasEnclosing() {
        return !enclosingClasses.isEmpty();
    }

    /** Writes all fields of objects that enclose a lambda, because the code that will use them is not known. */
    void sendAllFields() {
        sendsAllFields = true;
    }

    /**
     * Refuses shared objects, which are published only along with a task.
     *
     * @param what describes the graph in the error message
     */
    void refuseSharedObjects(String what) {
        withoutSharedObjects = what;
    }

    /** Returns the program's classes that were found in the graph. */
    TaskClasses classes() {
        Set<Class<?>> objects = new LinkedHashSet<>(needed);
        objects.removeIf(this::isCapturingOnly);
        Set<Class<?>> others = new HashSet<>(needed);
        others.removeAll(objects);
        return new TaskClasses(objects, others, lambdas, reachedAsThis).and(included);
    }

    /** Returns the classes of all objects in the graph. */
    Set<Class<?>> instantiated() {
        return instantiated;
    }

    /** Returns the names of the library classes that had instances in the graph. */
    Set<String> libraryClasses() {
        return libraryClasses;
    }

    /** Returns the objects in the graph that may have {@link AttachedState}. */
    List<Object> stateHolders() {
        return stateHolders;
    }

    /** Returns whether the class is in the graph only because it declares a lambda. */
    private boolean isCapturingOnly(Class<?> type) {
        if (!capturing.contains(type.getName())) {
            return false;
        }
        for (Class<?> each : instantiated) {
            if (type.isAssignableFrom(each)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the method of the task's function, or null unless that was written as a lambda. */
    @Nullable
    Member functionMethod() {
        return functionMethod;
    }

    /** Keeps the broadcast values and files that the graph refers to for as long as the graph's own blobs. */
    void retainPublishedValues() {
        publishedValues.forEach(value -> value.retainFor(blobs));
        storedFiles.keySet().forEach(this::store);
    }

    /** Returns the broadcast and per-process values that the graph refers to. */
    List<PublishedValue<?>> publishedValues() {
        return List.copyOf(publishedValues);
    }

    /** Returns the random number generators in the graph. */
    List<Object> generators() {
        return generators;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public @Nullable Object replace(Object object) {
        if (selection != null && selection.covers(object)) {
            return null;
        }
        for (int i = 0; i < forms.size(); i++) {
            StoredPart part = forms.get(i).partFor(object, forms);
            if (part != null) {
                return part;
            }
        }
        isFunctionNext = object == function;
        hasReachedFunction |= isFunctionNext; // the values of static fields come first
        if (object instanceof FileContent file && file.local() != null) {
            return replaceFile(file);
        }
        if (object instanceof DateFormat format) {
            ofFormat = format.getCalendar(); // the next calendar in the graph, which each call of the format resets
        } else if (TaskRandomSeeder.isSequence(object.getClass())
                || !advancedTools.isEmpty()
                        && object != ofFormat
                        && advancedTools.stream().anyMatch(tool -> tool.isInstance(object))) {
            generators.add(object);
        }
        if (AttachedStateCollector.mayHaveState(object)) {
            stateHolders.add(object);
        }
        if (instantiated.add(object.getClass()) && !isProcessBound) {
            isProcessBound = CACHES_HASH_CODE.get(object.getClass()) && !rules.isProgram(object.getClass());
        }
        if (object instanceof PublishedValue<?> published) {
            include(published);
        } else if (object instanceof ProcessValue copy && copy.original() instanceof PublishedValue<?> original) {
            publishedValues.add(original);
        } else if (withoutSharedObjects != null && object instanceof HeapObject) {
            throw new IllegalArgumentException(withoutSharedObjects + " holds a shared object of class "
                    + object.getClass().getName() + "; let the tasks capture that object directly");
        }
        if (object instanceof SharedObject) {
            needs(object.getClass()); // The graph holds only a reference, and the code may name only an interface.
        }
        ProcessLocalTypes.remedyFor(object).ifPresent(remedy -> {
            processLocalCopies.put(object.getClass(), remedy);
            if (hasReachedFunction) {
                capturedSynchronizers.add(object.getClass());
            }
        });
        return object instanceof CompletableFuture<?> future ? outcomeOf(future) : object;
    }

    /** Returns the remedy for each class of the JDK's synchronizers of which the task has copies. */
    Map<Class<?>, String> processLocalCopies() {
        return processLocalCopies;
    }

    /** Returns whether the task captures such a copy, and does not only have it in a static field, which is meant for one process. */
    boolean captures(Class<?> synchronizer) {
        return capturedSynchronizers.contains(synchronizer);
    }

    private FileContent replaceFile(FileContent file) {
        boolean fits = !blobs.sharesFiles()
                && file.kind() != FileContent.FOLDER
                && file.size() <= FileContent.MAX_BYTES_IN_TASK - smallFileBytes;
        if (fits && file.size() <= MAX_SMALL_FILE_BYTES) {
            smallFileBytes += file.size();
            try {
                return file.withBytes();
            } catch (IOException e) {
                throw unsendableFile(e);
            }
        }
        return storedFiles.computeIfAbsent(file, this::store);
    }

    private FileContent store(FileContent file) {
        try {
            return blobs.storeFile(file);
        } catch (IOException e) {
            throw unsendableFile(e);
        }
    }

    private static IllegalArgumentException unsendableFile(IOException e) {
        return new IllegalArgumentException("a file cannot be sent to a worker: " + e, e);
    }

    /** Leaves out the dependent actions, which a completed future keeps until all of them have run. */
    private static Object outcomeOf(CompletableFuture<?> future) {
        Class<?> type = future.getClass();
        if (type != CompletableFuture.class && !type.getName().startsWith("org.gridspace.grid.") || !future.isDone()) {
            return future;
        }
        var outcome = new CompletableFuture<Object>();
        UnsafeFieldAccessor result = Objects.requireNonNull(UnsafeFieldAccessor.of(CompletableFuture.class, "result"));
        result.set(outcome, result.get(future));
        return outcome;
    }

    @Override
    public void onLarge(Object object, int depth, long bytes, boolean isPlain) {
        if (selection != null) {
            selection.onLarge(object, depth, bytes, isPlain);
        }
    }

    private void include(PublishedValue<?> published) {
        UUID job = blobs.job();
        if (job != null && !job.equals(published.job())) {
            throw new IllegalArgumentException(
                    "a supplier from broadcast or perProcess can be used only by the tasks of the executor that created it; call the method on this executor too");
        }
        publishedValues.add(published);
        included = included.and(published.classes());
        libraryClasses.addAll(published.libraryClasses());
        stateHolders.addAll(published.stateHolders());
    }

    @Override
    public void needs(Class<?> type) {
        if (type.isHidden()
                || type.getClassLoader() == null
                || type == StoredPart.class
                || type == FileContent.class
                || type == GeneratorStreams.class
                || AttachedState.class.isAssignableFrom(type)
                || type == ProcessValue.class) {
            return;
        }
        if (rules.isProgram(type)) {
            needed.add(type);
        } else {
            libraryClasses.add(type.getName());
        }
    }

    @Override
    public void needs(SerializedLambda lambda) {
        var method = new Member(lambda.getImplClass(), lambda.getImplMethodName(), lambda.getImplMethodSignature());
        functionMethod = isFunctionNext ? method : functionMethod;
        lambdas.add(method);
        capturing.add(lambda.getCapturingClass().replace('/', '.'));
        Object first = lambda.getCapturedArgCount() == 0 ? null : lambda.getCapturedArg(0);
        if (first != null
                && !sendsAllFields
                && first.getClass().getName().replace('.', '/').equals(lambda.getCapturingClass())
                && rules.isProgram(first.getClass())) {
            enclosingClasses.add(first.getClass());
            if (!instantiated.contains(first.getClass())) {
                reachedAsThis.add(first.getClass());
            } else {
                capturedAgain = first;
            }
        }
    }

    /** An enclosing object that a needed value refers to may reach a library without any code that shows it. */
    @Override
    @SuppressWarnings("ReferenceEquality")
    public void onRepeated(Object object, BooleanSupplier isNeeded) {
        if (object == capturedAgain) {
            capturedAgain = null;
        } else if (!reachedAsThis.isEmpty() && reachedAsThis.contains(object.getClass()) && isNeeded.getAsBoolean()) {
            reachedAsThis.remove(object.getClass());
        }
    }

    @Override
    public boolean includesField(Object holder, Class<?> owner, String field) {
        return !enclosingClasses.contains(holder.getClass())
                || usedFields.includesUnused()
                || usedFields.all().contains(name(owner, field));
    }

    @Override
    public boolean isNeeded(Object holder, Class<?> owner, String field) {
        if (holder instanceof AttachedState state) {
            return state.isNeeded() && field.equals("value");
        }
        return !isEnclosing(holder.getClass()) || usedFields.needed().contains(name(owner, field));
    }

    /**
     * Returns whether the graph contained a library object that is tied to this process: a class loader, or an object
     * that caches its hash code, which may derive from the identity hash code of a class and so differ in another
     * process.
     */
    boolean isProcessBound() {
        return isProcessBound;
    }

    @Override
    public @Nullable Field constantOf(Object mark) {
        return usedFields.constants().get(mark);
    }

    @Override
    public boolean isProgramLoader(ClassLoader loader) {
        isProcessBound = true;
        return rules.isProgramLoader(loader);
    }

    @Override
    public boolean hasConstants(Class<?> library) {
        return !rules.isProgram(library);
    }

    @Override
    public boolean separatesCyclicConstants() {
        return true;
    }

    @Override
    public StaticFieldIndex staticFields() {
        return rules.staticFields();
    }

    @Override
    public boolean sendsValueOf(Field field) {
        Class<?> owner = field.getDeclaringClass();
        return !owner.isInterface() && !isLibrary(owner);
    }

    @Override
    public boolean isLibrary(Class<?> type) {
        return !rules.isProgram(type);
    }

    private static String name(Class<?> owner, String field) {
        return owner.getName().replace('.', '/') + "." + field;
    }
}
