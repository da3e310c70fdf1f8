package org.gridspace.cli.project;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Generates the files of a new project from a template project named {@code my-program}, replacing that name with the
 * new project's artifact, package and class names.
 */
enum ProjectTemplate {
    PLAIN("", "run.sh", "MyProgram.java", "MasterWorker.java", "Range.java"),
    SPRING("spring/", "application.properties", "MyProgram.java", "OrderService.java");

    private static final String VERSION = "GRIDSPACE_VERSION";
    private static final Pattern NAME = Pattern.compile("my-program|myprogram|MyProgram");

    /** Matches the types that a source file imports or declares. */
    private static final Pattern TYPE =
            Pattern.compile("(?:^import [\\w.]+\\.|(?:class|record) )([A-Z]\\w*)", Pattern.MULTILINE);

    private final String folder;
    private final List<String> resources;

    ProjectTemplate(String folder, String... resources) {
        this.folder = folder;
        this.resources = Stream.concat(
                        Stream.of("pom.xml", "README.md", "gitignore", "MyProgramTest.java"), Stream.of(resources))
                .toList();
    }

    /** The resources are named and placed so that the compiler and git do not treat them as part of this module. */
    private static String pathOf(String resource) {
        if (resource.endsWith(".java")) {
            return "src/" + (resource.endsWith("Test.java") ? "test" : "main") + "/java/myprogram/" + resource;
        } else if (resource.endsWith(".properties")) {
            return "src/main/resources/" + resource;
        }
        return resource.equals("gitignore") ? ".gitignore" : resource;
    }

    /** Returns the simple class names that the project's main class must not use. */
    Set<String> takenTypes() throws IOException {
        var types = new HashSet<String>();
        for (String resource : resources) {
            TYPE.matcher(read(resource)).results().map(found -> found.group(1)).forEach(types::add);
        }
        types.removeIf(type -> type.startsWith("MyProgram"));
        return types;
    }

    /** Returns the contents of each file, keyed by its path in the project. */
    Map<String, String> filled(ProjectNames names, String version) throws IOException {
        var files = new LinkedHashMap<String, String>();
        for (String resource : resources) {
            String text = read(resource).replace(VERSION, version);
            files.put(named(pathOf(resource), names), named(text, names));
        }
        return files;
    }

    private static String named(String text, ProjectNames names) {
        return NAME.matcher(text).replaceAll(found -> switch (found.group()) {
            case "my-program" -> names.artifact();
            case "myprogram" -> names.packageName();
            default -> names.type();
        });
    }

    private String read(String resource) throws IOException {
        try (InputStream in = ProjectTemplate.class.getResourceAsStream(folder + resource)) {
            return new String(Objects.requireNonNull(in, resource).readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
