package org.gridspace.code;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.gridspace.code.ReachableCode.Method;
import org.gridspace.graph.FieldReader;
import org.gridspace.graph.GraphSnapshot;
import org.gridspace.travel.LibrarySetting;
import org.gridspace.travel.SettingHashCache;
import org.gridspace.travel.TaskEnvelope;
import org.gridspace.travel.VariableUse;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/**
 * Collects the settings of libraries that a task depends on, so that a worker can check whether it has the same values.
 * A setting is a static field, or a field of an object in it, that the task reads but does not write. This leaves out
 * caches and counters, which the code that reads them also changes. Thread-safe.
 */
final class LibrarySettingCollector {
    private static final int MAX_DEPTH = 3;

    private final List<FieldReader> fields;
    private final ReachableCode code;
    private final ClassShippingRules rules;
    private final Map<Field, Access> accesses = new HashMap<>();
    private final Map<Field, Boolean> changeable = new HashMap<>();
    private final Map<Field, Boolean> onlyRead = new HashMap<>();
    private final Map<ParsedClass, ReachableCode> nests = new HashMap<>();
    private final SettingHashCache hashes = new SettingHashCache();

    /** Describes what the task does with a field. */
    private record Access(boolean isAssigned, boolean isLazy) {}

    /**
     * @param fields the static fields of libraries that the task uses
     * @param code the task's code, with that of those libraries
     */
    LibrarySettingCollector(List<FieldReader> fields, ReachableCode code, ClassShippingRules rules) {
        this.fields = new ArrayList<>(fields);
        this.code = code;
        this.rules = rules;
    }

    /** Returns the current settings in the layout of {@link TaskEnvelope#body}. Initializes no class. */
    synchronized String[] collect() {
        List<String> settings = new ArrayList<>();
        fields.removeIf(field -> {
            Class<?> owner = field.field().getDeclaringClass();
            return FieldReader.isInitialized(owner) && !add(settings, List.of(field), null, false);
        });
        return settings.toArray(String[]::new);
    }

    /**
     * Adds the last field of a path that starts at a static field, and the fields of the object in it.
     *
     * @param isHolderReplaceable whether an earlier field of the path can get another value
     * @return false if the field need not be visited again, because it will never lead to a setting
     */
    private boolean add(
            List<String> settings, List<FieldReader> path, @Nullable Object holder, boolean isHolderReplaceable) {
        FieldReader field = path.get(path.size() - 1);
        Access access = accesses.computeIfAbsent(field.field(), this::accessOf);
        if (access.isAssigned()) {
            return false;
        }
        Object value = field.get(holder);
        if (value == null && access.isLazy()) {
            return true;
        }
        boolean isData = value == null || LibrarySetting.isData(value);
        boolean isConstant = GraphSnapshot.isConstant(value);
        boolean isReplaceable = field.isFinal()
                ? isHolderReplaceable && hasConstructorArguments(field.field().getDeclaringClass())
                : isHolderReplaceable || isChangeable(field);
        boolean isSetting = isData && !isConstant
                ? (isReplaceable || isChangeable(field)) && isOnlyRead(field.field())
                : isReplaceable;
        if (isSetting) {
            addValue(settings, path, value, access.isLazy());
        }
        boolean hasSettings = isSetting || isReplaceable;
        boolean isSingleton = value instanceof Enum && field.field().isEnumConstant();
        if (value != null && !isData && path.size() < MAX_DEPTH && (!isConstant || isSingleton)) {
            for (FieldReader inner : FieldReader.instanceFields(value.getClass())) {
                if (!code.usersOf(keyOf(inner.field())).isEmpty() && !isStatusFlag(inner.field(), path)) {
                    List<FieldReader> longer = new ArrayList<>(path);
                    longer.add(inner);
                    hasSettings |= add(settings, longer, value, isReplaceable);
                }
            }
        }
        return hasSettings;
    }

    /** Returns whether a field marks another class's object as started, bound or closed, which is not a setting. */
    private static boolean isStatusFlag(Field field, List<FieldReader> path) {
        Class<?> owner = path.get(0).field().getDeclaringClass();
        return field.getType() == AtomicBoolean.class && field.getDeclaringClass() != owner;
    }

    private void addValue(List<String> settings, List<FieldReader> path, @Nullable Object value, boolean isLazy) {
        Class<?> owner = path.get(0).field().getDeclaringClass();
        String hash = hashes.hash(path.stream().map(FieldReader::name).toList(), value);
        if (hash != null) {
            var name = new StringBuilder(owner.getName());
            path.forEach(each -> name.append('/').append(each.name()));
            settings.add(name.append(isLazy ? LibrarySetting.LAZY : "").toString());
            settings.add(hash);
            settings.add(UnsentFieldWarnings.projectOf(owner));
        }
    }

    /** The final fields of any other class hold what the constructor has found, such as the time. */
    private boolean hasConstructorArguments(Class<?> type) {
        ParsedClass parsed = code.parsed(Type.getInternalName(type));
        return parsed != null
                && parsed.node().methods.stream()
                        .anyMatch(each -> each.name.equals("<init>") && !each.desc.equals("()V"));
    }

    private static String keyOf(Field field) {
        return ReachableCode.keyOf(field.getDeclaringClass(), field.getName());
    }

    private Access accessOf(Field field) {
        VariableFlow flow = VariableFlow.ofField(code, keyOf(field));
        return new Access(flow.isAssigned(), flow.isLazy());
    }

    private boolean isOnlyRead(Field field) {
        return onlyRead.computeIfAbsent(
                field, unused -> VariableFlow.ofField(code, keyOf(field)).isOnlyRead());
    }

    /** Returns whether anything but an initializer can change a field or its content. This leaves out lookup tables. */
    private boolean isChangeable(FieldReader reader) {
        return changeable.computeIfAbsent(reader.field(), field -> {
            int modifiers = field.getModifiers();
            boolean isTable = reader.isFinal() && field.getType().isArray();
            if (isTable ? Modifier.isPublic(modifiers) : !Modifier.isPrivate(modifiers)) {
                return true;
            }
            VariableFlow flow = VariableFlow.ofField(nestOf(field.getDeclaringClass()), keyOf(field));
            flow.includeUncalledMethods();
            return flow.isAssigned()
                    || flow.isLazy()
                    || !ImmutableValues.holdsOnlyConstants(field)
                            && (flow.usage().use() == VariableUse.WRITE || flow.isReturned() && !isTable);
        });
    }

    /** Returns the methods that may use the private fields of a class, without static initializers. */
    private ReachableCode nestOf(Class<?> type) {
        ParsedClass own = code.parsed(Type.getInternalName(type));
        ParsedClass host =
                own == null || own.node().nestHostClass == null ? own : code.parsed(own.node().nestHostClass);
        return host == null ? code : nests.computeIfAbsent(host, this::readNest);
    }

    private ReachableCode readNest(ParsedClass host) {
        List<String> members = Objects.requireNonNullElse(host.node().nestMembers, List.of());
        List<Method> methods = Stream.concat(Stream.of(host), members.stream().map(code::parsed))
                .filter(Objects::nonNull)
                .flatMap(each -> each.node().methods.stream().map(method -> new Method(each, method)))
                .filter(method -> !method.node().name.equals(StaticInitializer.NAME))
                .toList();
        return new ReachableCode(methods, rules.loader());
    }
}
