package org.gridspace.testkit.queue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.gridspace.testkit.queue.SlowTests.Inputs;
import org.gridspace.testkit.queue.TestClassResult.Outcome;

/**
 * Remembers the inputs with which slow classes have passed, as one empty file for each fingerprint. Immutable.
 *
 * @param buildStart when the build has begun to read the sources
 */
record PassRecords(Path folder, Map<TestClass, Inputs> inputs, Instant buildStart) {
    /** The machine's programs are inputs too, but no list of them would be complete. */
    private static final Duration VALIDITY = Duration.ofDays(7);

    /** Returns whether a class is slow, and has recently passed with its present inputs. */
    boolean hasPassed(TestClass test) {
        Inputs present = inputs.get(test);
        return present != null && isValid(folder.resolve(present.fingerprint()).toFile());
    }

    private boolean isValid(File marker) {
        return marker.lastModified() > buildStart.minus(VALIDITY).toEpochMilli();
    }

    /** Deletes the records that no longer count. */
    void deleteExpired() throws IOException {
        File[] expired = folder.toFile().listFiles(marker -> marker.length() == 0 && !isValid(marker));
        for (File marker : expired == null ? new File[0] : expired) {
            Files.deleteIfExists(marker.toPath());
        }
    }

    /** Records a pass only if no test was skipped, and if no input was edited after the build had begun. */
    void update(TestClass test, TestClassResult result) {
        Inputs present = inputs.get(test);
        if (present == null) {
            return;
        }
        Path marker = folder.resolve(present.fingerprint());
        try {
            Files.deleteIfExists(marker);
            if (!result.tests().isEmpty()
                    && result.count(Outcome.PASSED) == result.tests().size()
                    && present.files().stream()
                            .allMatch(file -> file.toFile().lastModified() < buildStart.toEpochMilli())) {
                Files.createDirectories(folder);
                Files.write(marker, new byte[0]);
            }
        } catch (IOException e) {
            // Without a record, the class only runs again.
        }
    }
}
