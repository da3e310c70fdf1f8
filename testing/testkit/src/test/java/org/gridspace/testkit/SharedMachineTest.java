package org.gridspace.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class SharedMachineTest {
    private static Path watched;
    private static String others;

    @TempDir
    private Path folder;

    static class Sociable {
        @Test
        void look() throws Exception {
            others = whatAnotherProcessGets(watched);
        }
    }

    @Tag("alone")
    static class Solitary {
        @Test
        void look() throws Exception {
            others = whatAnotherProcessGets(watched);
        }
    }

    /** Locks belong to processes: this one can't ask for another one while it has any. */
    private static String whatAnotherProcessGets(Path file) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process other = new ProcessBuilder(
                        java, "-cp", System.getProperty("java.class.path"), Other.class.getName(), file.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        return new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Says which locks it gets. */
    static final class Other {
        private Other() {}

        public static void main(String[] arguments) {
            PrintStream out = System.out;
            for (boolean shared : List.of(true, false)) {
                try (FileChannel channel =
                        FileChannel.open(Path.of(arguments[0]), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                    out.print(channel.tryLock(0, Long.MAX_VALUE, shared) == null ? "no " : "yes ");
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    private void run(Class<?> testClass) {
        watched = folder.resolve("machine");
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .addTestExecutionListeners(new SharedMachine(watched))
                        .build())
                .execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(testClass))
                        .build());
    }

    @Test
    void ordinaryClass_letsOrdinaryOnesRunBesideIt() {
        run(Sociable.class);
        assertThat(others).isEqualTo("yes no ");
    }

    @Test
    void classThatIsAlone_letsNobodyRunBesideIt() {
        run(Solitary.class);
        assertThat(others).isEqualTo("no no ");
    }

    @Test
    void class_thatHasEnded_isInNobodysWay() throws Exception {
        run(Solitary.class);
        assertThat(whatAnotherProcessGets(watched)).isEqualTo("yes yes ");
    }
}
