package org.gridspace.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;

/** Runs plain Spring tests through JUnit's launcher, and checks the folder that each context gets. */
class PrivateTestFolderTest {
    private static final String FILE = "classpath:real-queue.properties";
    private static final String REAL = "target/real-queue";
    private static final Queue<Path> OPENED = new ConcurrentLinkedQueue<>();

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(GridspaceAutoConfiguration.class)
    static class Shop {}

    @SpringBootTest(classes = Shop.class, properties = "spring.config.import=" + FILE)
    @DirtiesContext
    static class Plain {
        @Autowired
        GridspaceProperties properties;

        @Test
        void opensItsFolder() {
            assertThat(Path.of(properties.data())).isNotEmptyDirectory();
            OPENED.add(Path.of(properties.data()));
        }
    }

    @Test
    void plainContexts_eachGetAFolderThatIsDeletedWithThem() {
        assertPasses(Plain.class);
        assertPasses(Plain.class);

        assertThat(OPENED)
                .hasSize(2)
                .doesNotHaveDuplicates()
                .allSatisfy(each -> assertThat(each).doesNotExist());
        assertThat(Path.of(REAL)).doesNotExist();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableConfigurationProperties(GridspaceProperties.class)
    static class OnlyProperties {}

    @SpringBootTest(classes = OnlyProperties.class)
    abstract static class KeepsTheFolder {
        @Autowired
        GridspaceProperties properties;

        @Test
        void hasTheConfiguredFolder() {
            assertThat(properties.data()).isEqualTo(REAL);
        }
    }

    @SpringBootTest(classes = OnlyProperties.class, properties = "gridspace.data=" + REAL)
    static class Inlined extends KeepsTheFolder {}

    @SpringBootTest(classes = OnlyProperties.class, args = "--gridspace.data=" + REAL)
    static class Argument extends KeepsTheFolder {}

    @TestPropertySource(FILE)
    static class FromAFile extends KeepsTheFolder {}

    static class Dynamic extends KeepsTheFolder {
        @DynamicPropertySource
        static void data(DynamicPropertyRegistry registry) {
            registry.add("gridspace.data", () -> REAL);
        }
    }

    @TestPropertySource(properties = {"spring.config.import=" + FILE, "gridspace.private-test-folder=false"})
    static class TurnedOff extends KeepsTheFolder {}

    @SpringBootTest(classes = OnlyProperties.class)
    @TestPropertySource("classpath:remote-queue.properties")
    static class WithAnAddress {
        @Test
        void keepsIt(@Autowired GridspaceProperties properties) {
            assertThat(properties.uri()).isEqualTo("jini://127.0.0.1/shop");
        }
    }

    @SpringBootTest(
            classes = OnlyProperties.class,
            properties = "spring.config.import=classpath:remote-queue.properties")
    static class WithTheApplicationsAddress {
        @Test
        void usesAFolder(@Autowired GridspaceProperties properties) {
            assertThat(properties.uri()).isEmpty();
            assertThat(properties.data()).contains("gridspace-test-");
        }
    }

    @Test
    void addressInTheApplicationsConfiguration_isIgnored() {
        assertPasses(WithTheApplicationsAddress.class);
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                WithAnAddress.class,
                Inlined.class,
                Argument.class,
                FromAFile.class,
                Dynamic.class,
                TurnedOff.class
            })
    void addressOrFolderThatTheTestAsksFor_stays(Class<?> test) {
        assertPasses(test);
    }

    private static void assertPasses(Class<?> test) {
        var summary = GridTestSupportTest.run(test);
        assertThat(summary.getFailures().stream().map(failure -> failure.getException()))
                .isEmpty();
        assertThat(summary.getTestsSucceededCount()).isOne();
    }
}
