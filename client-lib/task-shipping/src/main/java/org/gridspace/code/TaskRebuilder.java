package org.gridspace.code;

import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.code.ClassReferences.Member;
import org.gridspace.code.digest.ClassCode;
import org.gridspace.code.digest.Digest;
import org.gridspace.travel.RewrittenClasses;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Fits a serialized task to a changed program. Methods throw an {@code IllegalArgumentException} that names the change if
 * the task's values do not suit the new code. Immutable.
 */
public final class TaskRebuilder {
    private final TaskOutline task;
    private final ClassLoader before;

    /** @param before has the class files with which the task was sent */
    public TaskRebuilder(TaskOutline task, ClassLoader before) {
        this.task = task;
        this.before = before;
    }

    /** Refuses code that has none of the task's classes, so that the saved code behind it would run unchanged. */
    public void requireProgramIn(ClassLoader given) {
        List<String> names = Stream.concat(task.capturing().stream(), task.needed().stream())
                .sorted()
                .toList();
        if (!names.isEmpty()
                && names.stream()
                        .allMatch(name -> given.getResource(ClassFile.pathOf(name.replace('.', '/'))) == null)) {
            throw new IllegalArgumentException("it lacks the class " + names.get(0));
        }
    }

    /**
     * Returns the new classes in which the task's lambdas have other names now, with the old names restored, by their paths.
     * A lambda is recognized by its body, or else by its name if its class has the same lambdas as before.
     */
    public SortedMap<String, byte[]> renameLambdas(ClassLoader now) {
        SortedMap<String, byte[]> renamed = new TreeMap<>();
        task.lambdas().stream().collect(Collectors.groupingBy(Member::owner)).forEach((owner, lambdas) -> {
            ClassFile old = ClassShippingRules.isJdk(owner) ? null : ClassFile.find(owner, before);
            if (old == null) {
                return;
            }
            byte[] file = fileOf(owner, now).bytes();
            Map<String, Digest> oldBodies = bodiesIn(old.bytes());
            Map<String, Digest> newBodies = bodiesIn(file);
            Map<String, String> names = new HashMap<>();
            for (Member lambda : lambdas) {
                String signature = lambda.name() + lambda.descriptor();
                if (oldBodies.containsKey(signature)) {
                    String match = match(lambda, oldBodies, newBodies, names.keySet());
                    names.put(match, lambda.name());
                }
            }
            if (names.entrySet().stream().anyMatch(each -> !each.getKey().startsWith(each.getValue() + "("))) {
                renamed.put(ClassFile.pathOf(owner), rename(file, names));
            }
        });
        return renamed;
    }

    private static Map<String, Digest> bodiesIn(byte[] classFile) {
        ClassCode code = ClassCode.of(classFile);
        return code == null ? Map.of() : code.lambdas();
    }

    private static String match(
            Member lambda, Map<String, Digest> oldBodies, Map<String, Digest> newBodies, Set<String> taken) {
        String signature = lambda.name() + lambda.descriptor();
        Digest body = Objects.requireNonNull(oldBodies.get(signature));
        List<String> moved = newBodies.keySet().stream()
                .filter(each -> body.equals(newBodies.get(each)) && !taken.contains(each))
                .filter(each -> !body.equals(oldBodies.get(each))) // that one has been its twin all along
                .toList();
        if (body.equals(newBodies.get(signature)) && !taken.contains(signature)) {
            return signature;
        } else if (!moved.isEmpty()) {
            return moved.get(0);
        } else if (oldBodies.keySet().equals(newBodies.keySet())
                && !oldBodies.containsValue(newBodies.get(signature))
                && !taken.contains(signature)) {
            return signature;
        }
        throw new IllegalArgumentException(
                "it is not clear which lambda is the task's (" + ClassCode.labelOf(lambda.owner(), lambda.name())
                        + "), because its body has changed, and lambdas of its class or their variables have been added, removed, moved or renamed");
    }

    /** @param names the names to restore, by the present names and descriptors. Other lambdas give way */
    private static byte[] rename(byte[] classFile, Map<String, String> names) {
        var node = new ClassNode();
        new ClassReader(classFile).accept(node, 0);
        BinaryOperator<String> nameOf = (name, descriptor) ->
                names.getOrDefault(name + descriptor, names.containsValue(name) ? name + "$other" : name);
        for (MethodNode method : node.methods) {
            method.name = nameOf.apply(method.name, method.desc);
            for (AbstractInsnNode each : method.instructions) {
                Handle target = ReachableCode.lambdaTarget(each);
                if (target != null && target.getOwner().equals(node.name)) {
                    ((InvokeDynamicInsnNode) each).bsmArgs[1] = new Handle(
                            target.getTag(),
                            node.name,
                            nameOf.apply(target.getName(), target.getDesc()),
                            target.getDesc(),
                            target.isInterface());
                }
            }
        }
        var writer = new ClassWriter(0);
        node.accept(writer);
        return writer.toByteArray();
    }

