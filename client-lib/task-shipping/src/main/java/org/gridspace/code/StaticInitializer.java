package org.gridspace.code;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * The static initializer of a class, split into statements that can be copied individually. A statement ends where the
 * operand stack is empty, no jump crosses the boundary and no local variable is used on both sides. Confined to one
 * thread.
 */
public final class StaticInitializer {
    public static final String NAME = "<clinit>";

    private static final Pattern OFFSET_METHOD =
            Pattern.compile(".*Offset.*\\((Ljava/lang/reflect/Field;|Ljava/lang/Class;Ljava/lang/String;)\\)J");

    private final ClassNode owner;
    private final MethodNode code;
    private final AbstractInsnNode[] nodes;
    private final List<Statement> statements = new ArrayList<>();

    /**
     * One statement of the initializer.
     *
     * @param from the index of its first instruction
     * @param to the index after its last instruction
     * @param writes the names of the class's own static fields that it assigns
     * @param reads the names of the class's own static fields that it reads
     */
    record Statement(int from, int to, Set<String> writes, Set<String> reads) {}

    private StaticInitializer(ClassNode owner, MethodNode code) {
        this.owner = owner;
        this.code = code;
        this.nodes = code.instructions.toArray();
    }

    /**
     * Splits the static initializer of a class, which must have been read with expanded frames.
     *
     * @return null if the class has no static initializer
     */
    public static @Nullable StaticInitializer of(ClassNode owner) {
        for (MethodNode method : owner.methods) {
            if (method.name.equals(NAME)) {
                var initializer = new StaticInitializer(owner, method);
                initializer.split();
                return initializer;
            }
        }
        return null;
    }

    /**
     * Returns whether a static field always gets its value from its own class: a compile-time constant, an enum
     * constant, a synthetic field, a field of an interface (which cannot be assigned from outside), the memory offset
     * of a field, which depends on the JVM's options, or the list of serial fields, which counts only if it is final.
     */
    public static boolean isSelfInitialized(ClassNode owner, FieldNode field) {
        return field.value != null
                || (field.access & (Opcodes.ACC_ENUM | Opcodes.ACC_SYNTHETIC)) != 0
                || (owner.access & Opcodes.ACC_INTERFACE) != 0
                || field.name.equals("serialPersistentFields")
                || isFieldOffset(owner, field);
    }

    /** Recognizes a constant like those of Scala's lazy values: a {@code long} that is computed from a field. */
    private static boolean isFieldOffset(ClassNode owner, FieldNode field) {
        return field.desc.equals("J")
                && (field.access & Opcodes.ACC_FINAL) != 0
                && owner.methods.stream()
                        .filter(method -> method.name.equals(NAME))
                        .flatMap(method -> Arrays.stream(method.instructions.toArray()))
                        .anyMatch(each -> each instanceof FieldInsnNode store
                                && store.name.equals(field.name)
                                && store.getOpcode() == Opcodes.PUTSTATIC
                                && store.getPrevious() instanceof MethodInsnNode call
                                && OFFSET_METHOD.matcher(call.name + call.desc).matches());
    }

    public MethodNode code() {
        return code;
    }

    private void split() {
        boolean[] joined = new boolean[nodes.length + 1]; // True where no statement may start.
        if (returns() > 1) {
            statements.add(statement(0, nodes.length));
            return;
        }
        Frame<BasicValue>[] frames;
        try {
            frames = new Analyzer<>(new BasicInterpreter()).analyze(owner.name, code);
        } catch (AnalyzerException e) {
            statements.add(statement(0, nodes.length));
            return;
        }
        for (int i = 0; i < nodes.length; i++) {
            joined[i] = frames[i] == null || frames[i].getStackSize() > 0;
        }
        joinJumps(joined);
        joinVariables(joined);
        int from = 0;
        for (int i = 1; i <= nodes.length; i++) {
            if (i == nodes.length || isInstruction(nodes[i]) && !joined[i]) {
                if (hasInstruction(from, i)) {
                    statements.add(statement(from, i));
                    from = i;
                }
            }
        }
    }

    private long returns() {
        return Arrays.stream(nodes)
                .filter(node -> node.getOpcode() == Opcodes.RETURN)
                .count();
    }

    private boolean hasInstruction(int from, int to) {
        for (int i = from; i < to; i++) {
            if (isInstruction(nodes[i])) {
                return true;
            }
        }
        return false;
    }

    private static boolean isInstruction(AbstractInsnNode node) {
        return node.getOpcode() >= 0;
    }

    /** Returns the index of the first instruction at or after a label. */
    private int target(LabelNode label) {
        int at = code.instructions.indexOf(label);
        while (at < nodes.length - 1 && !isInstruction(nodes[at])) {
            at++;
        }
        return at;
    }

    private static void join(boolean[] joined, int one, int other) {
        for (int i = Math.min(one, other) + 1; i < Math.max(one, other); i++) {
            joined[i] = true;
        }
    }

