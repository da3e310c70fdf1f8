package org.gridspace.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that job IDs, proofs and signed statements cover everything that they stand for. */
class JobProofsTest {
    private static final UUID JOB = JobIds.bind(new UUID(1, 2), "ada");
    private static final JobKey KEY = new JobKey(new byte[] {1});

    private static QueuedTaskEntry task() {
        QueuedTaskEntry task = QueuedTaskEntry.template(JOB, 5);
        task.attempt = 1L;
        task.demand(SandboxDemand.FULL);
        task.code = "code";
        task.inputs = "inputs";
        task.task = new byte[] {5};
        return task;
    }

    private static Stream<Consumer<QueuedTaskEntry>> substitutions() {
        return Stream.of(
                task -> task.job = new UUID(3, 4),
                task -> task.number = 3,
                task -> task.attempt = 2L,
                task -> task.code = "other",
                task -> task.inputs = null,
                task -> task.task = new byte[] {3});
    }

    @Test
    void jobId_belongsOnlyToItsOwner_andKeepsItsShortForm() {
        UUID random = UUID.fromString("12345678-9abc-4def-8123-456789abcdef");
        UUID id = JobIds.bind(random, "ada");

        assertThat(JobIds.belongsTo(id, "ada")).isTrue();
        assertThat(JobIds.belongsTo(id, "eve")).isFalse();
        assertThat(id.toString()).startsWith("12345678-9abc-");
    }

    @ParameterizedTest
    @MethodSource("substitutions")
    void substitutedTask_hasNoValidProof_andItsResultStatesSomethingElse(Consumer<QueuedTaskEntry> substitute) {
        QueuedTaskEntry ran = task();
        ran.proof = KEY.proof(ran);
        assertThat(KEY.verifies(ran)).isTrue();
        TaskResultEntry result = TaskResultEntry.of(ran, ResultEntry.Kind.RETURNED);

        substitute.accept(ran);

        assertThat(KEY.verifies(ran)).isFalse();
        assertThat(result.statement(ran)).isNotEqualTo(result.statement(task()));
    }

    @Test
    void resultProof_holdsOnlyForItsKeyAttemptAndValue() {
        TaskResultEntry result = TaskResultEntry.of(task(), ResultEntry.Kind.RETURNED);
        result.value = new byte[] {25};
        result.proof = KEY.proof(result);
        assertThat(KEY.verifies(result)).isTrue();
        assertThat(new JobKey(new byte[] {2}).verifies(result)).isFalse();

        result.attempt = 2L;
        assertThat(KEY.verifies(result)).isFalse();
        result.attempt = 1L;
        result.value = new byte[] {9};
        assertThat(KEY.verifies(result)).isFalse();
    }

    @Test
    void inputList_keepsNamesAndPathsAsTheyAre() {
        var input = new InputEntry("größe 100%+.csv", true, 7, "/a\tpath\nwith breaks");

        assertThat(InputList.decode(InputList.encode(List.of(input))).get(input.name()))
                .isEqualTo(input);
    }
}