    private static ClassFile fileOf(String name, ClassLoader loader) {
        ClassFile file = ClassFile.find(name.replace('.', '/'), loader);
        if (file == null) {
            throw new IllegalArgumentException("it lacks the class " + name.replace('/', '.'));
        }
        return file;
    }

    /**
     * Returns the files of the task's jar with the classes of the new code, which would otherwise stay hidden behind the old ones.
     *
     * @param now must prefer the result of {@link #renameLambdas}
     */
    public SortedMap<String, byte[]> rebuildJar(Map<String, byte[]> oldJar, ClassLoader now) {
        task.needed().forEach(name -> requireSameFields(name, now));
        var classes = new TaskClasses(load(task.needed(), now), load(task.capturing(), now), task.lambdas());
        SortedMap<String, byte[]> files = new TreeMap<>(oldJar);
        byte[] list = files.remove(RewrittenClasses.FILE);
        files.keySet().removeIf(name -> name.endsWith(".class") || name.startsWith(RewrittenClasses.INITIALIZE));
        Class<?> program = Stream.concat(classes.capturingClasses().stream(), classes.needed().stream())
                .min(Comparator.comparing(Class::getName))
                .orElse(null);
        if (program == null) {
            return files;
        }
        FieldReachability reachability = new FieldReachability(ClassShippingRules.forTaskClass(program)).from(classes);
        for (FieldReachability.StaticUse use : reachability.statics()) {
            if (use.isNeeded()
                    && !task.staticFields()
                            .contains(new Member(use.owner().name(), use.field().name, use.field().desc))) {
                throw new IllegalArgumentException(
                        "it uses the static field " + use.owner().name().replace('/', '.') + "." + use.field().name
                                + ", whose value the failed task did not need");
            }
        }
        var rewriter = new TaskClassRewriter(files, name -> !reachability.isProgram(name));
        for (Member field : task.staticFields()) {
            ParsedClass owner = ParsedClass.of(fileOf(field.owner(), now));
            if (owner.field(field.name(), field.descriptor()) == null) {
                throw new IllegalArgumentException("it has removed or changed the static field "
                        + field.owner().replace('/', '.') + "." + field.name());
            }
            rewriter.strip(owner);
        }
        RewrittenClasses old = RewrittenClasses.decode(list == null ? new byte[0] : list);
        old.forms().keySet().stream()
                .filter(old::strips)
                .forEach(name -> rewriter.strip(ParsedClass.of(fileOf(name, now))));
        return files;
    }

    private static Set<Class<?>> load(Set<String> names, ClassLoader loader) {
        Set<Class<?>> classes = new HashSet<>();
        for (String name : names) {
            classes.add(ClassFile.load(name, loader)
                    .orElseThrow(() -> new IllegalArgumentException(
                            "its class " + name + "  is missing, or needs a library or a newer Java")));
        }
        return classes;
    }

    private void requireSameFields(String name, ClassLoader now) {
        String host = name.replaceFirst("\\$\\d+$", "");
        if (!host.equals(name) && countAnonymous(host, before) != countAnonymous(host, now)) {
            throw new IllegalArgumentException("it has added or removed anonymous classes of " + host
                    + ", so it is not clear which is the task's");
        }
        if (!instanceFields(fileOf(name, before)).equals(instanceFields(fileOf(name, now)))) {
            throw new IllegalArgumentException(
                    "it has changed the fields of " + name + ", of which the task holds an object");
        }
    }

    private static long countAnonymous(String host, ClassLoader loader) {
        return ParsedClass.of(fileOf(host, loader)).node().innerClasses.stream()
                .filter(inner -> inner.innerName == null)
                .count();
    }

    private static Set<String> instanceFields(ClassFile file) {
        return ParsedClass.of(file).node().fields.stream()
                .filter(field -> !Modifier.isStatic(field.access))
                .map(field -> field.name + " " + field.desc)
                .collect(Collectors.toSet());
    }
}
