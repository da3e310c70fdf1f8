package org.gridspace.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class TestClassWatchdogTest {
    private static final List<String> SEEN = new ArrayList<>();
    private static Path watched;

    @TempDir
    private Path folder;

    /** A sample test that records the contents of the watched directory while it runs. */
    static class Looking {
        @Test
        void look() throws IOException {
            SEEN.addAll(names(watched));
        }
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    private void run(Executor later, Runnable end) {
        watched = folder;
        SEEN.clear();
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .addTestExecutionListeners(new TestClassWatchdog(folder, later, end))
                        .build())
                .execute(LauncherDiscoveryRequestBuilder.request()
                        .selectors(selectClass(Looking.class))
                        .build());
    }

    @Test
    void class_whileItRuns_hasAFile() throws IOException {
        run(task -> {}, () -> {});
        assertThat(SEEN).containsExactly(Looking.class.getName() + ".running");
        assertThat(names(folder)).isEmpty();
    }

    @Test
    void class_thatStaysForTooLong_endsTheProcess() {
        List<String> ended = new ArrayList<>();
        run(Runnable::run, () -> ended.add("process"));
        assertThat(ended).containsExactly("process");
    }

    @Test
    void class_thatHasEndedInTime_endsNothing() {
        List<Runnable> later = new ArrayList<>();
        List<String> ended = new ArrayList<>();
        run(later::add, () -> ended.add("process"));
        later.forEach(Runnable::run);
        assertThat(ended).isEmpty();
    }
}
