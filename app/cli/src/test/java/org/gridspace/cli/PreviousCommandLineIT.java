package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.gridspace.testkit.PreviousRelease;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that the commands and options of the previous release still exist, unless the changelog says that they are gone. */
@Timeout(1_800) // may have to build the previous release first
class PreviousCommandLineIT {
    @Test
    void commandsAndOptions_areStillThere() throws Exception {
        try (URLClassLoader release = PreviousRelease.classes()) {
            Set<String> previous = words(release.loadClass("org.gridspace.cli.GridspaceCommand"));
            assertThat(previous)
                    .contains(
                            "gridspace space --data",
                            "gridspace verify processes --faults",
                            "gridspace consume --one-at-a-time");
            String changelog = Files.readString(SourceCheckout.file("CHANGELOG.md"));
            previous.removeIf(word -> word.contains(" --") && changelog.contains("`" + word + "` is gone"));
            assertThat(words(GridspaceCommand.class)).containsAll(previous);
        }
    }

    /** Returns every combination of a command and one of its options. */
    private static Set<String> words(Class<?> root) throws ReflectiveOperationException {
        Method all = root.getDeclaredMethod("commandLine", String.class);
        all.setAccessible(true);
        Set<String> words = new TreeSet<>();
        collect("gridspace", all.invoke(null, ""), words);
        return words;
    }

    private static void collect(String name, Object line, Set<String> words) throws ReflectiveOperationException {
        words.add(name);
        for (Object option : (List<?>) call(call(line, "getCommandSpec"), "options")) {
            for (String each : (String[]) call(option, "names")) {
                words.add(name + " " + each);
            }
        }
        for (Map.Entry<?, ?> command : ((Map<?, ?>) call(line, "getSubcommands")).entrySet()) {
            collect(name + " " + command.getKey(), command.getValue(), words);
        }
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }
}
