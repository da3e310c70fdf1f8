package org.gridspace.grid.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.gridspace.client.chunk.BlobClient;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.state.JobWarnings;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.job.JobTrust;
import org.gridspace.job.ResultEntry;
import org.junit.jupiter.api.Test;

/** Tests what the program learns of a task whose process has died. */
class ResultReaderDeathTest {
    private final TaskFuture<Object> future = new TaskFuture<>(() -> "local", Runnable::run);
    private static final BlobClient NOWHERE = new BlobClient(() -> {
        throw new IOException("nowhere");
    });

    private final ResultReader reader = new ResultReader(
            new JobAllowLists(Set.of(), List.of()), JobTrust.MAX_RESULT_BYTES, NOWHERE, new JobWarnings(false));

    private Throwable causeAfter(ResultEntry result) throws InterruptedException {
        reader.complete(future, result, false);
        try {
            throw new AssertionError("gave " + future.get());
        } catch (ExecutionException e) {
            return e.getCause();
        }
    }

    private static ResultEntry died() {
        ResultEntry died = ResultEntry.of(new UUID(1, 2), 0, ResultEntry.Kind.DIED);
        died.message = "the child died";
        died.worker = "w";
        return died;
    }

    @Test
    void complete_missingClassOfTheJdk_namesTheJavaVersionInsteadOfTheClassPath() throws Exception {
        ResultEntry missing = ResultEntry.of(new UUID(1, 2), 0, ResultEntry.Kind.NOT_LOADABLE);
        missing.className = "jdk.internal.Moved";

        assertThat(causeAfter(missing))
                .hasMessageContaining("Java " + Runtime.version().feature())
                .hasMessageNotContaining("class path");
    }

    @Test
    void complete_deathWithEverythingKnown_isInTheCertificate() throws Exception {
        ResultEntry died = died();
        died.limit = "wall-time";
        died.measured = true;
        died.signal = 9;
        died.lastOutput = "one\ntwo";
        died.lastHeartbeat = 1_700_000_000_000L;
        died.ranMillis = 2_500L;
        died.stackTrace = "at remote.Task.call(Task.java:12)";

        Throwable cause = causeAfter(died);

        assertThat(cause).isInstanceOfSatisfying(TaskFailed.class, failed -> {
            DeathCertificate certificate = failed.certificate().orElseThrow();
            assertThat(certificate.limit()).contains("wall-time");
            assertThat(certificate.isMeasured()).isTrue();
            assertThat(certificate.exitCode()).isEmpty();
            assertThat(certificate.signal()).contains(9);
            assertThat(certificate.lastOutput()).containsExactly("one", "two");
            assertThat(certificate.lastHeartbeat()).contains(Instant.ofEpochMilli(1_700_000_000_000L));
            assertThat(certificate.ran()).contains(Duration.ofMillis(2_500));
            assertThat(certificate.worker()).contains("w");
            assertThat(certificate)
                    .hasToString(
                            "limit wall-time, signal 9, ran 2500 ms, last heartbeat 2023-11-14T22:13:20Z, worker w, "
                                    + "last output: one | two");
        });
        assertThat(cause.getCause()).hasToString("at remote.Task.call(Task.java:12)");
    }

    @Test
    void complete_timeLimit_advisesCheckpointsExceptForAResident() throws Exception {
        ResultEntry died = died();
        died.limit = "wall-time";
        var call = new TaskFuture<Object>(() -> "local", Runnable::run);
        call.setOfResident();
        TaskFuture<Object> read = call.newScratchFuture();

        reader.complete(read, died, false);

        assertThat(read.failure()).hasMessage("the child died");
        assertThat(causeAfter(died)).hasMessageContaining("JobSpace.checkpoint");
    }

    @Test
    void complete_deathOfWhichNothingIsKnown_hasAnEmptyCertificate() throws Exception {
        Throwable cause = causeAfter(ResultEntry.of(new UUID(1, 2), 0, ResultEntry.Kind.DIED));
        assertThat(cause)
                .isInstanceOfSatisfying(
                        TaskFailed.class,
                        failed -> assertThat(failed.certificate()).hasValueSatisfying(certificate -> {
                            assertThat(certificate.limit()).isEmpty();
                            assertThat(certificate.isMeasured()).isFalse();
                            assertThat(certificate.lastOutput()).isEmpty();
                            assertThat(certificate).hasToString("no details available");
                        }));
    }

    @Test
    void complete_hostileWorkersWords_areBoundedAndHarmless() throws Exception {
        String nasty = "\u001b[2J\u0007\u202e\u009b".repeat(1 << 18);
        ResultEntry died = died();
        died.message = nasty;
        died.limit = nasty;
        died.worker = nasty;
        died.signal = -7;
        died.lastOutput = (nasty + "\n").repeat(2) + "line\r\n".repeat(100_000);
        died.lastHeartbeat = Long.MIN_VALUE;
        died.ranMillis = -1L;
        died.stackTrace = nasty;

        Throwable cause = causeAfter(died);

        assertThat(cause).isInstanceOfSatisfying(TaskFailed.class, failed -> {
            DeathCertificate certificate = failed.certificate().orElseThrow();
            assertThat(failed.getMessage()).hasSize(2_000);
            assertThat(certificate.limit().orElseThrow()).hasSize(100);
            assertThat(certificate.worker().orElseThrow()).hasSize(100);
            assertThat(certificate.signal()).isEmpty();
            assertThat(certificate.ran()).isEmpty();
            assertThat(certificate.lastOutput()).hasSize(20).containsOnly("line");
            assertThat(failed.getMessage() + certificate + failed.getCause())
                    .matches(text -> text.codePoints()
                            .noneMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.FORMAT));
        });
        assertThat(cause.getCause().toString()).hasSizeLessThanOrEqualTo(32_768);
    }
}
