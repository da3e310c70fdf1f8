package org.gridspace.testkit.queue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Knows the inputs of the slow test classes, and computes their fingerprints. Immutable. */
final class SlowTests {
    /** The file that lists the classes and their inputs. It explains its own format. */
    static final String FILE = "testing/build/slow-tests.txt";

    private static final String REST = "rest";

    private final Path checkout;
    private final Map<String, List<PathMatcher>> areas = new HashMap<>();
    private final Map<String, List<String>> areasByClass = new HashMap<>();

    /** The files on which a class depends, and a hash of their names and content. */
    record Inputs(List<Path> files, String fingerprint) {}

    private record SourceFile(String name, Set<String> areas, String digest) {}

    /**
     * Reads the list of a checkout.
     *
     * @throws IllegalArgumentException if a line is malformed, or names an area that no earlier line defines
     */
    SlowTests(Path checkout) throws IOException {
        this.checkout = checkout;
        areas.put(REST, new ArrayList<>());
        Path file = checkout.resolve(FILE);
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            if (!line.isBlank() && !line.startsWith("#")) {
                parse(List.of(line.strip().split(" +")));
            }
        }
    }

    private void parse(List<String> words) {
        int colon = words.indexOf(":");
        List<String> named = words.subList(colon + 1, words.size());
        if (words.indexOf("=") == 1) {
            for (String glob : words.subList(2, words.size())) {
                areas.computeIfAbsent(words.get(0), area -> new ArrayList<>())
                        .add(checkout.getFileSystem().getPathMatcher("glob:" + glob));
            }
        } else if (colon > 0 && !named.isEmpty() && areas.keySet().containsAll(named)) {
            words.subList(0, colon).forEach(name -> areasByClass.put(name, named));
        } else {
            throw new IllegalArgumentException(
                    FILE + " has a malformed line or an unknown area: " + String.join(" ", words));
        }
    }

    /** Returns the simple names of the slow classes. */
    Set<String> names() {
        return Set.copyOf(areasByClass.keySet());
    }

    /** Returns whether a file, given relative to the checkout, is an input of a slow class. */
    boolean isInput(String file, TestClass test) {
        return isInput(file, areasOf(file), test);
    }

    private boolean isInput(String file, Set<String> fileAreas, TestClass test) {
        return file.startsWith(test.sourceFolder())
                        && file.indexOf('/', test.sourceFolder().length()) < 0
                || !Collections.disjoint(fileAreas, areasByClass.getOrDefault(test.simpleName(), List.of()));
    }

    private Set<String> areasOf(String file) {
        Set<String> found = areas.entrySet().stream()
                .filter(area -> area.getValue().stream().anyMatch(glob -> glob.matches(Path.of(file))))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return found.isEmpty() ? Set.of(REST) : found;
    }

    /**
     * Returns the inputs of each slow class among the given ones, or of none if git cannot list the checkout's files.
     *
     * @param options the options of the test JVMs, which are part of each fingerprint
     */
    Map<TestClass, Inputs> inputsOf(List<TestClass> classes, List<String> options)
            throws IOException, InterruptedException {
        List<TestClass> slow = classes.stream()
                .filter(test -> areasByClass.containsKey(test.simpleName()))
                .toList();
        List<SourceFile> all = slow.isEmpty() ? List.of() : readFiles();
        Map<TestClass, Inputs> inputs = new HashMap<>();
        for (TestClass test : all.isEmpty() ? List.<TestClass>of() : slow) {
            var text = new StringBuilder(test.label() + Runtime.version() + System.getProperty("os.version") + options);
            List<Path> files = new ArrayList<>();
            for (SourceFile file : all) {
                if (isInput(file.name(), file.areas(), test)) {
                    text.append('\n').append(file.digest()).append(file.name());
                    files.add(checkout.resolve(file.name()));
                }
            }
            inputs.put(test, new Inputs(files, digest(text.toString().getBytes(StandardCharsets.UTF_8))));
        }
        return inputs;
    }

    /** Reads the working tree, without the files that git ignores. */
    private List<SourceFile> readFiles() throws IOException, InterruptedException {
        Process git = new ProcessBuilder("sh", "-c", "git ls-files -z -co --exclude-standard")
                .directory(checkout.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String names = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        List<SourceFile> files = new ArrayList<>();
        for (String name : new TreeSet<>(git.waitFor() == 0 ? List.of(names.split("\0")) : List.<String>of())) {
            Path file = checkout.resolve(name);
            if (Files.isRegularFile(file)) {
                String digest = digest(Files.readAllBytes(file)) + Files.isExecutable(file);
                files.add(new SourceFile(name, areasOf(name), digest));
            }
        }
        return files;
    }

    private static String digest(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