    private void joinJumps(boolean[] joined) {
        for (int i = 0; i < nodes.length; i++) {
            for (LabelNode label : targets(nodes[i])) {
                int to = target(label);
                join(joined, i, to);
                if (to <= i) {
                    joined[i] = true; // The backward jump is part of the loop.
                }
            }
        }
        for (TryCatchBlockNode block : code.tryCatchBlocks) {
            int handler = target(block.handler);
            join(joined, target(block.start), handler);
            join(joined, target(block.start), target(block.end));
            joined[handler] = true;
        }
    }

    private static List<LabelNode> targets(AbstractInsnNode node) {
        if (node instanceof JumpInsnNode jump) {
            return List.of(jump.label);
        }
        var labels = new ArrayList<LabelNode>();
        if (node instanceof TableSwitchInsnNode choice) {
            labels.addAll(choice.labels);
            labels.add(choice.dflt);
        } else if (node instanceof LookupSwitchInsnNode choice) {
            labels.addAll(choice.labels);
            labels.add(choice.dflt);
        }
        return labels;
    }

    private void joinVariables(boolean[] joined) {
        Map<Integer, Integer> stored = new HashMap<>();
        for (int i = 0; i < nodes.length; i++) {
            int variable = nodes[i] instanceof VarInsnNode each
                    ? each.var
                    : nodes[i] instanceof IincInsnNode increment ? increment.var : -1;
            if (variable >= 0 && isStore(nodes[i])) {
                stored.putIfAbsent(variable, i);
            } else if (variable >= 0) {
                int since = stored.getOrDefault(variable, 0);
                join(joined, since, i);
                joined[i] = true;
            }
        }
    }

    private static boolean isStore(AbstractInsnNode node) {
        return node.getOpcode() >= Opcodes.ISTORE && node.getOpcode() <= Opcodes.ASTORE;
    }

    private Statement statement(int from, int to) {
        Set<String> writes = new HashSet<>();
        Set<String> reads = new HashSet<>();
        for (AbstractInsnNode each : withGeneratedMethods(from, to)) {
            if (each instanceof FieldInsnNode field && field.owner.equals(owner.name)) {
                if (field.getOpcode() == Opcodes.PUTSTATIC) {
                    writes.add(field.name);
                } else if (field.getOpcode() == Opcodes.GETSTATIC) {
                    reads.add(field.name);
                }
            }
        }
        return new Statement(from, to, writes, reads);
    }

    /** Returns instructions, and those of the methods into which a compiler has moved a part of the initializer. */
    private List<AbstractInsnNode> withGeneratedMethods(int from, int to) {
        var all = new ArrayList<>(Arrays.asList(nodes).subList(from, to));
        for (int i = from; i < to; i++) {
            if (nodes[i] instanceof MethodInsnNode call && call.owner.equals(owner.name) && call.desc.equals("()V")) {
                owner.methods.stream()
                        .filter(method -> method.name.equals(call.name) && method.desc.equals(call.desc))
                        .filter(method -> (method.access & Opcodes.ACC_SYNTHETIC) != 0)
                        .forEach(method -> method.instructions.forEach(all::add));
            }
        }
        return all;
    }

    /**
     * Matches the statements that initialize a field: those that assign it, and those that read it without assigning
     * any field.
     */
    public static Predicate<Statement> initializing(String field) {
        return statement -> statement.writes().contains(field)
                || statement.writes().isEmpty() && statement.reads().contains(field);
    }

    /**
     * Matches the statements that assign a self-initialized field (see {@link #isSelfInitialized}), and those that assign nothing
     * and read only such fields.
     */
    public static Predicate<Statement> own(ClassNode owner) {
        Set<String> own = owner.fields.stream()
                .filter(field -> isSelfInitialized(owner, field))
                .map(field -> field.name)
                .collect(Collectors.toSet());
        return statement -> statement.writes().isEmpty()
                ? !statement.reads().isEmpty() && own.containsAll(statement.reads())
                : !Collections.disjoint(own, statement.writes());
    }

    /**
     * Returns the statements that use no field of the class and affect the process by calling only methods outside the
     * program. Statements that print are excluded.
     */
    List<Statement> sideEffects(Predicate<String> isExternal) {
        var sideEffects = new ArrayList<Statement>();
        for (Statement statement : statements) {
            boolean hasCall = false;
            boolean onlyExternalCalls =
                    statement.writes().isEmpty() && statement.reads().isEmpty();
            for (int i = statement.from(); i < statement.to(); i++) {
                if (nodes[i] instanceof MethodInsnNode call) {
                    hasCall = true;
                    onlyExternalCalls &= isExternal.test(call.owner) && !call.owner.equals("java/io/PrintStream");
                }
            }
            if (hasCall && onlyExternalCalls) {
                sideEffects.add(statement);
            }
        }
        return sideEffects;
    }

