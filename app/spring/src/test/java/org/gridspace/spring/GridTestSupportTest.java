package org.gridspace.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gridspace.client.TypedSpace.FOREVER;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.gridspace.client.Query;
import org.gridspace.client.Schedule;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.Grid;
import org.gridspace.grid.LocalOptions;
import org.gridspace.junit.GridClock;
import org.gridspace.junit.GridTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;

/** Runs tests with both {@link GridTest} and {@link SpringBootTest} through JUnit's launcher, as a user's build does. */
class GridTestSupportTest {
    private static final String FOLDER = "target/real-queue";

    record Order(int id) {}

    record Report(Instant due) {}

    @SpringBootConfiguration
    @ImportAutoConfiguration(GridspaceAutoConfiguration.class)
    static class Shop {
        private final Queue<Integer> charges = new ConcurrentLinkedQueue<>();

        Shop(TypedSpace space) {
            space.schedule("report", Schedule.every(Duration.ofDays(36_500)), Report::new);
        }

        @SpaceListener
        void charge(Order order) {
            charges.add(order.id());
        }

        @Bean
        Clock clock() {
            return Clock.systemDefaultZone();
        }
    }

    @SpringBootTest(classes = Shop.class, properties = "gridspace.data=" + FOLDER)
    abstract static class ShopFixture {
        @Autowired
        Shop shop;

        @Autowired
        TypedSpace bean;

        @Autowired
        Clock time;

        @BeforeEach
        void forgetCharges() {
            shop.charges.clear();
        }
    }

    static class ChargedOnce extends ShopFixture {
        @GridTest(faultRuns = 50)
        void order_isChargedOnce(GridClock clock) throws Exception {
            bean.write(new Order(1), FOREVER);
            clock.awaitIdle();
            assertThat(shop.charges).containsExactly(1);
        }
    }

    static class WithClock extends ShopFixture {
        @Test
        void withoutARun_theBeansHaveAGridInMemory() {
            assertThat(bean.count(Query.of(Report.class)).total()).isZero();
        }

        @Nested
        class EachRun {
            @GridTest(faultRuns = 3)
            void hasItsOwnSpaceAndTime(TypedSpace space, GridClock clock) throws Exception {
                clock.advance(Duration.ofDays(36_500));
                clock.awaitIdle();

                assertThat(space.count(Query.of(Report.class)).ready()).isOne();
                assertThat(time.instant()).isAfter(Instant.now().plus(Duration.ofDays(36_000)));
            }
        }
    }

    static class OwnGrid {
        @Bean
        Grid grid() {
            return Grid.local(LocalOptions.builder().data(Path.of(FOLDER)).build());
        }
    }

    @SpringBootTest(classes = {OwnGrid.class, Shop.class})
    static class WithOwnGrid {
        @Autowired
        Grid bean;

        @GridTest
        void bean_isTheGridOfTheRun(Grid grid) {
            assertThat(bean.space()).isEqualTo(grid.space());
        }
    }

    static TestExecutionSummary run(Class<?> tests) {
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(tests))
                                .enableImplicitConfigurationParameters(false)
                                .build(),
                        listener);
        return listener.getSummary();
    }

    @Test
    void faultRuns_listenerThatChargesTwice_fail() {
        assertThat(run(ChargedOnce.class).getFailures())
                .singleElement()
                .satisfies(failure -> assertThat(failure.getException())
                        .hasMessageContainingAll("fault seed", "Order[id=1] was lost", "after its handler"));
    }

    static Stream<Arguments> passingTests() {
        return Stream.of(Arguments.of(WithClock.class, 4), Arguments.of(WithOwnGrid.class, 1));
    }

    @ParameterizedTest
    @MethodSource("passingTests")
    void runs_giveTheBeansTheirGridAndClock_andLeaveTheRealFolderAlone(Class<?> tests, int count) {
        TestExecutionSummary summary = run(tests);

        assertThat(summary.getFailures().stream().map(TestExecutionSummary.Failure::getException))
                .isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(count);
        assertThat(Path.of(FOLDER)).doesNotExist();
    }
}
