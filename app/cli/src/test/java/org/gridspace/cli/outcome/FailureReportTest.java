package org.gridspace.cli.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.BindException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.gridspace.client.RequestRefused;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.TaskFailed;
import org.junit.jupiter.api.Test;

class FailureReportTest {
    @Test
    void of_wrappedByFutures_tellsTheCause() {
        var wrapped = new ExecutionException(new CompletionException(new TaskFailed("task 3 failed")));
        assertThat(FailureReport.of(wrapped)).isEqualTo(new FailureReport(ExitCode.FAILED, "task 3 failed"));
    }

    @Test
    void of_messageOfManyLines_isOneLine() {
        FailureReport failure =
                FailureReport.of(new CommandFailedException(ExitCode.POLICY, "line 3:\r\n  what\n\n is this?\n"));
        assertThat(failure.line()).isEqualTo("line 3: what is this?");
    }

    @Test
    void of_kindsOfFailure_haveTheirExitCodes() {
        assertThat(FailureReport.of(new GridUnavailable("no space")).exitCode()).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(FailureReport.of(new ConnectException("refused")).exitCode()).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(FailureReport.of(new UnknownHostException("nohost")).line())
                .isEqualTo("unknown host nohost; check the name");
        assertThat(FailureReport.of(new BindException("in use")).exitCode()).isEqualTo(ExitCode.TAKEN);
        assertThat(FailureReport.of(new PolicyDenied("no")).exitCode()).isEqualTo(ExitCode.DENIED);
        assertThat(FailureReport.of(new AccessDeniedException("/etc/shadow")))
                .isEqualTo(new FailureReport(
                        ExitCode.DENIED,
                        "permission denied: /etc/shadow; change its permissions, or use another path"));
    }

    @Test
    void of_refusalOfAFullSpace_differsFromNoMatchAndAdvisesNoDiagnosis() {
        assertThat(FailureReport.of(new ExecutionException(new RequestRefused("the space is full"))))
                .isEqualTo(new FailureReport(ExitCode.UNREACHABLE, "the space is full"));
    }

    @Test
    void of_exceptionWithoutMessage_namesItsClass() {
        assertThat(FailureReport.of(new IllegalStateException()).line())
                .isEqualTo("IllegalStateException; for details, add --verbose");
    }

    @Test
    void of_circularCauses_describesTheOutermost() {
        var outer = new IllegalStateException("outer");
        outer.initCause(new IllegalArgumentException("inner", outer));

        assertThat(FailureReport.of(new ExecutionException(outer)).line()).startsWith("IllegalStateException: outer");
    }
}