    /** Returns whether a statement that uses no field of the class calls the program. */
    boolean callsForSideEffect(Predicate<String> isProgram) {
        return instructions(statement ->
                        statement.writes().isEmpty() && statement.reads().isEmpty())
                .stream()
                .anyMatch(each -> each instanceof MethodInsnNode call && isProgram.test(call.owner));
    }

    /** Returns whether any statement matches the predicate. */
    public boolean has(Predicate<Statement> which) {
        return statements.stream().anyMatch(which);
    }

    /**
     * Appends copies of the matching statements, followed by a return, to a method that has no local variables of its
     * own.
     */
    public void copy(Predicate<Statement> which, MethodNode into) {
        for (Statement statement : statements) {
            if (which.test(statement)) {
                new StatementCopier(statement, into).copy();
            }
        }
        AbstractInsnNode last = into.instructions.getLast();
        if (last == null || last.getOpcode() != Opcodes.RETURN) {
            into.instructions.add(new InsnNode(Opcodes.RETURN));
        }
    }

    /** Returns the instructions of the matching statements. */
    List<AbstractInsnNode> instructions(Predicate<Statement> which) {
        var found = new ArrayList<AbstractInsnNode>();
        for (Statement statement : statements) {
            if (which.test(statement)) {
                found.addAll(Arrays.asList(nodes).subList(statement.from(), statement.to()));
            }
        }
        return found;
    }

    /** Copies one statement into another method. */
    private final class StatementCopier {
        private final Statement statement;
        private final MethodNode into;
        private final Map<LabelNode, LabelNode> labels = new HashMap<>();
        private final Set<LabelNode> jumpedTo = new HashSet<>();
        private final Set<Integer> stored = new HashSet<>();

        StatementCopier(Statement statement, MethodNode into) {
            this.statement = statement;
            this.into = into;
        }

        void copy() {
            int from = statement.from();
            while (from > 0 && !isInstruction(nodes[from - 1])) {
                from--; // Include the preceding labels, because a loop may jump back to them.
            }
            for (int i = from; i < statement.to(); i++) {
                jumpedTo.addAll(targets(nodes[i]));
                if (nodes[i] instanceof LabelNode label) {
                    labels.put(label, new LabelNode());
                } else if (nodes[i] instanceof VarInsnNode variable && isStore(variable)) {
                    stored.add(variable.var);
                    if (variable.getOpcode() == Opcodes.LSTORE || variable.getOpcode() == Opcodes.DSTORE) {
                        stored.add(variable.var + 1);
                    }
                }
            }
            code.tryCatchBlocks.forEach(block -> jumpedTo.add(block.handler));
            into.instructions.add(new InsnNode(Opcodes.NOP)); // Keeps two stack map frames from having the same offset.
            boolean isTarget = false;
            for (int i = from; i < statement.to(); i++) {
                if (nodes[i] instanceof LabelNode label) {
                    isTarget |= jumpedTo.contains(label);
                } else if (isInstruction(nodes[i])) {
                    isTarget = false;
                }
                copy(nodes[i], isTarget);
            }
            copyHandlers();
        }

        private void copy(AbstractInsnNode node, boolean isTarget) {
            if (node instanceof FrameNode frame) {
                if (isTarget) {
                    into.instructions.add(own(frame));
                }
            } else if (!(node instanceof LineNumberNode) && (node.getOpcode() != Opcodes.RETURN || returns() > 1)) {
                into.instructions.add(node.clone(labels));
            }
        }

        /** Returns a copy of the frame without the local variables of other statements. */
        private FrameNode own(FrameNode frame) {
            List<Object> locals = new ArrayList<>();
            int variable = 0;
            for (Object local : frame.local) {
                boolean isWide = local == Opcodes.LONG || local == Opcodes.DOUBLE;
                if (stored.contains(variable)) {
                    locals.add(local);
                } else {
                    locals.add(Opcodes.TOP);
                    if (isWide) {
                        locals.add(Opcodes.TOP);
                    }
                }
                variable += isWide ? 2 : 1;
            }
            while (!locals.isEmpty() && locals.get(locals.size() - 1) == Opcodes.TOP) {
                locals.remove(locals.size() - 1);
            }
            List<Object> stack = frame.stack == null ? List.of() : frame.stack;
            return new FrameNode(Opcodes.F_NEW, locals.size(), locals.toArray(), stack.size(), stack.toArray());
        }

        private void copyHandlers() {
            for (TryCatchBlockNode block : code.tryCatchBlocks) {
                int at = target(block.start);
                if (at >= statement.from() && at < statement.to()) {
                    into.tryCatchBlocks.add(new TryCatchBlockNode(
                            labels.get(block.start), labels.get(block.end), labels.get(block.handler), block.type));
                }
            }
        }
    }

    /**
     * Returns whether a field of an enum can be changed after the constructor has run, so that its value must be
     * shipped.
     */
    public static boolean isMutableInstanceField(FieldNode field) {
        return (field.access & (Opcodes.ACC_STATIC | Opcodes.ACC_FINAL | Opcodes.ACC_SYNTHETIC)) == 0;
    }
}
