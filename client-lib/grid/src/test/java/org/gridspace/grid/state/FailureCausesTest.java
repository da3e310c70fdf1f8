package org.gridspace.grid.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.gridspace.job.JobDetails;
import org.gridspace.job.JobDetails.MachineCount;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.TaskResultEntry;
import org.junit.jupiter.api.Test;

class FailureCausesTest {
    private final FailureCauses causes = new FailureCauses();

    private void threw(String message, String frames, String machine) {
        var result = new TaskResultEntry();
        result.kind = ResultEntry.Kind.THREW.toString();
        result.className = "Bad";
        result.message = message;
        result.stackTrace = "Bad: " + message + "\n\tat " + frames;
        result.machine = machine;
        causes.addAttempt(4, result, new IllegalStateException());
    }

    @Test
    void failures_atOnePlace_areOneCauseWithTheFirstMessage() {
        threw("file 1", "A.run(A.java:1)", "pike");
        threw("file 2", "job//A.run(A.java:1)", "pike");
        threw("file 3", "A.run(A.java:2)", "perch");

        assertThat(causes.causes()).hasSize(2).first().satisfies(cause -> {
            assertThat(cause.message()).isEqualTo("file 1");
            assertThat(cause.machines()).containsExactly(new MachineCount("pike", 2));
            assertThat(cause.isCut()).isFalse();
        });
    }

    @Test
    void failures_ofManyCausesAndMachines_areBoundedButAllCounted() {
        for (int i = 0; i < 1_000; i++) {
            threw("", "A.run(A.java:" + i % 20 + ")", "machine " + i);
        }

        assertThat(causes.causes()).hasSize(JobDetails.MAX_CAUSES).allSatisfy(cause -> {
            assertThat(cause.count()).isEqualTo(50);
            assertThat(cause.machines()).hasSize(JobDetails.MAX_MACHINES);
        });
        assertThat(causes.others()).isEqualTo(500);
    }

    @Test
    void stackTrace_thatIsTooLong_keepsTheInnermostCause() {
        threw("", "A.run(A.java:1)\n".repeat(1_000) + "Caused by: DiskFull", "pike");

        assertThat(causes.causes()).singleElement().satisfies(cause -> {
            assertThat(cause.stackTrace()).startsWith("Bad").endsWith("DiskFull");
            assertThat(cause.isCut()).isTrue();
        });
    }

    @Test
    void elements_ofOneBatch_countOnceForTheirMachine() {
        var result = new TaskResultEntry();
        result.machine = "pike";

        causes.addElements(0, result, Collections.nCopies(10, new IllegalStateException()));

        assertThat(causes.causes()).singleElement().satisfies(cause -> {
            assertThat(cause.count()).isEqualTo(10);
            assertThat(cause.machines()).containsExactly(new MachineCount("pike", 1));
        });
    }

    @Test
    void exception_whoseMethodsThrow_isCounted() {
        causes.addElements(0, new TaskResultEntry(), List.of(new IllegalStateException() {
            private static final long serialVersionUID = 1L;

            @Override
            public String getMessage() {
                throw new UnsupportedOperationException();
            }
        }));

        assertThat(causes.total()).isEqualTo(1);
    }
}
