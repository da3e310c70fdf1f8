package org.gridspace.code;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.gridspace.code.ReachableCode.Method;
import org.gridspace.travel.VariableUse;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Follows the value of one variable through a task's code, into the methods that it is passed to and the fields that it
 * is stored in, to find out what the code does with it. Single-use and confined to one thread.
 *
 * <p>A task works on copies of its variables, so it must fail if it changes one. Comparing a
 * value before and after the task is not enough for that, because a library's object also changes when it merely fills a
 * cache. This analysis supplies the missing fact: whether the code only queries the value, calls a method of unknown
 * purpose on it, or writes to it (see {@link VariableUse}).
 *
 * <p>The value can reach a method without being passed to it, through a field in which it was stored or a method that
 * returns it. Such fields and methods are its <em>sources</em>. {@link #solve} analyzes every method that uses a known
 * source, which can reveal further sources. The results so far may then be incomplete, so it discards them and starts
 * another round. Sources are only ever added, so the rounds end: when one finds no new source, or as soon as the use is
 * strong enough to answer the caller's question.
 *
 * <p>Within a round, {@link #run} analyzes a method once for each way in which its arguments relate to the value. A
 * recursive call counts as doing nothing, which ends the recursion. All rounds share one budget of runs. A method that
 * is beyond the budget or nested too deeply counts as writing, so that giving up does not hide a change.
 */
final class VariableFlow implements TrackedVariable {
    /** Limits the time and the stack. A variable that is passed further counts as written. */
    private static final int MAX_RUNS = 1_000;

    /** The limit for a library's field, of which a task may use hundreds. */
    private static final int MAX_RUNS_FOR_LIBRARY = 100;

    private static final int MAX_NESTING = 40;
    private static final Result TOO_FAR = new Result(VariableUsage.ANY, Relation.NONE);

    private final ReachableCode code;
    private final @Nullable String field;

    /** The fields that hold the value, by key, and the methods that return it, by signature. */
    private final Map<String, Relation> sources = new LinkedHashMap<>();

    private final Map<List<Object>, Result> results = new HashMap<>();
    private final Map<MethodNode, List<AbstractInsnNode>> lazyInitializations = new HashMap<>();
    private int runsLeft = MAX_RUNS;
    private int nesting;
    private boolean includesUncalledMethods;
    private boolean isReturned;

    /** @param field the {@linkplain ReachableCode#keyOf key} of the variable, or null if it is an argument */
    private VariableFlow(ReachableCode code, @Nullable String field) {
        this.code = code;
        this.field = field;
    }

    /** Prepares the analysis of a field with the given {@linkplain ReachableCode#keyOf key}. */
    static VariableFlow ofField(ReachableCode code, String field) {
        var flow = new VariableFlow(code, field);
        flow.sources.put(field, Relation.SAME);
        return flow;
    }

    /**
     * Returns what a call does with one argument.
     *
     * @param index the position of the argument, where a receiver comes first
     */
    static VariableUsage ofArgument(ReachableCode code, Call call, int index) {
        var flow = new VariableFlow(code, null);
        List<Relation> arguments = new ArrayList<>(Collections.nCopies(index, Relation.NONE));
        arguments.add(Relation.SAME);
        return flow.solve(() -> call.analyze(flow, arguments, 0).usage(), VariableUse.WRITE);
    }

    /** Counts every method as called. */
    void includeUncalledMethods() {
        includesUncalledMethods = true;
    }

    /** Returns what the code does with the field. Its lazy initialization does not count. */
    VariableUsage usage() {
        return solve(() -> VariableUsage.NONE, VariableUse.WRITE);
    }

    /** Returns whether a short analysis shows that the code only reads the content of the field. */
    boolean isOnlyRead() {
        runsLeft = MAX_RUNS_FOR_LIBRARY;
        return solve(() -> VariableUsage.NONE, VariableUse.CALL).use() == VariableUse.QUERY;
    }

    /** @param enough the use that ends the search */
    private VariableUsage solve(Supplier<VariableUsage> start, VariableUse enough) {
        VariableUsage usage;
        int known;
        do {
            known = sources.size();
            results.clear();
            usage = start.get();
            for (String source : List.copyOf(sources.keySet())) {
                for (Method user : code.usersOf(source)) {
                    if (usage.reaches(enough)) {
                        return usage;
                    }
                    usage = isRunByTheTask(user) ? usage.or(follow(user)) : usage;
                }
            }
        } while (sources.size() > known && !usage.reaches(enough));
        return usage;
    }

    private VariableUsage follow(Method user) {
        Result result = run(user, List.of(), 0);
        if (result.returned() != Relation.NONE) {
            isReturned = true;
            addSource(user.signature(), result.returned());
        }
        return result.usage();
    }

    /** Leaves out setters that count as reachable although no code calls them, and parts of a lazy initialization. */
    private boolean isRunByTheTask(Method method) {
        List<Method> callers = code.usersOf(method.signature());
        if (callers.isEmpty()) {
            return includesUncalledMethods || method.isStatic() || !MethodNames.isWriting(method.node().name);
        }
        return !callers.stream()
                .allMatch(caller -> lazyInitializationIn(caller).stream()
                        .anyMatch(step -> step instanceof MethodInsnNode call
                                && method.signature().equals(call.name + call.desc)));
    }

    @Override
    public List<AbstractInsnNode> lazyInitializationIn(Method method) {
        return field == null || !code.usersOf(field).contains(method)
                ? List.of()
                : lazyInitializations.computeIfAbsent(
                        method.node(), unused -> Branches.lazyInitialization(method, field, code));
    }

    @Override
    public Result run(Method method, List<Relation> arguments, int libraryDepth) {
        List<Object> key = List.of(method.node(), arguments, libraryDepth);
        Result known = results.putIfAbsent(key, Result.NONE); // which is what a recursive call gets
        if (known != null) {
            return known;
        }
        nesting++;
        Result result = --runsLeft < 0 || nesting > MAX_NESTING
                ? null
                : new MethodFlow(this, method, arguments, libraryDepth).run();
        nesting--;
        results.put(key, result == null ? TOO_FAR : result);
        return result == null ? TOO_FAR : result;
    }

    @Override
    public ReachableCode code() {
        return code;
    }

    @Override
    public boolean isVariable(String key) {
        return key.equals(field);
    }

    @Override
    public Relation sourceOf(String member) {
        return sources.getOrDefault(member, Relation.NONE);
    }

    @Override
    public void addSource(String member, Relation relation) {
        sources.putIfAbsent(member, relation);
    }

    @Override
    public boolean isConstructing(Method method, FieldInsnNode use) {
        return method.node().name.equals("<init>")
                && use.getOpcode() >= Opcodes.GETFIELD
                && use.owner.equals(method.owner().name())
                && isVariable(code.keyOf(use));
    }

    private List<Method> users() {
        return field == null ? List.of() : code.usersOf(field);
    }

    /** Returns whether the code assigns the field, other than in a constructor or a lazy initialization. */
    boolean isAssigned() {
        for (Method user : users()) {
            for (AbstractInsnNode each : user.node().instructions) {
                if ((each.getOpcode() == Opcodes.PUTSTATIC || each.getOpcode() == Opcodes.PUTFIELD)
                        && isVariable(code.keyOf((FieldInsnNode) each))
                        && !isConstructing(user, (FieldInsnNode) each)
                        && !lazyInitializationIn(user).contains(each)
                        && isRunByTheTask(user)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns whether the code initializes the field lazily. */
    boolean isLazy() {
        return users().stream().anyMatch(user -> !lazyInitializationIn(user).isEmpty());
    }

    /** Returns whether the analysis has found a method that returns the value or a part of it. */
    boolean isReturned() {
        return isReturned;
    }
}
