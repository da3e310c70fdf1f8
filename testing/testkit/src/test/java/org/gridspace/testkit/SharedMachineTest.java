package org.gridspace.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.gridspace.testkit.queue.TestClass;
import org.gridspace.testkit.queue.TestQueue;
import org.junit.jupiter.api.Test;

/** How the queue shares the machine among test classes. */
class SharedMachineTest {
    private static final TestClass LONG = new TestClass("worker", "LongIT", false);
    private static final TestClass MEDIUM = new TestClass("server", "MediumTest", false);
    private static final TestClass SHORT = new TestClass("worker", "ShortTest", false);
    private static final TestClass ALONE = new TestClass("worker", "SolitaryIT", true);
    private static final Map<TestClass, Double> SECONDS = Map.of(LONG, 300.0, MEDIUM, 9.0, SHORT, 1.0, ALONE, 5.0);

    private static TestQueue queue(TestClass... classes) {
        return new TestQueue(List.of(classes), SECONDS::get);
    }

    @Test
    void ordinaryClass_letsOrdinaryOnesRunBesideIt() {
        TestQueue queue = queue(SHORT, MEDIUM);

        assertThat(queue.poll("")).contains(MEDIUM);
        assertThat(queue.poll("")).contains(SHORT);
    }

    @Test
    void classThatIsAlone_letsNobodyRunBesideIt() {
        TestQueue queue = queue(LONG, ALONE);

        assertThat(queue.poll("")).contains(ALONE);
        assertThat(queue.poll("")).isEmpty();
    }

    @Test
    void class_thatHasEnded_isInNobodysWay() throws InterruptedException {
        TestQueue queue = queue(LONG, ALONE);
        queue.finished(queue.take("").orElseThrow());

        assertThat(queue.take("")).contains(LONG);
        assertThat(queue.take("")).isEmpty();
    }

    @Test
    void longClass_comesFirst_andThenAForkStaysInItsModule() {
        TestQueue queue = queue(SHORT, MEDIUM, LONG);

        assertThat(queue.poll("server")).contains(LONG);
        assertThat(queue.poll("worker")).contains(SHORT);
    }
}
