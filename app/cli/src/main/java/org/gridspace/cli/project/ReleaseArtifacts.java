package org.gridspace.cli.project;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.program.MavenTools;

/**
 * Finds and installs the Maven artifacts of this release that user programs depend on. The build places a POM next to
 * each of these jars.
 *
 * @param version the version of all artifacts
 * @param files the files by their coordinates, {@code group:artifact:extension:version}
 */
record ReleaseArtifacts(String version, Map<String, Path> files) {
    private static final String GROUP = "org.gridspace:";
    private static final String REQUIRED_ARTIFACT_PREFIX = "gridspace-local-";
    private static final String POM = ".pom";

    /** The folder with the Spring Boot starter. Only a source checkout has one, and its launcher sets this property. */
    private static final String STARTER_PROPERTY = "gridspace.starter";

    /** Finds the artifacts in the directories of this process's class path. */
    static ReleaseArtifacts find() throws IOException {
        Set<Path> poms = new LinkedHashSet<>();
        for (Path folder : folders()) {
            try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, "gridspace-*" + POM)) {
                found.forEach(poms::add);
            }
        }
        String version = poms.stream()
                .map(pom -> pom.getFileName().toString())
                .filter(name -> name.startsWith(REQUIRED_ARTIFACT_PREFIX))
                .map(name -> name.substring(REQUIRED_ARTIFACT_PREFIX.length(), name.length() - POM.length()))
                .findFirst()
                .orElseThrow(() -> new CommandFailedException(
                        ExitCode.FAILED,
                        "this build contains no Maven artifacts for other"
                                + " projects; run `mvn package` to create them"));
        return new ReleaseArtifacts(version, files(poms, version));
    }

    private static Set<Path> folders() {
        Set<Path> folders = new LinkedHashSet<>();
        for (String place : System.getProperty("java.class.path").split(File.pathSeparator)) {
            Path folder = Path.of(place).toAbsolutePath().getParent();
            if (folder != null && Files.isDirectory(folder)) {
                folders.add(folder);
            }
        }
        String starter = System.getProperty(STARTER_PROPERTY);
        if (starter != null) {
            folders.add(Path.of(starter));
        }
        return folders;
    }

    private static Map<String, Path> files(Set<Path> poms, String version) {
        var files = new LinkedHashMap<String, Path>();
        for (Path pom : poms) {
            String name = pom.getFileName().toString();
            String end = "-" + version + POM;
            if (name.endsWith(end)) {
                String artifact = GROUP + name.substring(0, name.length() - end.length());
                files.put(artifact + ":pom:" + version, pom);
                Path jar = pom.resolveSibling(name.replace(POM, ".jar"));
                if (Files.exists(jar)) { // a BOM has no jar
                    files.put(artifact + ":jar:" + version, jar);
                }
            }
        }
        return files;
    }

    boolean hasStarter() {
        return files.containsKey(GROUP + "gridspace-spring-boot-starter:jar:" + version);
    }

    /**
     * Installs the artifacts into the user's local repository, as {@code mvn install} does, and returns the
     * repository's directory.
     */
    Path install() {
        return MavenTools.install(files);
    }
}
