package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jini.core.entry.Entry;
import org.gridspace.task.JobSpace;
import org.gridspace.task.TaskCheckpoint;
import org.gridspace.task.TaskProgress;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests a task's access to the grid up to the worker's end of the pipe, in real sandbox processes at every sandbox
 * level.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ChildGridIT {
    private final SandboxRule sandboxes = new SandboxRule("20s", "20s", "");
    private final JobJar jar = JobJar.of(GridTasks.class, FriendlyTasks.class, Invoke.class);

    @AfterAll
    void close() {
        sandboxes.close();
    }

    private SandboxProcess loaded(SandboxLevel level) throws Exception {
        SandboxProcess sandboxProcess = sandboxes.at(level).borrow();
        sandboxProcess.load(jar.sha256(), jar.bytes());
        return sandboxProcess;
    }

    private static Object returned(TaskReply reply) {
        assertThat(reply).isInstanceOf(TaskReply.Returned.class);
        return JobJar.deserialized(((TaskReply.Returned) reply).value());
    }

    private static Object run(SandboxProcess sandboxProcess, String task, TaskRequestHandler port) throws Exception {
        return returned(sandboxProcess.run(Invoke.task(GridTasks.class, task), port));
    }

    @Test
    void current_outsideOfATask_isRefusedWithAReason() {
        assertThatThrownBy(JobSpace::current)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("task");
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void current_ofATaskWithoutAWayToTheGrid_isRefusedWithAReason(SandboxLevel level) throws Exception {
        try (SandboxProcess sandboxProcess = loaded(level)) {
            TaskReply reply = sandboxProcess.run(Invoke.task(GridTasks.class, "progress"));

            assertThat(reply).isInstanceOf(TaskReply.Threw.class);
            assertThat(((TaskReply.Threw) reply).className()).isEqualTo(IllegalStateException.class.getName());
            assertThat(sandboxProcess.isAlive()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void values_ofEveryKind_areTheSameOnBothSides(SandboxLevel level) throws Exception {
        FakeGrid grid = new FakeGrid();
        Map<String, Object> values = new TreeMap<>(GridTasks.values());
        values.forEach((name, value) -> {
            GridTasks.Held held = GridTasks.Held.of("to child " + name, value);
            held.job = grid.job;
            grid.put(held);
        });
        try (SandboxProcess sandboxProcess = loaded(level)) {
            assertThat((List<?>) run(sandboxProcess, "roundTrip", grid)).isEmpty();
        }
        Map<String, Object> back = new TreeMap<>();
        for (Entry entry : grid.all()) {
            GridTasks.Held held = (GridTasks.Held) entry;
            assertThat(held.job).isEqualTo(grid.job);
            back.put(held.key.substring("from child ".length()), held.value);
        }
        assertThat(back).isEqualTo(values);
        FakeGrid mine = new FakeGrid();
        values.forEach((name, value) ->
                assertThat(mine.codec.encode(back.get(name))).as(name).isEqualTo(mine.codec.encode(value)));
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void templates_withEveryKindOfValue_match(SandboxLevel level) throws Exception {
        try (SandboxProcess sandboxProcess = loaded(level)) {
            assertThat((List<?>) run(sandboxProcess, "matching", new FakeGrid()))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void progressAndCheckpoint_areOneEntryEach(SandboxLevel level) throws Exception {
        FakeGrid grid = new FakeGrid();
        try (SandboxProcess sandboxProcess = loaded(level)) {
            assertThat(run(sandboxProcess, "progress", grid)).isEqualTo(grid.job + " 7");
            assertThat(run(sandboxProcess, "checkpoint", grid)).isEqualTo(0);
            assertThat(run(sandboxProcess, "checkpoint", grid)).isEqualTo(1);
        }
        try (SandboxProcess other = loaded(level)) {
            assertThat(run(other, "checkpoint", grid)).isEqualTo(2);
        }
        assertThat(grid.ended()).isEqualTo(4);
        assertThat(grid.all()).hasSize(2).anySatisfy(entry -> {
            assertThat(entry).isInstanceOf(TaskProgress.class);
            TaskProgress progress = (TaskProgress) entry;
            assertThat(progress.job).isEqualTo(grid.job);
            assertThat(progress.task).isEqualTo(7);
            assertThat(progress.fraction).isEqualTo(0.5);
            assertThat(progress.note).isEqualTo("half");
        });
        assertThat(grid.all())
                .filteredOn(TaskCheckpoint.class::isInstance)
                .singleElement()
                .satisfies(entry -> assertThat(((TaskCheckpoint) entry).state).isNotEmpty());
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void take_waiting_isWokenByAnotherThreadsWrite(SandboxLevel level) throws Exception {
        try (SandboxProcess sandboxProcess = loaded(level)) {
            assertThat(run(sandboxProcess, "wokenByAnotherThread", new FakeGrid()))
                    .isEqualTo(42);
        }
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void take_interrupted_leavesTheEntryThere(SandboxLevel level) throws Exception {
        try (SandboxProcess sandboxProcess = loaded(level)) {
            assertThat(run(sandboxProcess, "interrupted", new FakeGrid())).isEqualTo("INTERRUPTED NO true true");
        }
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void operations_withWhatIsNoEntry_areRefusedBeforeThePipe(SandboxLevel level) throws Exception {
        FakeGrid grid = new FakeGrid();
        try (SandboxProcess sandboxProcess = loaded(level)) {
            assertThat(run(sandboxProcess, "misuse", grid))
                    .isEqualTo(new ArrayList<>(List.of(
                            "refused", "refused", "refused", "refused", "refused", "refused", "refused", "refused")));
        }
        assertThat(grid.all()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void threads_thatOutliveTheirTask_getNothingIntoThePipe(SandboxLevel level) throws Exception {
        FakeGrid grid = new FakeGrid();
        FakeGrid next = new FakeGrid();
        try (SandboxProcess sandboxProcess = loaded(level)) {
            assertThat(run(sandboxProcess, "leaveThreads", grid)).isEqualTo("left");
            int asked = grid.asked();
            assertThat(run(sandboxProcess, "lookAfterThreads", next)).isEqualTo("TASK_ENDED TASK_ENDED true");
            assertThat(grid.asked()).isEqualTo(asked);
            assertThat(next.asked()).isZero();
        }
    }
}
