package org.gridspace.console.each;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lists of arguments of a command line, and combines them. Immutable.
 *
 * @param linksAll whether the lists advance together, and the shorter ones start again
 * @param columns separates the columns of an argument, or is null if it has none
 * @param hasHeader whether each list starts with the names of its columns
 * @param trims whether white space around a column is removed
 */
public record ArgumentSources(
        boolean endsWithNul, boolean linksAll, @Nullable Pattern columns, boolean hasHeader, boolean trims) {
    private static final Pattern MARGIN = Pattern.compile("^\\s++|\\s++\\z");

    /** Returns whether a word starts a list of arguments. */
    public static boolean isSeparator(String word) {
        return word.matches(":::{1,2}\\+?");
    }

    /**
     * Returns all combinations of the lists, or else the lines of standard input.
     *
     * @param files the lists that come first
     * @param words the end of the command line, from its first separator
     */
    public Inputs read(List<String> files, List<String> words, InputStream in) throws IOException {
        List<List<List<String>>> groups = new ArrayList<>(); // of lists that advance together
        for (String file : files) {
            add(groups, read(file, in), false);
        }
        String separator = "";
        List<String> list = new ArrayList<>();
        for (String word : words) {
            separator = isSeparator(word) ? word : separator;
            boolean areFiles = separator.startsWith("::::");
            if (isSeparator(word) != areFiles) {
                list = areFiles ? read(word, in) : new ArrayList<>();
                add(groups, list, separator.endsWith("+"));
            } else if (!areFiles) {
                list.add(word);
            }
        }
        return groups.isEmpty() ? ofLines(new ArgumentList(in, endsWithNul)) : combinations(groups);
    }

    private void add(List<List<List<String>>> groups, List<String> list, boolean isLinked) {
        if (groups.isEmpty() || !isLinked && !linksAll) {
            groups.add(new ArrayList<>());
        }
        groups.get(groups.size() - 1).add(list);
    }

    private List<String> read(String file, InputStream standard) throws IOException {
        if (!file.equals("-") && Files.isDirectory(Path.of(file))) {
            throw new IllegalArgumentException(file + " is a directory; to use its files, write ::: " + file + "/*");
        }
        List<String> arguments = new ArrayList<>();
        try (InputStream in = file.equals("-") ? standard : Files.newInputStream(Path.of(file))) {
            new ArgumentList(in, endsWithNul).forEachRemaining(arguments::add);
        }
        return arguments;
    }

    private Inputs ofLines(Iterator<String> lines) {
        List<String> names = hasHeader && lines.hasNext() ? namesIn(lines.next()) : List.of();
        return new Inputs(
                Inputs.streamOf(lines).map(line -> split(List.of(line))).iterator(), -1, names);
    }

    private List<String> namesIn(String header) {
        if (header.contains("\r")) {
            throw new IllegalArgumentException(
                    "the lines of the table end with a carriage return alone; save it with LF or CRLF line ends");
        }
        return columns == null || header.isEmpty()
                ? List.of()
                : Stream.of(columns.split(header))
                        .map(name -> name.strip().replaceFirst("^\"(.*)\"$", "$1"))
                        .toList();
    }

    private Inputs.Input split(List<String> arguments) {
        return new Inputs.Input(
                columns == null
                        ? arguments
                        : arguments.stream()
                                .flatMap(row -> Stream.of(columns.split(row, -1)))
                                .map(cell -> trims ? MARGIN.matcher(cell).replaceAll("") : cell)
                                .toList(),
                null);
    }

    /** An empty list among others counts as one empty argument. */
    private Inputs combinations(List<List<List<String>>> groups) {
        List<List<String>> lists = groups.stream().flatMap(List::stream).toList();
        List<String> names = new ArrayList<>();
        for (List<String> list : lists) {
            names.addAll(hasHeader && !list.isEmpty() ? namesIn(list.remove(0)) : List.of());
        }
        long count = lists.stream().allMatch(List::isEmpty)
                ? 0
                : groups.stream().mapToLong(this::sizeOf).reduce(1, Math::multiplyExact);
        return new Inputs(
                LongStream.range(0, count)
                        .mapToObj(index -> split(combination(groups, index)))
                        .iterator(),
                count,
                names);
    }

    private int sizeOf(List<List<String>> group) {
        return Math.max(
                1,
                group.stream()
                        .mapToInt(List::size)
                        .reduce(linksAll ? Math::max : Math::min)
                        .orElse(0));
    }

    private List<String> combination(List<List<List<String>>> groups, long index) {
        List<String> arguments = new ArrayList<>();
        long rest = index;
        for (int i = groups.size() - 1; i >= 0; i--) {
            List<List<String>> group = groups.get(i);
            int row = (int) (rest % sizeOf(group));
            rest /= sizeOf(group);
            for (int j = group.size() - 1; j >= 0; j--) {
                List<String> list = group.get(j);
                arguments.add(list.isEmpty() ? "" : list.get(row % list.size()));
            }
        }
        Collections.reverse(arguments);
        return arguments;
    }
}
