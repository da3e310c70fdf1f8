package org.gridspace.console.each;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.gridspace.task.GridFile;
import org.jspecify.annotations.Nullable;

/**
 * The arguments or parts of a file on which the commands run. Confined to one thread.
 *
 * @param count the number of inputs, or -1 if it is unknown
 */
public record Inputs(Iterator<Input> all, long count) {
    private static final Pattern BLOCK =
            Pattern.compile("(-?\\d{1,15}(?:\\.\\d+)?)([kmgt]?)(i?)", Pattern.CASE_INSENSITIVE);

    /**
     * The input of one command.
     *
     * @param part its standard input, if it has any
     */
    record Input(List<String> arguments, @Nullable GridFile part) {}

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
    public static Inputs of(List<String> files, List<String> words, boolean endsWithNul, InputStream in)
            throws IOException {
        List<List<String>> lists = new ArrayList<>();
        for (String file : files) {
            lists.add(read(file, endsWithNul, in));
        }
        boolean areFiles = false;
        for (String word : words) {
            if (isSeparator(word)) {
                if (word.endsWith("+")) {
                    throw new IllegalArgumentException(
                            word
                                    + " of GNU parallel is not supported; use ::: for all combinations, or pass complete commands on standard input");
                }
                areFiles = word.equals("::::");
                lists.addAll(areFiles ? List.of() : List.of(new ArrayList<>()));
            } else if (areFiles) {
                lists.add(read(word, endsWithNul, in));
            } else {
                lists.get(lists.size() - 1).add(word);
            }
        }
        return lists.isEmpty() ? ofLines(new ArgumentList(in, endsWithNul)) : combinations(lists);
    }

    private static List<String> read(String file, boolean endsWithNul, InputStream standard) throws IOException {
        if (!file.equals("-") && Files.isDirectory(Path.of(file))) {
            throw new IllegalArgumentException(file + " is a directory; to use its files, write ::: " + file + "/*");
        }
        List<String> arguments = new ArrayList<>();
        try (InputStream in = file.equals("-") ? standard : Files.newInputStream(Path.of(file))) {
            new ArgumentList(in, endsWithNul).forEachRemaining(arguments::add);
        }
        return arguments;
    }

    private static Inputs ofLines(Iterator<String> lines) {
        return new Inputs(
                new Iterator<>() {
                    @Override
                    public boolean hasNext() {
                        return lines.hasNext();
                    }

                    @Override
                    public Input next() {
                        return new Input(List.of(lines.next()), null);
                    }
                },
                -1);
    }

    /** An empty list among others counts as one empty argument. */
    private static Inputs combinations(List<List<String>> lists) {
        long count = lists.stream().allMatch(List::isEmpty) ? 0 : 1;
        for (List<String> list : lists) {
            count = Math.multiplyExact(count, Math.max(1, list.size()));
        }
        return new Inputs(
                LongStream.range(0, count)
                        .mapToObj(index -> combination(lists, index))
                        .iterator(),
                count);
    }

    private static Input combination(List<List<String>> lists, long index) {
        List<String> arguments = new ArrayList<>();
        long rest = index;
        for (int i = lists.size() - 1; i >= 0; i--) {
            List<String> list = lists.get(i).isEmpty() ? List.of("") : lists.get(i);
            arguments.add(list.get((int) (rest % list.size())));
            rest /= list.size();
        }
        Collections.reverse(arguments);
        return new Input(arguments, null);
    }

    /**
     * Returns the parts of text files.
     *
     * @param block a size, in which k is 1,000 and K is 1,024; or a negative number of parts for each slot
     */
    public static Inputs ofParts(List<String> files, String block, int slots) throws IOException {
        Matcher size = BLOCK.matcher(block);
        if (!size.matches() || Double.parseDouble(size.group(1)) == 0) {
            throw new IllegalArgumentException("--block requires a size such as 64M, not '" + block + "'");
        }
        String unit = size.group(2);
        double amount = Double.parseDouble(size.group(1))
                * Math.pow(
                        size.group(3).isEmpty() && unit.matches("[a-z]") ? 1_000 : 1_024,
                        unit.isEmpty() ? 0 : "kmgt".indexOf(unit.toLowerCase(Locale.ROOT)) + 1);
        List<Input> parts = new ArrayList<>();
        for (String file : files) {
            long bytes = (long) (amount > 0 ? amount : 1 + Files.size(Path.of(file)) / (-amount * slots));
            GridFile.split(Path.of(file), Long.toString(bytes + 1))
                    .forEach(part -> parts.add(new Input(List.of(), part)));
        }
        return new Inputs(parts.iterator(), parts.size());
    }
}
