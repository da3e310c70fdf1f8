package org.gridspace.cli.program.maven;

import eu.maveniverse.maven.mima.context.ContextOverrides;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the settings files and local repository that the user's {@code mvn} command would use. */
final class MavenUserSettings {
    private static final String REPOSITORY = "maven.repo.local";
    private static final Pattern OPTION = Pattern.compile("-D" + REPOSITORY + "=(\\S+)");

    private MavenUserSettings() {}

    static ContextOverrides get() {
        ContextOverrides.Builder settings = ContextOverrides.create().withUserSettings(true);
        repository().ifPresent(settings::withLocalRepositoryOverride);
        installation().ifPresent(settings::withMavenSystemHomeOverride);
        return settings.build();
    }

    /** Returns the local repository if a system property or environment variable overrides the settings. */
    private static Optional<Path> repository() {
        return Optional.ofNullable(System.getProperty(REPOSITORY))
                .or(() -> option("MAVEN_ARGS"))
                .or(() -> option("MAVEN_OPTS"))
                .map(Path::of);
    }

    private static Optional<String> option(String variable) {
        Matcher option = OPTION.matcher(Objects.requireNonNullElse(System.getenv(variable), ""));
        return option.find() ? Optional.of(option.group(1)) : Optional.empty(); // mvn splits at spaces, even in quotes
    }

    /** Returns the installation directory of the {@code mvn} on the PATH, if it contains global settings. */
    private static Optional<Path> installation() {
        return Stream.of(Objects.requireNonNullElse(System.getenv("PATH"), "").split(File.pathSeparator))
                .map(folder -> Path.of(folder, "mvn"))
                .filter(Files::isExecutable)
                .findFirst()
                .map(MavenUserSettings::home)
                .filter(home -> Files.exists(home.resolve("conf/settings.xml")));
    }

    private static Path home(Path mvn) {
        try {
            return mvn.toRealPath().resolve("../..").normalize();
        } catch (IOException e) {
            return mvn;
        }
    }
}
