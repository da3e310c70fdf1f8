package org.gridspace.cli.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests dependency resolution with Maven settings that replace Maven Central with a mirror, as many companies do. */
class SourceDependenciesTest {
    private static final String HOME = System.getProperty("user.home");

    /** Shared by all tests, because Maven reads the user's home directory only once. */
    @TempDir
    static Path folder;

    @BeforeAll
    static void setHome() throws IOException {
        System.setProperty("user.home", folder.toString());
        System.setProperty("maven.repo.local", folder.resolve(".m2/repository").toString());
        Files.createDirectories(folder.resolve("mirror"));
        Files.createDirectory(folder.resolve(".m2"));
    }

    @AfterAll
    static void resetHome() {
        System.setProperty("user.home", HOME);
        System.clearProperty("maven.repo.local");
    }

    @Test
    void of_libraryThatNeedsAnother_isBoth() throws IOException {
        mirror(folder.resolve("mirror").toUri().toString());
        publish("toys", "");
        publish("shop", """
                <dependencies><dependency><groupId>com.acme</groupId><artifactId>toys</artifactId><version>1</version></dependency></dependencies>
                """);
        assertThat(SourceDependencies.of(needing("com.acme:shop:jar:1")))
                .containsExactly(local("shop"), local("toys"))
                .allMatch(Files::exists);
    }

    @Test
    void of_libraryThatThereIsNot_isNamed() throws IOException {
        mirror(folder.resolve("mirror").toUri().toString());
        CommandFailedException failed = catchThrowableOfType(
                CommandFailedException.class, () -> SourceDependencies.of(needing("com.acme:none:jar:1")));
        assertThat(failed).hasMessageStartingWith("A.java: cannot find com.acme:none:jar:1 in company (file:");
        assertThat(failed.exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void of_repositoryOutOfReach_isNamed() throws IOException {
        mirror("http://127.0.0.1:1/");
        CommandFailedException failed = catchThrowableOfType(
                CommandFailedException.class, () -> SourceDependencies.of(needing("com.acme:far:jar:1")));
        assertThat(failed)
                .hasMessageStartingWith("A.java: cannot download com.acme:far:")
                .hasMessageContaining("company (http://127.0.0.1:1/)");
        assertThat(failed.exitCode()).isEqualTo(ExitCode.UNREACHABLE);
    }

    @Test
    void of_ownLibraries_areThere() {
        assertThat(SourceDependencies.of(needing("org.gridspace:gridspace-local:jar:9")))
                .isEmpty();
    }

    private static SourceFile needing(String library) {
        return new SourceFile(Path.of("A.java"), "", 17, List.of(library));
    }

    private Path local(String name) {
        return folder.resolve(".m2/repository/com/acme/" + name + "/1/" + name + "-1.jar");
    }

    private void mirror(String url) throws IOException {
        Files.writeString(
                folder.resolve(".m2/settings.xml"),
                "<settings><mirrors><mirror><id>company</id><mirrorOf>*</mirrorOf><url>" + url
                        + "</url></mirror></mirrors></settings>");
    }

    private void publish(String name, String more) throws IOException {
        Path place = Files.createDirectories(folder.resolve("mirror/com/acme/" + name + "/1"));
        Files.writeString(
                place.resolve(name + "-1.pom"),
                "<project><modelVersion>4.0.0</modelVersion><groupId>com.acme</groupId><artifactId>" + name
                        + "</artifactId><version>1</version>" + more + "</project>");
        Files.writeString(place.resolve(name + "-1.jar"), name);
    }
}
