package org.gridspace.console.each;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds the functions that the caller has exported with {@code export -f}, which bash passes in variables. Stateless. */
public final class ExportedFunctions {
    private static final Pattern NO_NAME = Pattern.compile("[\\s'\"\\\\;|&<>(){}`=]++");

    private ExportedFunctions() {}

    /** Returns the variable that holds the function with a name, if there is such a function. */
    public static Optional<String> variableOf(String name) {
        return Optional.of("BASH_FUNC_" + name + "%%").filter(variable -> System.getenv(variable) != null);
    }

    /** Returns the definitions of the functions that a command names, and of those that they name, by their names. */
    public static SortedMap<String, String> calledBy(String line) {
        SortedMap<String, String> found = new TreeMap<>();
        addCalled(line, found);
        return found;
    }

    /** Returns a command, followed by the definitions of the functions that it calls. */
    static String withDefinitions(String line) {
        var text = new StringBuilder(line);
        calledBy(line)
                .forEach((name, definition) ->
                        text.append('\n').append(name).append(' ').append(definition));
        return text.toString();
    }

    private static void addCalled(String text, Map<String, String> found) {
        NO_NAME.splitAsStream(text)
                .forEach(name -> variableOf(name).map(System::getenv).ifPresent(definition -> {
                    if (found.put(name, definition) == null) {
                        addCalled(definition, found);
                    }
                }));
    }
}
