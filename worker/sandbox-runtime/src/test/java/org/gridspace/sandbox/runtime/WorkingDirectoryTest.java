package org.gridspace.sandbox.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.FileInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkingDirectoryTest {
    @TempDir
    Path temp;

    /** A program that changes its working directory and prints what it finds there. */
    public static final class Wanderer {
        private Wanderer() {}

        @SuppressWarnings("checkstyle:RegexpSinglelineJava") // reports to the test
        public static void main(String[] arguments) throws Exception {
            WorkingDirectory.enter();
            String read;
            try (var in = new FileInputStream("näme.txt")) {
                read = new String(in.readAllBytes(), UTF_8);
            }
            System.out.println(String.join(
                    "|",
                    read,
                    Files.readString(Path.of("näme.txt")),
                    new File("näme.txt").getAbsolutePath(),
                    Path.of("näme.txt").toAbsolutePath().toString(),
                    System.getProperty("user.dir")));
        }
    }

    @Test
    void enter_anotherDirectory_isWhereNamesAreLookedUp() throws Exception {
        Path there = Files.createDirectory(temp.resolve("with a blänk"));
        Path file = Files.writeString(there.resolve("näme.txt"), "found");
        var builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-Dfile.encoding=UTF-8",
                "-Dsun.jnu.encoding=UTF-8",
                "-Djava.io.tmpdir=" + temp,
                "-D" + SandboxProcessSettings.DIRECTORY + "=" + there,
                "-cp",
                System.getProperty("java.class.path"),
                Wanderer.class.getName());
        builder.environment().put("LC_ALL", "C.UTF-8");
        Process process = builder.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8).strip();

        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        assertThat(said)
                .isEqualTo(String.join("|", "found", "found", file.toString(), file.toString(), there.toString()));
    }
}
