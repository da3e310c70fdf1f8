package org.gridspace.cli.system.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.cli.system.Launched;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Resolves the starter as an application's build does, and runs that application with exactly the resulting jars. */
class SpringDependenciesIT {
    private static final String BOOT_4 = "4.2.1";
    private static final String POM = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <parent>
                <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId>
                <version>%s</version><relativePath/>
              </parent>
              <artifactId>probe</artifactId>
              <dependencies>%s%s</dependencies>
            </project>
            """;
    private static final String APPLICATION = """
            import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;

            @org.springframework.boot.autoconfigure.EnableAutoConfiguration
            @org.springframework.cache.annotation.EnableCaching
            public class Probe {
                public static void main(String[] args) {
                    try (var context = org.springframework.boot.SpringApplication.run(Probe.class, args)) {
                        ConditionEvaluationReport.get(context.getBeanFactory()).getConditionAndOutcomesBySource()
                                .forEach((source, outcomes) -> System.out.append(outcomes.isFullMatch() ? "matched " + source + "\\n" : ""));
                    }
                }
            }
            """;
    private static final String LISTENER = """
            import org.gridspace.client.*;

            public class Greeter {
                record Name(String text) {}
                record Greeting(String text) {}

                @org.gridspace.spring.SpaceListener
                Greeting greet(Name name) {
                    return new Greeting("Hello " + name.text());
                }

                @org.springframework.context.annotation.Bean
                org.springframework.boot.ApplicationRunner ask(TypedSpace space) {
                    return arguments -> {
                        space.write(Write.of(new Name("Ada")));
                        System.out.append(space.take(Query.of(Greeting.class), java.time.Duration.ofMinutes(1)).get().text() + "\\n");
                    };
                }
            }
            """;

    private final List<Launched> started = new ArrayList<>();
    private String repository;
    private String starter;

    @TempDir
    private Path folder;

    @BeforeEach
    void installGridspace() throws Exception {
        repository = "-Dmaven.repo.local=" + NewProjectIT.repositoryWithoutOurs(folder);
        String jars = "-Dgridspace.starter=" + SourceCheckout.file("app/spring/target");
        finish(Launched.gridspaceIn(folder, List.of(repository, jars), "new", "--spring", "unused"));
        starter = dependencyOn("guides/spring-boot.md");
        Files.writeString(folder.resolve("Probe.java"), APPLICATION);
        Files.writeString(folder.resolve("Greeter.java"), LISTENER);
    }

    @AfterEach
    void stop() {
        started.forEach(Launched::close);
    }

    /** Returns the first dependency that a page of the manual shows. */
    private static String dependencyOn(String page) throws Exception {
        Matcher found = Pattern.compile("(?s)<dependency>.*?</dependency>")
                .matcher(Files.readString(SourceCheckout.file("docs/" + page)));
        assertThat(found.find()).isTrue();
        return found.group();
    }

    private Launched add(Launched process) {
        started.add(process);
        return process;
    }

    private List<String> finish(Launched process) throws InterruptedException {
        assertThat(add(process).awaitExit(Launched.LONGEST))
                .as("%s %s", process.out(), process.err())
                .isZero();
        return process.out();
    }

    private List<String> shell(String script) throws InterruptedException {
        return finish(Launched.shell(
                List.of("env", "-C", folder.toString(), "JAVA_HOME=" + System.getProperty("java.home")), script));
    }

    /** Resolves the dependencies for the next runs, and returns their jars. */
    private List<File> resolve(String boot, String dependencies) throws Exception {
        var ofSpring = new StringBuilder();
        for (String name : List.of("web", "cache", "actuator")) {
            ofSpring.append("<dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-"
                    + name + "</artifactId></dependency>");
        }
        Files.writeString(folder.resolve("pom.xml"), POM.formatted(boot, dependencies, ofSpring));
        shell("mvn -B -q " + repository + " dependency:build-classpath -Dmdep.outputFile=jars");
        return Stream.of(Files.readString(folder.resolve("jars")).split(File.pathSeparator))
                .map(File::new)
                .toList();
    }

    private List<String> run(String sources, String arguments) throws InterruptedException {
        return shell("\"$JAVA_HOME/bin/javac\" -J-XX:TieredStopAtLevel=1 -proc:none -cp \"$(cat jars)\" -d classes "
                + sources + " && \"$JAVA_HOME/bin/java\" -XX:TieredStopAtLevel=1 -Dgridspace.home=\"$PWD/home\""
                + " -cp \"classes:$(cat jars)\" Probe --server.address=127.0.0.1 --server.port=0 " + arguments);
    }

    private void assertGreets(String property) throws InterruptedException {
        assertThat(run("Probe.java Greeter.java", "--spring.main.sources=Greeter --gridspace." + property))
                .contains("Hello Ada")
                .noneMatch(line -> line.contains("NoClassDefFoundError"));
    }

    private static List<String> matchedConditions(List<String> output) {
        return output.stream()
                .filter(line -> line.startsWith("matched org.springframework.") && !line.contains("NettyAuto"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.5.16", BOOT_4})
    void starter_addedToAnApplication_changesNoOtherConfiguration(String boot) throws Exception {
        List<File> before = resolve(boot, "");
        List<String> without = matchedConditions(run("Probe.java", ""));

        assertThat(resolve(boot, starter))
                .filteredOn(jar -> !before.contains(jar))
                .noneMatch(jar -> jar.getName().matches("(commons-pool|caffeine|jackson).*"));
        assertThat(matchedConditions(run("Probe.java", "--gridspace.data=queue")))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(without);
    }

    @Test
    void starter_afterTheConsoleAndTheLocalGrid_stillOpensItsFolder() throws Exception {
        resolve(
                BOOT_4,
                starter.replace("spring-boot-starter", "web-ui")
                        + starter.replace("spring-boot-starter", "local")
                        + starter);

        assertGreets("data=queue");
    }

    @Test
    void starter_withTheManualsExclusions_usesARemoteSpaceWithUnderTenMegabytes() throws Exception {
        List<File> before = resolve(BOOT_4, "");
        List<File> after = resolve(BOOT_4, dependencyOn("reference/spring-boot-rules.md"));
        assertThat(after.stream()
                        .filter(jar -> !before.contains(jar))
                        .mapToLong(File::length)
                        .sum())
                .isBetween(1L, 10_000_000L);

        List<String> home = List.of("-Dgridspace.home=" + folder.resolve("home"));
        String tracker = add(Launched.gridspaceIn(folder, home, "tracker", "--port", "0", "--http", "0"))
                .awaitReady()
                .get(3);
        add(Launched.gridspaceIn(folder, home, "space", "shop", "--tracker", tracker.substring("jini://".length())))
                .awaitReady();
        assertGreets("uri=" + tracker + "/shop");
    }
}
