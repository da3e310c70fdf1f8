package org.gridspace.console.project;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.program.MavenTools;

/**
 * What programs depend on, as this release has it: the build leaves a POM beside each jar of that kind.
 *
 * @param version of all of them
 * @param files by their coordinates, {@code group:artifact:extension:version}
 */
record OwnArtifacts(String version, Map<String, Path> files) {
    private static final String GROUP = "org.gridspace:";
    private static final String NEEDED = "gridspace-local-";
    private static final String POM = ".pom";

    /** Those beside the jars that this process runs. */
    static OwnArtifacts find() throws IOException {
        Set<Path> poms = new LinkedHashSet<>();
        for (Path folder : folders()) {
            try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, "gridspace-*" + POM)) {
                found.forEach(poms::add);
            }
        }
        String version = poms.stream()
                .map(pom -> pom.getFileName().toString())
                .filter(name -> name.startsWith(NEEDED))
                .map(name -> name.substring(NEEDED.length(), name.length() - POM.length()))
                .findFirst()
                .orElseThrow(() -> new CommandFailed(
                        ExitCode.FAILED, "this build has no artifacts for other projects: mvn package makes them"));
        return new OwnArtifacts(version, files(poms, version));
    }

    private static Set<Path> folders() {
        Set<Path> folders = new LinkedHashSet<>();
        for (String place : System.getProperty("java.class.path").split(File.pathSeparator)) {
            Path folder = Path.of(place).toAbsolutePath().getParent();
            if (folder != null && Files.isDirectory(folder)) {
                folders.add(folder);
            }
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
                if (Files.exists(jar)) { // a bill of materials has none
                    files.put(artifact + ":jar:" + version, jar);
                }
            }
        }
        return files;
    }

    /** Puts them into the user's local repository, as {@code mvn install} does; returns where that is. */
    Path install() {
        return MavenTools.install(files);
    }
}
