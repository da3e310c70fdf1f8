package org.gridspace.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.gridspace.annotation.PublicApi;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a JUnit 5 test that gets a fresh grid in its own JVM, like that of {@link org.gridspace.grid.Grid#inProcess}. Use
 * it in place of {@code @Test}, with gridspace-local on the class path.
 *
 * <pre>{@code
 * @GridTest
 * void reminder_afterAnHour_isDelivered(TypedSpace space, GridClock clock) throws Exception {
 *     space.writeAfter(new Reminder("call Ada"), Duration.ofHours(1), TypedSpace.FOREVER);
 *     clock.advance(Duration.ofHours(1));
 *     assertTrue(space.take(Query.of(Reminder.class), Duration.ZERO).isPresent());
 * }
 * }</pre>
 *
 * <p>The test and its {@code @BeforeEach} and {@code @AfterEach} methods can have parameters of the types
 * {@link org.gridspace.grid.Grid}, {@link org.gridspace.client.TypedSpace} and {@link GridClock}. After these methods, the
 * grid is closed with all its consumers and executors.
 */
@PublicApi
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(GridTestExtension.class)
public @interface GridTest {
    /**
     * Returns the number of runs with faults, or 0 for a single run without any. Each run has its own grid and seed, and loses
     * some claims and tasks before their handler, and some between the handler and the commit. A fault uses no attempt and
     * no backoff.
     *
     * <p>The first failure reports its seed and its faults, and the remaining runs are skipped. The system property
     * {@code gridspace.fault-seed} repeats the run with that seed. A run without any claim or task fails too.
     */
    int faultRuns() default 0;
}
