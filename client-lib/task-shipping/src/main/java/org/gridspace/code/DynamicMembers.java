package org.gridspace.code;

import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Collects the names through which code in a dynamic language, such as Groovy, may use fields and methods. Such code
 * passes a name to its language's runtime, so the bytecode does not say which class declares the member. Confined to
 * one thread.
 */
final class DynamicMembers {
    /** The method that dispatches calls in classes that Groovy has compiled without {@code invokedynamic}. */
    private static final String CALL_SITES = "$getCallSiteArray";

    private static final Pattern ACCESSOR_PREFIX = Pattern.compile("^(get|set|is)(?=\\p{Lu})");

    private final Map<ParsedClass, Boolean> dynamicClasses = new IdentityHashMap<>();
    private final Set<String> names = new HashSet<>();

    /** Records the names in an instruction of the given class. */
    void add(AbstractInsnNode instruction, ParsedClass in) {
        if (instruction instanceof LdcInsnNode constant
                && constant.cst instanceof String name
                && dynamicClasses.computeIfAbsent(in, DynamicMembers::isDynamic)) {
            names.add(property(name));
        }
        linkedNames(instruction).map(DynamicMembers::property).forEach(names::add);
    }

    boolean isEmpty() {
        return names.isEmpty();
    }

    /** Returns whether the code names a field or method, or the property that it implements. */
    boolean includes(String member) {
        return names.contains(property(member));
    }

    /** Returns a form of a name that is the same for a field and its accessors. */
    private static String property(String member) {
        String name = ACCESSOR_PREFIX.matcher(member).replaceFirst("");
        return name.isEmpty() ? name : Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }

    private static boolean isDynamic(ParsedClass type) {
        for (MethodNode method : type.node().methods) {
            if (method.name.equals(CALL_SITES)) {
                return true;
            }
            for (AbstractInsnNode each : method.instructions) {
                if (linkedNames(each).findAny().isPresent()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the strings that an instruction passes to a bootstrap method outside the JDK. */
    private static Stream<String> linkedNames(AbstractInsnNode instruction) {
        return instruction instanceof InvokeDynamicInsnNode call && !ClassShippingRules.isJdk(call.bsm.getOwner())
                ? Stream.of(call.bsmArgs).filter(String.class::isInstance).map(String.class::cast)
                : Stream.empty();
    }
}
