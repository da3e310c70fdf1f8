package org.gridspace.code;

import java.util.List;
import java.util.Set;

/** Tells the purpose of a method of the JDK or a library from the conventions for names. Stateless. */
final class MethodNames {
    private static final List<String> WRITING =
            words("add put set remove clear append prepend insert push pop poll offer take enqueue dequeue drain delete"
                    + " retain replace merge computeIf update increment decrement accumulate getAnd compareAnd register"
                    + " record reset invalidate sort shuffle swap fill flip mark");

    private static final List<String> ASKING = words(
            "get is has can contains find lookup size length count to as equals hashCode compareTo iterator spliterator"
                    + " stream parallelStream keySet keys values entrySet entries");

    /** Methods that derive a result from their arguments, and may use their object as scratch space. */
    private static final List<String> COMPUTING = words(
            "format print render parse load decode encode serialize deserialize dump convert evaluate match compute"
                    + " calculate solve predict");

    /** Methods that return nothing, although they only read their object. */
    private static final List<String> VISITING =
            words("forEach print println printf check validate verify require wait notify");

    private static final List<String> CREATING =
            words("create new read parse to copy deepCopy clone build from collect getConnection");

    private static final Set<String> RUNNING = Set.of("run", "call", "accept");

    private static final List<String> OUTPUTS =
            List.of("Ljava/io/OutputStream;", "Ljava/io/Writer;", "Ljava/io/File;", "Ljava/lang/Appendable;");

    private MethodNames() {}

    private static List<String> words(String text) {
        return List.of(text.split(" "));
    }

    /** Returns whether a method changes its object, or if it is static, its argument. */
    static boolean isWriting(String name) {
        return startsWithAny(name, WRITING) || name.endsWith("$eq"); // Scala's += and assignments
    }

    static boolean isAsking(String name) {
        return startsWithAny(name, ASKING) && !isWriting(name);
    }

    static boolean isComputing(String name) {
        return startsWithAny(name, COMPUTING) && !isWriting(name);
    }

    /** Returns whether a method without a result has another purpose than to change its object. */
    static boolean isVisiting(String name, String descriptor) {
        return startsWithAny(name, VISITING) || OUTPUTS.stream().anyMatch(descriptor::contains);
    }

    /** Returns whether the result of a method is a new object rather than a part of its own. */
    static boolean isCreating(String name) {
        return startsWithAny(name, CREATING);
    }

    /** Returns whether a method changes its object only if an entry is missing, as a cache does. */
    static boolean isFilling(String name) {
        return name.endsWith("IfAbsent");
    }

    /** Returns whether a method of a functional interface runs code for its effects. */
    static boolean isRunning(String name) {
        return RUNNING.contains(name);
    }

    /** Returns whether a method of a library is the way in which a dynamic language calls any other method. */
    static boolean isDispatching(String name) {
        return startsWithAny(name, List.of("call", "invoke"));
    }

    /** Returns whether a type is one of the functional interfaces through which a program runs its own code. */
    static boolean isFunction(String type) {
        return type.startsWith("java/util/function/")
                || type.equals("java/lang/Runnable")
                || type.equals("java/util/concurrent/Callable");
    }

    private static boolean startsWithAny(String name, List<String> words) {
        for (String word : words) {
            if (name.startsWith(word)
                    && (name.length() == word.length() || !Character.isLowerCase(name.charAt(word.length())))) {
                return true;
            }
        }
        return false;
    }
}
