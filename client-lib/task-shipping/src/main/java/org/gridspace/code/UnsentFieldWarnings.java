package org.gridspace.code;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.gridspace.code.FieldReachability.StaticUse;
import org.gridspace.graph.FieldReader;
import org.gridspace.travel.LibrarySetting;
import org.gridspace.travel.VariableUse;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/**
 * Makes sure that the static fields which are not sent with one kind of task cause no silent difference. No sign of a
 * library is certain, so the task's code is followed into all jars whose packages the program has not listed as
 * libraries. A field causes a warning at submission if its class is of {@linkplain ClassOrigin#UNKNOWN unknown origin},
 * or if the program's own code writes to it in the task. The workers compare the other fields with the program's.
 * Thread-safe.
 */
final class UnsentFieldWarnings {
    private static final String[] NO_SETTINGS = {};

    private final TaskAnalysis kind;
    private @Nullable Set<String> checkedClasses; // Guarded by the kind.
    private volatile @Nullable LibrarySettingCollector settings;

    UnsentFieldWarnings(TaskAnalysis kind) {
        this.kind = kind;
    }

    /** See {@link LibrarySettingCollector#collect}. */
    String[] settings() {
        LibrarySettingCollector collector = settings;
        return collector == null ? NO_SETTINGS : collector.collect();
    }

    /**
     * Checks a task, unless one with the same classes has been checked.
     *
     * @param otherClasses the binary names of the classes in the task that do not belong to the program
     * @return whether the task may have more {@link #settings} than before
     */
    boolean check(Set<String> otherClasses, ClassShippingRules rules) {
        synchronized (kind) {
            if (checkedClasses != null && checkedClasses.containsAll(otherClasses)) {
                return false;
            }
            checkedClasses = checkedClasses == null ? new HashSet<>() : checkedClasses;
            checkedClasses.addAll(otherClasses);
            Set<Class<?>> unlisted = new HashSet<>();
            checkedClasses.forEach(name -> ClassFile.load(name, rules.loader())
                    .filter(rules::isUnlisted)
                    .ifPresent(unlisted::add));
            if (!unlisted.isEmpty() || kind.usesUnlistedClasses()) {
                TaskClasses classes = kind.classes().and(new TaskClasses(unlisted, Set.of(), Set.of()));
                check(new FieldReachability(rules).followingUnlistedClasses().from(classes), rules);
            }
            return settings != null;
        }
    }

    private void check(FieldReachability reachability, ClassShippingRules rules) {
        Set<String> warnedProjects = new HashSet<>();
        List<FieldReader> compared = new ArrayList<>();
        List<FieldReader> fields = Stream.concat(reachability.statics().stream(), enumConstants(reachability))
                .flatMap(use -> ClassFile.load(use.owner().name(), use.owner().loader()).stream()
                        .filter(rules::isUnlisted)
                        .flatMap(owner -> Stream.ofNullable(FieldReader.of(owner, use.field().name))))
                .sorted(Comparator.comparing(FieldReader::isFinal))
                .toList();
        for (FieldReader field : fields) {
            Class<?> owner = field.field().getDeclaringClass();
            if (!isChangeable(field)) {
                continue;
            } else if (rules.originOf(owner) == ClassOrigin.UNKNOWN
                    && !field.field().isEnumConstant()) {
                if (warnedProjects.add(projectOf(owner))) {
                    warnAboutOrigin(field.field());
                }
            } else if (!warnIfWritten(field.field(), rules)) {
                compared.add(field);
            }
        }
        if (!compared.isEmpty()) {
            var code = new ReachableCode(reachability.neededMethods(), rules.loader());
            settings = new LibrarySettingCollector(compared, code, rules);
        }
    }

    /** Returns the constants of the enums that have changeable fields, as a singleton may. */
    private static Stream<StaticUse> enumConstants(FieldReachability reachability) {
        return reachability.enums().stream()
                .filter(type -> type.node().fields.stream().anyMatch(StaticInitializer::isMutableInstanceField))
                .flatMap(type -> type.node().fields.stream()
                        .filter(field -> (field.access & Opcodes.ACC_ENUM) != 0)
                        .map(field -> new StaticUse(type, field, true)));
    }

    private static boolean isChangeable(FieldReader reader) {
        Field field = reader.field();
        return !reader.isFinal()
                || field.isEnumConstant()
                || !ImmutableValues.holdsOnlyConstants(field) && !ImmutableValues.isImmutableType(field.getType());
    }

    static String projectOf(Class<?> type) {
        String project = ClassShippingRules.projectOf(type.getName()).replace('/', '.');
        return project.isEmpty() ? type.getName() : project;
    }

    private void warnAboutOrigin(Field field) {
        String project = projectOf(field.getDeclaringClass());
        kind.warnings()
                .add(LibrarySetting.WARNING + field.getName() + "` of "
                        + field.getDeclaringClass().getName()
                        + ", because Gridspace cannot tell whether " + project + " is your code or a library. "
                        + LibrarySetting.remedy(project));
    }

    /** Warns if the program's own code assigns a field in the task, or changes a container in it. */
    private boolean warnIfWritten(Field field, ClassShippingRules rules) {
        Class<?> type = field.getType();
        VariableFlow flow =
                VariableFlow.ofField(kind.code(rules), ReachableCode.keyOf(field.getDeclaringClass(), field.getName()));
        boolean isContainer = type.isArray()
                || Stream.of(Collection.class, Map.class, Number.class).anyMatch(each -> each.isAssignableFrom(type));
        boolean isAssigned = flow.isAssigned();
        VariableUsage usage = isAssigned || isContainer ? flow.usage() : VariableUsage.NONE;
        if (!isAssigned && usage.use() != VariableUse.WRITE) {
            return false;
        }
        kind.warnings()
                .add("Tasks change the static field `" + field.getName() + "` of "
                        + field.getDeclaringClass().getName()
                        + new SourceNames().lineOf(usage.site())
                        + ", but the program does not see the change, and the tasks do not get the program's value."
                        + " If the field belongs to a library, -D" + LibrarySetting.LIBRARY_PACKAGES + "="
                        + projectOf(field.getDeclaringClass()) + " turns this warning off");
        return true;
    }
}
