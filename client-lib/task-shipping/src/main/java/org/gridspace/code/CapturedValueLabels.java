package org.gridspace.code;

import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.gridspace.code.ReachableCode.Method;
import org.gridspace.graph.FieldReader;
import org.gridspace.graph.LambdaInspector;
import org.gridspace.task.StageTask;
import org.gridspace.travel.TaskEnvelope;
import org.gridspace.travel.batch.MapBatch;
import org.gridspace.weaving.GridspaceClassDetector;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/**
 * Lists the variables that a task may change, for the message about a lost write. Each label has the name that the
 * variable has in the program's source code, and the line that writes to it. Single-use.
 */
final class CapturedValueLabels {
    private static final String CAPTURED_PREFIX = "val$";
    private static final String REDUCER = "/reducer";

    private final Supplier<ReachableCode> code;
    private final ClassShippingRules rules;
    private final Set<String> sentFields;
    private final SourceNames source = new SourceNames();
    private final List<String> entries = new ArrayList<>();
    private final Set<Class<?>> advancedTools = new HashSet<>();

    /** Whether the task passes values to its function, as a mapping or a stage does. The next fields describe them. */
    private boolean hasInput;

    private @Nullable VariableUsage inputUsage;
    private @Nullable String inputName;

    /** @param sentFields the keys of the fields that are sent for an enclosing object */
    CapturedValueLabels(Supplier<ReachableCode> code, ClassShippingRules rules, Set<String> sentFields) {
        this.code = code;
        this.rules = rules;
        this.sentFields = sentFields;
    }

    /** Returns the variables in the layout of {@link TaskEnvelope#body}. */
    String[] of(FunctionTree task, List<Field> staticFields) {
        Object root = task.object();
        hasInput = root instanceof MapBatch || root instanceof StageTask || root instanceof StageTask.Composed;
        visit(task, "", true);
        if (hasInput) {
            VariableUsage usage = inputUsage == null ? VariableUsage.UNKNOWN : inputUsage;
            String named = (inputName == null ? "" : " as " + inputName) + source.lineOf(usage.site());
            if (root instanceof MapBatch) {
                add(TaskEnvelope.ELEMENTS, usage, "an element that `map` has passed to it" + named);
            } else {
                String path = root instanceof StageTask ? "/argument" : "/first/argument";
                add(path, usage, "the value that the previous stage has passed to it" + named);
            }
        }
        for (Field field : staticFields) {
            addField(
                    field.getDeclaringClass().getName() + "." + field.getName(),
                    field,
                    "the static field `" + field.getName() + "`");
        }
        return entries.toArray(String[]::new);
    }

    /** Returns the classes of the tools that the task {@linkplain VariableUsage#advancesTool advances} in these variables. */
    Set<Class<?>> advancedTools() {
        return advancedTools;
    }

    private void add(String place, VariableUsage usage, String label) {
        if (usage.advancesTool() && usage.tool() != null) {
            advancedTools.add(usage.tool());
        }
        String where = place.startsWith(REDUCER) ? " in the reducer of a mapping" : "";
        entries.addAll(List.of(place, usage.total().name(), label + where));
    }

    private void addField(String place, Field field, String name) {
        VariableUsage usage = VariableFlow.ofField(code.get(), keyOf(field)).usage();
        add(
                place,
                usage.equals(VariableUsage.NONE) ? VariableUsage.UNKNOWN : usage,
                name + source.lineOf(usage.site()));
    }

    private static String keyOf(Field field) {
        return ReachableCode.keyOf(field.getDeclaringClass(), field.getName());
    }

    private static boolean mayChange(FieldReader field) {
        return !field.isFinal() || !ImmutableValues.holdsOnlyConstants(field.field());
    }

    private boolean isProgram(Class<?> type) {
        return type.getClassLoader() != null && rules.isProgram(ProgramClassFinder.homeOf(type));
    }

    /** @param isOutermost whether only wrappers lead from the task to the object, and none of the program's functions */
    private void visit(FunctionTree node, String path, boolean isOutermost) {
        if (!isProgram(node.type()) || ProgramClassFinder.isJdkOrTaskApi(node.type())) {
            visitWrapper(node, path, isOutermost);
        } else if (LambdaInspector.isLambda(node.type())) {
            visitLambda(node, path, isOutermost && !path.startsWith(REDUCER));
        } else {
            if (isOutermost && !path.startsWith(REDUCER)) {
                addInputOf(node.type());
            }
            visitObject(node, path, false);
        }
    }

    /** Visits an object of the JDK or a library. A library's wrapper may hold the program's data too. */
    private void visitWrapper(FunctionTree node, String path, boolean isOutermost) {
        Class<?> home = ProgramClassFinder.homeOf(node.type());
        boolean mayHoldData = isOutermost
                && !ProgramClassFinder.isJdkOrTaskApi(home)
                && !GridspaceClassDetector.has(Type.getInternalName(home));
        for (FieldReader field : FieldReader.instanceFields(node.type())) {
            FunctionTree child = node.children().get(field);
            String place = path + "/" + field.name();
            if (child != null) {
                visit(child, place, isOutermost);
            } else if (mayHoldData
                    && mayChange(field)
                    && (field.isFinal() || node.children().isEmpty())) {
                String type = field.field().getType().getSimpleName();
                boolean isPassed = node.type().isHidden() || !node.children().isEmpty();
                String name =
                        isPassed ? "the " + type + " that was passed to " : "the field `" + field.name() + "` of ";
                add(place, VariableUsage.UNKNOWN, name + home.getName());
            }
        }
    }

