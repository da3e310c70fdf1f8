package org.gridspace;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.JarURLConnection;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import net.jini.core.entry.Entry;
import org.gridspace.grid.Grid;
import org.gridspace.testkit.PreviousRelease;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** What programs, workers and masters of the previous release rest on. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(1_800) // the first test of a machine that needs the previous release builds it
class PreviousApiIT {
    private static final Pattern USED_BY_PROGRAMS =
            Pattern.compile("org/gridspace/(grid|task|failure|client|discovery|job)/[^/]+\\.class");

    /** Public for other modules of ours only, whose releases aren't mixed in one process. */
    private static final Pattern BETWEEN_MODULES =
            Pattern.compile("org\\.gridspace\\.client\\.(ClientConfig|Machine|NearSpace)\\b.*"
                    + "|org\\.gridspace\\.client\\.SpaceClients: void (near|notNear|simulate)\\[.*");

    private final List<Class<?>> previous = new ArrayList<>();
    private URLClassLoader release;

    @BeforeAll
    void load() throws Exception {
        release = PreviousRelease.classes();
        URL library = release.getResource(Grid.class.getName().replace('.', '/') + ".class");
        String jarFile =
                ((JarURLConnection) library.openConnection()).getJarFileURL().getPath();
        try (var jar = new JarFile(jarFile)) {
            for (String name : jar.stream().map(entry -> entry.getName()).toList()) {
                if (USED_BY_PROGRAMS.matcher(name).matches() && !name.endsWith("package-info.class")) {
                    previous.add(release.loadClass(
                            name.substring(0, name.length() - 6).replace('/', '.')));
                }
            }
        }
    }

    @AfterAll
    void close() throws IOException {
        release.close();
    }

    /** What a program that was compiled against a class links to. */
    private static Set<String> members(Class<?> type) {
        Set<String> members = new TreeSet<>();
        for (Method method : type.getMethods()) {
            members.add(
                    method.getReturnType().getName() + " " + method.getName() + parameters(method.getParameterTypes()));
        }
        for (Constructor<?> constructor : type.getConstructors()) {
            members.add("new" + parameters(constructor.getParameterTypes()));
        }
        for (Field field : type.getFields()) {
            members.add(field.getType().getName() + " " + field.getName());
        }
        return members;
    }

    private static String parameters(Class<?>... types) {
        return Arrays.stream(types).map(Class::getName).toList().toString();
    }

    private static boolean isPublic(Class<?> type) {
        return Modifier.isPublic(type.getModifiers())
                && (type.getDeclaringClass() == null || isPublic(type.getDeclaringClass()));
    }

    @Test
    void programs_findEverythingThatTheyWereCompiledAgainst() {
        List<String> missing = new ArrayList<>();
        for (Class<?> type : previous) {
            if (isPublic(type)) {
                Set<String> gone = members(type);
                try {
                    Class<?> present =
                            Class.forName(type.getName(), false, getClass().getClassLoader());
                    gone.removeAll(members(present));
                    gone.forEach(member -> missing.add(type.getName() + ": " + member));
                } catch (ClassNotFoundException e) {
                    missing.add(type.getName());
                }
            }
        }
        missing.removeIf(member -> BETWEEN_MODULES.matcher(member).matches());
        assertThat(missing).isEmpty();
    }

    /** An entry class with other fields never matches: what is new travels in an entry of its own. */
    @Test
    void gridsOwnEntries_haveTheFieldsThatTheyHad() throws Exception {
        Class<?> entry = release.loadClass(Entry.class.getName());
        int compared = 0;
        for (Class<?> type : previous) {
            if (entry.isAssignableFrom(type) && isPublic(type)) {
                Class<?> present =
                        Class.forName(type.getName(), false, getClass().getClassLoader());
                assertThat(fields(present)).as(type.getName()).isEqualTo(fields(type));
                compared++;
            }
        }
        assertThat(compared).isGreaterThan(8);
    }

    private static List<String> fields(Class<?> type) {
        return Arrays.stream(type.getFields())
                .map(field -> field.getDeclaringClass().getName() + " "
                        + field.getType().getName() + " " + field.getName())
                .sorted()
                .toList();
    }
}
