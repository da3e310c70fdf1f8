package org.gridspace.code;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.gridspace.travel.allow.TaskCodeClasses;
import org.objectweb.asm.Type;

/**
 * Collects the classes that a task's code refers to. The allow-list of classes that the task's results may contain is
 * derived from them. Stateless.
 */
final class ReferencedClassCollector {
    private ReferencedClassCollector() {}

    /** @param reached the program's classes that the task can reach */
    static TaskCodeClasses of(List<ParsedClass> reached, ClassShippingRules rules) {
        Set<String> packages = new HashSet<>(rules.projectPrefixes());
        Set<String> named = new HashSet<>();
        for (ParsedClass each : reached) {
            String name = each.name().replace('/', '.');
            named.add(name);
            ClassFile file = ClassFile.find(each.name(), each.loader());
            if (file == null || rules.originOf(each.name(), file.location()) == ClassOrigin.PROGRAM) {
                packages.add(name.substring(0, Math.max(0, name.lastIndexOf('.'))));
            }
            if (file != null) {
                ClassReferences references = ClassReferences.of(file.bytes());
                Stream.concat(references.supertypes().stream(), references.others().stream())
                        .filter(other -> !ClassShippingRules.isProvidedBySandbox(other))
                        .forEach(other -> named.add(other.replace('/', '.')));
                references.members().forEach(member -> addCall(member, named));
            }
        }
        return new TaskCodeClasses(packages, named);
    }

    private static void addCall(ClassReferences.Member member, Set<String> named) {
        if (!member.descriptor().startsWith("(") || ClassShippingRules.isProvidedBySandbox(member.owner())) {
            return;
        }
        Type returned = Type.getReturnType(member.descriptor());
        if (returned.getSort() == Type.OBJECT && ClassShippingRules.isJdk(returned.getInternalName())) {
            named.add(TaskCodeClasses.call(member.owner().replace('/', '.'), returned.getClassName()));
        }
    }
}
