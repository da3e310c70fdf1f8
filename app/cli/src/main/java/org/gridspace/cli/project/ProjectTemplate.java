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

/**
 * Generates the files of a new project from a template project named {@code my-program}, replacing that name with the
 * new project's artifact, package and class names.
 */
final class ProjectTemplate {
    private static final String VERSION = "GRIDSPACE_VERSION";
    private static final String SOURCES = "src/main/java/myprogram/";
    private static final String TESTS = "src/test/java/myprogram/";

    /**
     * Maps each resource name to its path in the project. The resources are named so that the compiler and git do not
     * treat them as part of this module.
     */
    private static final Map<String, String> FILES = files();

    private static final Pattern NAME = Pattern.compile("my-program|myprogram|MyProgram");

    /** Matches the types that a source file imports or declares. */
    private static final Pattern TYPE =
            Pattern.compile("(?:^import [\\w.]+\\.|(?:class|record) )([A-Z]\\w*)", Pattern.MULTILINE);

    private ProjectTemplate() {}

    private static Map<String, String> files() {
        var files = new LinkedHashMap<String, String>();
        files.put("pom.xml", "pom.xml");
        files.put("README.md", "README.md");
        files.put("run.sh", "run.sh");
        files.put("gitignore", ".gitignore");
        for (String source : List.of("MyProgram", "MasterWorker", "Range")) {
            files.put(source + ".java", SOURCES + source + ".java");
        }
        files.put("MyProgramTest.java", TESTS + "MyProgramTest.java");
        return files;
    }

    /** Returns the simple class names that the project's main class must not use. */
    static Set<String> takenTypes() throws IOException {
        var types = new HashSet<String>();
        for (String resource : FILES.keySet()) {
            TYPE.matcher(read(resource)).results().map(found -> found.group(1)).forEach(types::add);
        }
        types.removeIf(type -> type.startsWith("MyProgram"));
        return types;
    }

    /** Returns the contents of each file, keyed by its path in the project. */
    static Map<String, String> filled(ProjectNames names, String version) throws IOException {
        var files = new LinkedHashMap<String, String>();
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            String text = read(file.getKey()).replace(VERSION, version);
            files.put(named(file.getValue(), names), named(text, names));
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

    private static String read(String resource) throws IOException {
        try (InputStream in = ProjectTemplate.class.getResourceAsStream(resource)) {
            return new String(Objects.requireNonNull(in, resource).readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
