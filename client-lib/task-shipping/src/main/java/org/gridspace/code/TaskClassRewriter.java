package org.gridspace.code;

import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.gridspace.common.Sha256;
import org.gridspace.travel.RewrittenClasses;

/**
 * Adds rewritten classes to a task's jar. A class whose static fields the task ships is stripped of its initializer. The
 * task's other classes keep theirs, but are prepared for a later task of the same process that ships their fields,
 * because a loaded class cannot be replaced. Single-use.
 */
final class TaskClassRewriter {
    private final Map<String, byte[]> files;
    private final Predicate<String> isExternal;
    private final Map<String, RewrittenClasses.Form> forms = new HashMap<>();
    private final Set<String> visited = new HashSet<>();

    /** @param files the files of the jar, to which this object adds */
    TaskClassRewriter(Map<String, byte[]> files, Predicate<String> isExternal) {
        this.files = files;
        this.isExternal = isExternal;
    }

    void strip(ParsedClass owner) {
        if (visited.add(owner.name())) {
            add(owner, true);
        }
    }

    /** Prepares the reachable classes that have not been stripped, and writes the list of all rewritten classes. */
    void finish(FieldReachability reachability) {
        Set<String> needed = reachability.indirectlyUsedClasses(visited);
        reachability.classes().forEach(this::prepare);
        files.put(RewrittenClasses.FILE, new RewrittenClasses(forms, needed).encode());
    }

    private void prepare(ParsedClass owner) {
        try {
            if (visited.add(owner.name()) && mayBeShippedLater(owner)) {
                add(owner, false);
            }
        } catch (IndexOutOfBoundsException | LinkageError e) {
            return; // The class is too large or lacks a dependency. A task that ships its fields gets another process.
        }
        String host = owner.node().nestHostClass; // The JVM loads it along with the class.
        ClassFile file = host == null || visited.contains(host) ? null : GeneratedClasses.find(host, owner.loader());
        if (file != null) {
            ParsedClass.readable(file).ifPresent(this::prepare);
        }
    }

    private static boolean mayBeShippedLater(ParsedClass owner) {
        return owner.method(StaticInitializer.NAME, "()V") != null
                && owner.node().fields.stream()
                        .anyMatch(field -> Modifier.isStatic(field.access)
                                && !StaticInitializer.isSelfInitialized(owner.node(), field))
                && ClassFile.load(owner.name(), owner.loader())
                        .filter(loaded -> !ClassFile.hasDefaultVersion(loaded))
                        .isPresent();
    }

    private void add(ParsedClass owner, boolean strips) {
        byte[] original = InitializerStripper.original(owner).bytes();
        byte[] stripped = InitializerStripper.of(owner, isExternal);
        files.put(
                ClassFile.pathOf(owner.name()),
                strips ? stripped : InitializerStripper.withBothInitializers(owner, isExternal));
        if (!Arrays.equals(original, stripped)) {
            forms.put(owner.name(), new RewrittenClasses.Form(Sha256.hexOf(original), Sha256.hexOf(stripped), strips));
            if (!strips) {
                files.put(RewrittenClasses.INITIALIZE + owner.name(), new byte[0]);
            }
        }
    }
}
