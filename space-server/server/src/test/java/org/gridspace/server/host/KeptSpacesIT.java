package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Predicate;
import org.gridspace.testkit.PreviousRelease;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(1_800) // the first test that needs the previous release has to build it
class KeptSpacesIT {
    @TempDir
    private Path directory;

    private UUID spaceAtLevel(int level) throws Exception {
        UUID id = KeptSpaces.in(directory)
                .own("render", any -> false, true, (space, name) -> false)
                .id();
        KeptSpaces.in(directory).recordLevel(id, level);
        return id;
    }

    private String openWithPreviousRelease() throws Exception {
        try (URLClassLoader release = PreviousRelease.classes()) {
            Class<?> type = release.loadClass(KeptSpaces.class.getName());
            Method in = type.getDeclaredMethod("in", Path.class);
            Class<?> nameTest = release.loadClass(KeptSpaces.NameTest.class.getName());
            Method own = type.getDeclaredMethod("own", String.class, Predicate.class, boolean.class, nameTest);
            in.setAccessible(true);
            own.setAccessible(true);
            Predicate<UUID> never = any -> false;
            return own.invoke(in.invoke(null, directory), "render", never, false, null) // the name is unchanged
                    .toString();
        }
    }

    @Test
    void previousRelease_inADirectoryAtItsNewestLevel_findsTheSpace() throws Exception {
        UUID id = spaceAtLevel(8);

        assertThat(openWithPreviousRelease()).contains(id.toString());
    }

    @Test
    void previousRelease_inADirectoryWhoseSpaceHasRisen_saysWhatItNeeds() throws Exception {
        UUID id = spaceAtLevel(9);
        String before = Files.readString(directory.resolve("spaces"));

        assertThatThrownBy(this::openWithPreviousRelease)
                .isInstanceOf(InvocationTargetException.class)
                .cause()
                .hasMessage(directory + ": space " + id + " in this directory requires feature level 9, but this"
                        + " release of Gridspace supports levels 1 to 8. Nothing was changed; use a newer release");
        assertThat(directory.resolve("spaces")).hasContent(before);
    }
}
