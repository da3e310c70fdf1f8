package org.gridspace.code;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.gridspace.code.ReachableCode.Method;
import org.gridspace.code.TrackedVariable.Relation;
import org.gridspace.code.TrackedVariable.Result;
import org.gridspace.code.VariableUsage.Effect;
import org.gridspace.travel.VariableUse;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * A method call, for the {@linkplain TrackedVariable analysis of a variable}. The task's own methods are analyzed. Other
 * methods are judged by their names and results, and if these say nothing, by their code.
 *
 * @param hasReceiver whether the first argument is the object of an instance method or a constructor
 * @param isResultUsed false if the method has no result or the caller discards it
 */
record Call(String owner, String name, String descriptor, boolean hasReceiver, boolean isResultUsed) {
    private static final int MAX_LIBRARY_DEPTH = 3;

    /**
     * Returns the call that a lambda makes.
     *
     * @param kind the kind of the method handle
     * @param functionDescriptor the descriptor of the interface method
     */
    static Call ofLambda(int kind, String owner, String name, String descriptor, String functionDescriptor) {
        boolean hasReceiver = kind != Opcodes.H_INVOKESTATIC && kind != Opcodes.H_NEWINVOKESPECIAL;
        return new Call(owner, name, descriptor, hasReceiver, !functionDescriptor.endsWith("V"));
    }

    /**
     * Returns what the call does with the variable. The site, if any, is in the called method.
     *
     * @param arguments may lack unrelated arguments at the end
     * @param libraryDepth see {@link TrackedVariable#run}
     */
    Result analyze(TrackedVariable flow, List<Relation> arguments, int libraryDepth) {
        boolean isRelated = arguments.stream().anyMatch(each -> each != Relation.NONE);
        Relation returned = libraryDepth == 0 ? flow.sourceOf(name + descriptor) : Relation.NONE;
        if (!isRelated && returned == Relation.NONE) {
            return Result.NONE;
        }
        List<Method> targets = libraryDepth == 0 ? flow.code().targetsOf(owner, name, descriptor) : List.of();
        if (!targets.isEmpty() && (hasReceiver || !name.equals("<init>"))) {
            Result result = new Result(VariableUsage.NONE, returned);
            for (Method target : isRelated ? targets : List.<Method>of()) {
                result = result.or(flow.run(target, arguments, 0));
            }
            return result;
        }
        if (hasReceiver && !isJdk() && owner.endsWith("Pool")) {
            return Result.NONE; // a library's pool of reusable objects is a cache
        }
        Relation receiver = hasReceiver && isRelated ? arguments.get(0) : Relation.NONE;
        List<Relation> others = hasReceiver && isRelated ? arguments.subList(1, arguments.size()) : arguments;
        VariableUse use = libraryDepth == 0 ? useOfArguments(others) : VariableUse.QUERY;
        if (receiver != Relation.NONE) {
            VariableUse own = libraryDepth == 0 ? useByTask(flow, receiver) : useByLibrary(flow, libraryDepth);
            use = own.compareTo(use) > 0 ? own : use;
        }
        boolean isView = receiver != Relation.NONE || !hasReceiver && isRelated && owner.startsWith("java/util/");
        Set<Effect> effects = EnumSet.noneOf(Effect.class);
        Class<?> tool = receiver == Relation.NONE ? null : StatefulTools.named(owner);
        if (tool != null) {
            StatefulTools.effectOf(name, descriptor).ifPresent(effects::add);
        }
        if (name.equals("<init>") && others.indexOf(Relation.SAME) == 1 && StatefulTools.fedBy(owner) != null) {
            tool = StatefulTools.fedBy(owner);
            use = VariableUse.WRITE;
            effects.add(Effect.ADVANCES);
        } else if (isRelated && (receiver == Relation.NONE || mayRead())) {
            effects.add(Effect.READS);
        }
        return new Result(
                new VariableUsage(use, null, effects, tool),
                isView && (!MethodNames.isCreating(name) || sharesElements()) ? Relation.PART : Relation.NONE);
    }