    /** @param isEnclosing whether the object is the {@code this} of a lambda, of which only some fields are sent */
    private void visitObject(FunctionTree node, String path, boolean isEnclosing) {
        for (FieldReader field : FieldReader.instanceFields(node.type())) {
            Class<?> owner = field.field().getDeclaringClass();
            if (!mayChange(field) || !isProgram(owner) || isEnclosing && !sentFields.contains(keyOf(field.field()))) {
                continue;
            }
            String place = path + "/" + field.name();
            boolean isCaptured = field.name().startsWith(CAPTURED_PREFIX);
            boolean isOuter = FunctionTree.isEnclosing(field);
            if (visitChild(node.children().get(field), place, !isCaptured, false) && field.isFinal()) {
                continue;
            }
            String of = owner.isAnonymousClass() ? "" : " of " + owner.getSimpleName();
            String name = isCaptured
                    ? "`" + field.name().substring(CAPTURED_PREFIX.length()) + "`"
                    : isOuter ? "a field of the enclosing object" : "the field `" + field.name() + "`" + of;
            addField(place, field.field(), name);
        }
    }

    /**
     * Visits the content of a variable, and returns whether its own variables stand for it.
     *
     * @param hasNoName whether the fields of an object of a named class say more than the name of the variable
     */
    private boolean visitChild(@Nullable FunctionTree child, String place, boolean hasNoName, boolean isEnclosing) {
        if (child == null) {
            return false;
        } else if (!isProgram(child.type())) {
            visitWrapper(child, place, false);
            return false;
        } else if (LambdaInspector.isLambda(child.type())) {
            visitLambda(child, place, false);
            return true;
        }
        boolean hasOnlyOwnFields = FieldReader.instanceFields(child.type()).stream()
                .allMatch(field -> isProgram(field.field().getDeclaringClass()));
        if (hasOnlyOwnFields && (hasNoName || child.type().isAnonymousClass())) {
            visitObject(child, place, isEnclosing);
            return true;
        }
        return false;
    }

    private void visitLambda(FunctionTree node, String path, boolean getsInput) {
        List<FieldReader> captured = FieldReader.instanceFields(node.type());
        if (!(getsInput && hasInput) && captured.stream().noneMatch(CapturedValueLabels::mayChange)) {
            return;
        }
        SerializedLambda lambda = LambdaInspector.describe(node.object());
        Call call = Call.ofLambda(
                lambda.getImplMethodKind(),
                lambda.getImplClass(),
                lambda.getImplMethodName(),
                lambda.getImplMethodSignature(),
                lambda.getFunctionalInterfaceMethodSignature());
        for (int i = 0; i < captured.size(); i++) {
            if (mayChange(captured.get(i))) {
                addCaptured(node, path, lambda, call, i);
            }
        }
        if (getsInput) {
            addInput(call, captured.size(), Type.getArgumentCount(lambda.getFunctionalInterfaceMethodSignature()));
        }
    }

    private void addCaptured(FunctionTree node, String path, SerializedLambda lambda, Call call, int index) {
        FieldReader field = FieldReader.instanceFields(node.type()).get(index);
        String place = path + "/" + field.name();
        boolean isReceiver = index == 0 && call.hasReceiver();
        String name = isReceiver ? null : parameter(call, index);
        boolean isReference = isReceiver && !call.name().startsWith("lambda$") || name != null && name.contains("rec$");
        List<String> receivers = isReference ? source.receivers(lambda, rules.loader()) : List.of();
        boolean isThis = isReceiver
                && (!isReference
                        || !receivers.isEmpty()
                                && receivers.stream().allMatch(each -> each.startsWith(SourceNames.THIS)));
        if (visitChild(node.children().get(field), place, isThis, isThis)) {
            return;
        }
        VariableUsage usage = VariableFlow.ofArgument(code.get(), call, index);
        if (!receivers.isEmpty()) {
            add(place, usage, String.join(" or ", receivers));
            return;
        }
        String unnamed = "the captured " + field.field().getType().getSimpleName() + " number " + (index + 1);
        add(place, usage, (isThis ? "a field of `this`" : name == null ? unnamed : name) + source.lineOf(usage.site()));
    }

    private @Nullable String parameter(Call call, int index) {
        List<Method> targets = code.get().targetsOf(call.owner(), call.name(), call.descriptor());
        return targets.isEmpty() || index == 0 && call.hasReceiver() ? null : source.parameter(targets.get(0), index);
    }

    /** Finds the input of a function that is not a lambda. */
    private void addInputOf(Class<?> function) {
        ParsedClass parsed = hasInput ? code.get().parsed(Type.getInternalName(function)) : null;
        if (parsed != null) {
            parsed.node().methods.stream()
                    .filter(method -> method.name.equals("apply") || method.name.equals("accept"))
                    .forEach(method -> addInput(
                            new Call(parsed.name(), method.name, method.desc, true, true),
                            1,
                            Type.getArgumentCount(method.desc)));
        }
    }

    private void addInput(Call call, int first, int count) {
        for (int i = first; hasInput && i < first + count; i++) {
            VariableUsage usage = VariableFlow.ofArgument(code.get(), call, i);
            if (inputUsage == null || usage.use().compareTo(inputUsage.use()) > 0) {
                inputUsage = usage;
                inputName = parameter(call, i);
            }
        }
    }
}
