package org.gridspace.admin.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TaskLocationTest {
    private static TaskLocation of(String text) {
        return TaskLocation.of(new StackRequest.Stack(7, "elm", text.lines().toList()));
    }

    @Test
    void of_taskWaitsInALibrary_putsTheUsersFrameFirstAndFoldsOurs() {
        TaskLocation location = of("""
                Thread "task" WAITING
                    at java.base@17.0.15/jdk.internal.misc.Unsafe.park(Native Method)
                    at app//org.gridspace.client.TypedSpace.take(TypedSpace.java:1)
                    at job//Pictures.load(Pictures.java:9)
                    at job//Pictures.scale(Pictures.java:4)
                    at job//Pictures$$Lambda$14/0x0802.apply(Unknown Source)
                    at app//org.gridspace.travel.batch.MapBatch.apply(MapBatch.java:1)
                    at app//org.gridspace.travel.batch.MapBatch.call(MapBatch.java:2)
                Thread "helper" RUNNABLE
                    at Helper.run(Helper.java:3)
                """);

        assertThat(location.frame()).isEqualTo("Pictures.load(Pictures.java:9)");
        assertThat(location.calls()).isEqualTo("org.gridspace.client.TypedSpace.take");
        assertThat(location.stack())
                .contains("at Pictures.scale", "2 frames")
                .doesNotContain("Lambda", "MapBatch", "Helper");
        assertThat(location.threads()).contains("Unsafe.park", "MapBatch", "Helper.run");
    }

    @Test
    void of_noCodeOfTheUser_namesTheTopmostMethod() {
        TaskLocation location = of("""
                Thread "task" WAITING
                    at java.base@17.0.15/java.lang.Object.wait(Native Method)
                    at app//org.gridspace.console.each.ShellCommand.call(ShellCommand.java:1)
                """);

        assertThat(location.frame()).isEmpty();
        assertThat(location.calls()).isEqualTo("java.lang.Object.wait");
    }

    @Test
    void of_noFrames_isEmpty() {
        assertThat(of("")).isEqualTo(new TaskLocation(7, "", "", "", ""));
    }
}