    /** Returns whether the call may deliver something of its object, as its result or through an argument. */
    private boolean mayRead() {
        boolean isWriting = MethodNames.isWriting(name) || MethodNames.isRunning(name);
        if (isResultUsed && !(isWriting && descriptor.endsWith(")L" + owner + ";"))) {
            return true;
        }
        return !isWriting
                && Stream.of(Type.getArgumentTypes(descriptor)).anyMatch(type -> type.getSort() >= Type.ARRAY);
    }

    /** Returns whether the call makes a new collection or array of the same elements. */
    private boolean sharesElements() {
        return owner.startsWith("java/util/") && !name.equals("toString") && StatefulTools.named(owner) == null;
    }

    private boolean isJdk() {
        return ClassShippingRules.isJdk(owner) || owner.startsWith("[");
    }

    private boolean isCommand() {
        return !isResultUsed && !MethodNames.isVisiting(name, descriptor) && !name.equals("<init>");
    }

    private boolean isQuery() {
        return MethodNames.isAsking(name) || isResultUsed && MethodNames.isComputing(name);
    }

    private VariableUse useOfArguments(List<Relation> arguments) {
        if (!isJdk() && MethodNames.isDispatching(name) && arguments.contains(Relation.PART)) {
            return VariableUse.WRITE;
        } else if (name.equals("<init>") && sharesElements() && arguments.contains(Relation.SAME)) {
            return VariableUse.CALL; // the elements are not followed into the copy
        } else if (!arguments.contains(Relation.SAME) && !hasReceiver && isJdk() && isCommand()) {
            return arguments.contains(Relation.PART) ? VariableUse.CALL : VariableUse.QUERY;
        } else if (!arguments.contains(Relation.SAME) || isQuery()) {
            return VariableUse.QUERY;
        } else if (!hasReceiver && MethodNames.isWriting(name) || MethodNames.isDispatching(name)) {
            return VariableUse.WRITE;
        }
        boolean mayWrite = !isJdk() || MethodNames.isFunction(owner);
        if (isCommand() && (!hasReceiver || mayWrite && !MethodNames.isWriting(name))) {
            return VariableUse.WRITE;
        }
        return mayWrite ? VariableUse.CALL : VariableUse.QUERY;
    }

    private VariableUse useByTask(TrackedVariable flow, Relation receiver) {
        boolean isMapUpdate = name.equals("compute") && descriptor.contains("Function;");
        if (MethodNames.isWriting(name) || isMapUpdate || isCommand() && !MethodNames.isAsking(name)) {
            return VariableUse.WRITE;
        } else if (MethodNames.isFunction(owner)) {
            return MethodNames.isRunning(name) ? VariableUse.WRITE : VariableUse.CALL;
        } else if (isJdk()) {
            return name.equals("next") && receiver == Relation.SAME ? VariableUse.WRITE : VariableUse.QUERY;
        } else if (isQuery() || MethodNames.isVisiting(name, descriptor)) {
            return VariableUse.QUERY;
        }
        VariableUse found = useByLibrary(flow, 0);
        boolean isPlainQuestion =
                descriptor.startsWith("()") && flow.code().libraryMethod(owner, name, descriptor) != null;
        return found == VariableUse.QUERY && !isPlainQuestion ? VariableUse.CALL : found;
    }

    private VariableUse useByLibrary(TrackedVariable flow, int depth) {
        if (MethodNames.isWriting(name)) {
            return MethodNames.isFilling(name) ? VariableUse.QUERY : VariableUse.WRITE;
        }
        Method code = depth < MAX_LIBRARY_DEPTH && !MethodNames.isAsking(name)
                ? flow.code().libraryMethod(owner, name, descriptor)
                : null;
        return code == null
                ? VariableUse.QUERY
                : flow.run(code, List.of(Relation.SAME), depth + 1).usage().use();
    }
}
