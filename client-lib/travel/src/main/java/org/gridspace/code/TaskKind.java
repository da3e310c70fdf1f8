package org.gridspace.code;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.gridspace.code.ClassReferences.Member;
import org.gridspace.graph.HiddenField;
import org.gridspace.travel.ProgramPath;
import org.jspecify.annotations.Nullable;

/** What tasks with the same classes have in common: the fields that they use, and a jar. Thread-safe. */
final class TaskKind {
    /** Of a task that nothing is known of. */
    static final TaskKind UNKNOWN = new TaskKind(TaskClasses.NONE, UsedFields.NONE, null, false, name -> true);

    private static final int VERSIONS_BEFORE_JAVA = 44;

    private final TaskClasses classes;
    private final UsedFields usedFields;
    private final @Nullable ProgramFields fields;
    private final boolean isSharing;
    private final Predicate<String> isOthers;
    private final int java;
    private boolean isWatched; // guarded by this, as all below
    private @Nullable Map<String, byte[]> resources;
    private Set<String> stored = Set.of();
    private @Nullable CodeJar jar;

    /**
     * Fields of objects that tasks' code uses, as {@code com/acme/Main.size}.
     *
     * @param all as of {@link Reach#instanceFields}
     * @param needed as of {@link Reach#neededFields}
     * @param constants as of {@link Reach#constants}
     */
    record UsedFields(Set<String> all, Set<String> needed, Map<Object, Field> constants) {
        static final UsedFields NONE = new UsedFields(Set.of(), Set.of(), Map.of());
    }

    private TaskKind(
            TaskClasses classes,
            UsedFields usedFields,
            @Nullable ProgramFields fields,
            boolean isSharing,
            Predicate<String> isOthers) {
        this.isSharing = isSharing;
        this.isOthers = isOthers;
        this.classes = classes;
        this.usedFields = usedFields;
        this.fields = fields;
        this.java = javaOf(classes);
    }

    /**
     * That of tasks with these classes.
     *
     * @param shared knows what shared objects can be
     * @throws IllegalArgumentException if a static field that they use has a value that can't travel, or they can't share their objects
     */
    static TaskKind of(TaskClasses classes, TravelRules rules, SharedCode shared) {
        var reach = new Reach(rules).from(classes);
        var fields = new ProgramFields(reach, rules);
        fields.carry();
        while (reach.fromMakers(fields.madeAnew())) {
            fields = new ProgramFields(reach, rules);
            fields.carry();
        }
        return new TaskKind(
                classes,
                new UsedFields(Set.copyOf(reach.instanceFields()), Set.copyOf(reach.neededFields()), reach.constants()),
                fields,
                shared.isShared(reach.classes(), classes),
                name -> !reach.isProgram(name));
    }

    TaskClasses classes() {
        return classes;
    }

    UsedFields usedFields() {
        return usedFields;
    }

    /** Whether its tasks have to do with shared objects. */
    boolean isSharing() {
        return isSharing;
    }

    /** The oldest Java that can load its classes, as a feature version. */
    int java() {
        return java;
    }

    private static int javaOf(TaskClasses classes) {
        int java = 0;
        for (Set<Class<?>> some : List.of(classes.needed(), classes.homes())) {
            for (Class<?> each : some) {
                ClassFile file = ClassFile.of(each);
                if (file != null && file.bytes().length > 8) {
                    java = Math.max(
                            java, (file.bytes()[6] & 0xff) * 256 + (file.bytes()[7] & 0xff) - VERSIONS_BEFORE_JAVA);
                }
            }
        }
        return java;
    }

    /** Whether nobody has looked yet what such a task changes; answers it once. */
    synchronized boolean isNew() {
        boolean isNew = !isWatched;
        isWatched = true;
        return isNew;
    }

    /**
     * What to call what a task may change, as {@link TaskParts#body} has it.
     *
     * @param lambda its method; null if it's an object of a class
     */
    @Nullable
    Object[] labels(Class<?> task, @Nullable Member lambda) {
        List<String> captured = new ArrayList<>();
        ClassLoader loader = task.getClassLoader();
        ClassFile home = lambda == null || loader == null ? null : ClassFile.find(lambda.owner(), loader);
        if (task.isHidden() && home != null && lambda != null) {
            captured.addAll(ChangeLabels.ofCaptured(home, lambda));
        } else {
            for (Field field : task.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    captured.add("the field `" + field.getName() + "` of " + task.getName());
                }
            }
        }
        return new @Nullable Object[] {
            captured.toArray(),
            fields == null ? new Object[0] : fields.labels(home).toArray()
        };
    }

    /** The values of static fields as they are. */
    ProgramFields.Carried carry() {
        return fields == null ? ProgramFields.NOTHING : fields.carry();
    }

    /**
     * The jar that goes with such tasks.
     *
     * @param ofJob resources, and the list of the class path
     * @param ofValues large values of static fields
     */
    synchronized CodeJar jar(Map<String, byte[]> ofJob, Map<String, byte[]> ofValues) {
        CodeJar made = jar;
        if (made == null || resources != ofJob || !stored.equals(ofValues.keySet())) {
            var files = new TreeMap<>(ofJob);
            files.putAll(ofValues);
            if (isSharing) {
                files.put(ProgramPath.SHARES, new byte[0]);
            }
            addUnlisted(files);
            for (Class<?> home : classes.homes()) {
                ClassFile file = hasOpened(home) ? ClassFile.of(home) : null;
                if (file != null) {
                    files.put(
                            ClassFile.pathOf(home.getName().replace('.', '/')),
                            SparedClass.of(ClassTree.of(file), isOthers));
                }
            }
            if (fields != null) {
                fields.owners()
                        .forEach(owner -> files.put(ClassFile.pathOf(owner.name()), SparedClass.of(owner, isOthers)));
            }
            made = CodeJar.of(StoredJar.write(files));
            resources = ofJob;
            stored = Set.copyOf(ofValues.keySet());
            jar = made;
        }
        return made;
    }

    /** Whether a class has begun or opened something for the program, such as its pool, which its initializer would do again for each worker. */
    private static boolean hasOpened(Class<?> home) {
        for (Field field : home.getDeclaredFields()) {
            Object value = Modifier.isStatic(field.getModifiers()) ? HiddenField.constant(field) : null;
            if (value instanceof AutoCloseable || value instanceof Executor || value instanceof Thread) {
                return true;
            }
        }
        return false;
    }

    /** Classes from places that the list hasn't, as those that JShell has in memory, and what these name there. */
    private void addUnlisted(Map<String, byte[]> files) {
        Set<String> seen = new HashSet<>();
        Map<ClassLoader, Set<String>> listed = new HashMap<>();
        Deque<ClassFile> next = new ArrayDeque<>();
        for (Set<Class<?>> some : List.of(classes.needed(), classes.homes())) {
            some.stream().map(MadeClasses::fileOf).filter(file -> file != null).forEach(next::add);
        }
        for (ClassFile file = next.poll(); file != null; file = next.poll()) {
            boolean isListed = listed.computeIfAbsent(file.loader(), ProgramPlaces::locations)
                    .contains(file.location());
            ClassReferences references = isListed ? null : ClassReferences.of(file.bytes());
            if (references != null && seen.add(references.name())) {
                files.put(ClassFile.pathOf(references.name()), file.bytes());
                for (Set<String> names : List.of(references.supertypes(), references.homes(), references.others())) {
                    for (String name : names) {
                        ClassFile found = TravelRules.isExposed(name) ? null : MadeClasses.find(name, file.loader());
                        if (found != null) {
                            next.add(found);
                        }
                    }
                }
            }
        }
    }
}
