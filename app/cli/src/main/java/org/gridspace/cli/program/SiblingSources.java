package org.gridspace.cli.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.code.digest.Digest;
import org.jspecify.annotations.Nullable;

/**
 * Finds the source files next to a program's main source file, using the layout of {@code javac}: one directory per
 * package and one file per class. Lists each package and reads each file at most once. Confined to one thread.
 */
final class SiblingSources {
    private static final String ENDING = ".java";
    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?\\*/|//[^\\n]*");
    private static final Pattern PACKAGE = Pattern.compile("\\s*package\\s+([^;]+);");

    private final Path first;
    private final Path folder;
    private final String mainPackage;
    private final @Nullable Path root;
    private final Map<String, List<SourceFileObject>> listed = new TreeMap<>();

    /**
     * Describes what a compiler has learned about the neighboring sources.
     *
     * @param packages the packages that were listed
     * @param classes the classes whose sources were read
     * @param digest covers the files of these packages and the text of these sources
     */
    record Seen(List<String> packages, List<String> classes, Digest digest) {
        /** Returns whether a compiler would find the same now. */
        boolean isCurrent(SourceFile source) throws IOException {
            return packages.isEmpty() || digest.equals(of(source).digest(packages, classes));
        }
    }

    private SiblingSources(Path first, Path folder, String mainPackage, @Nullable Path root) {
        this.first = first;
        this.folder = folder;
        this.mainPackage = mainPackage;
        this.root = root;
    }

    /**
     * Returns the sources around {@code source}. Other packages are found only if that file is in the directory that
     * matches its package.
     */
    static SiblingSources of(SourceFile source) throws IOException {
        Path first = source.file().toRealPath();
        Path folder = first.resolveSibling("");
        Matcher found = PACKAGE.matcher(COMMENT.matcher(source.text()).replaceAll(" "));
        String mainPackage = found.lookingAt() ? found.group(1).replaceAll("\\s", "") : "";
        Path root = folder;
        String[] names = mainPackage.isEmpty() ? new String[0] : mainPackage.split("\\.");
        for (int i = names.length - 1; i >= 0 && root != null; i--) {
            root = root.endsWith(names[i]) ? root.getParent() : null;
        }
        return new SiblingSources(first, folder, mainPackage, root);
    }

    private @Nullable Path folderOf(String packageName) {
        if (packageName.equals(mainPackage)) {
            return folder;
        }
        return root == null ? null : root.resolve(packageName.replace('.', '/'));
    }

    /** Returns what has been listed and read so far. */
    Seen seen() throws IOException {
        List<String> packages = List.copyOf(listed.keySet());
        List<String> classes = listed.values().stream()
                .flatMap(List::stream)
                .filter(SourceFileObject::isRead)
                .map(each -> String.valueOf(each.className()))
                .toList();
        return new Seen(packages, classes, digest(packages, classes));
    }

    private Digest digest(List<String> packages, List<String> classes) throws IOException {
        var digest = new Digest.Builder();
        for (String packageName : packages) {
            for (SourceFileObject each : in(packageName)) {
                digest.add(each.toUri().toString())
                        .add(classes.contains(String.valueOf(each.className())) ? each.getCharContent(true) : "");
            }
        }
        return digest.build();
    }

    /** Returns all source files of a package. */
    List<SourceFileObject> in(String packageName) throws IOException {
        List<SourceFileObject> known = listed.get(packageName);
        if (known == null) {
            known = list(packageName);
            listed.put(packageName, known);
        }
        return known;
    }

    private List<SourceFileObject> list(String packageName) throws IOException {
        Path packageFolder = folderOf(packageName);
        if (packageFolder == null || !Files.isDirectory(packageFolder)) {
            return List.of();
        }
        var found = new ArrayList<SourceFileObject>();
        try (Stream<Path> files = Files.list(packageFolder)) {
            for (Path each : files.sorted().toList()) {
                SourceFileObject source = source(packageName, each);
                if (source != null) {
                    found.add(source);
                }
            }
        }
        return found;
    }

    /** Returns the source file of a class, or null if there is none. */
    @Nullable
    SourceFileObject sourceOf(String className) throws IOException {
        for (SourceFileObject each : in(className.substring(0, Math.max(0, className.lastIndexOf('.'))))) {
            if (className.equals(each.className())) {
                each.getCharContent(true); // counts as read, because the Eclipse compiler opens the file itself
                return each;
            }
        }
        return null;
    }

    private @Nullable SourceFileObject source(String packageName, Path file) {
        String name = file.getFileName().toString();
        if (!name.endsWith(ENDING) || !Files.isRegularFile(file) || file.equals(first)) {
            return null;
        }
        String simple = name.substring(0, name.length() - ENDING.length());
        return SourceFileObject.neighbour(file, packageName.isEmpty() ? simple : packageName + "." + simple);
    }
}
