package org.gridspace.console.each;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.gridspace.task.GridFile;
import org.jspecify.annotations.Nullable;

/**
 * The arguments or parts of a file on which the commands run. Confined to one thread.
 *
 * @param count the number of inputs, or -1 if it is unknown
 * @param names the names of the columns
 */
public record Inputs(Iterator<Input> all, long count, List<String> names) {
    /** Linux passes at most 128 KiB to a shell as its command. */
    private static final int MAX_COMMAND_BYTES = 100_000;

    private static final Pattern NAMED = Pattern.compile("\\{([^{}]*?)(|/|//|\\.|/\\.)}");
    private static final Pattern BLOCK =
            Pattern.compile("(-?\\d{1,15}(?:\\.\\d+)?)([kmgt]?)(i?)", Pattern.CASE_INSENSITIVE);

    /**
     * The input of one command.
     *
     * @param part its standard input, if it has any
     */
    record Input(List<String> arguments, @Nullable GridFile part) {}

    static <T> Stream<T> streamOf(Iterator<T> elements) {
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(elements, Spliterator.ORDERED), false);
    }

    /**
     * Replaces the names of columns in the replacement strings of a text with their positions. A name may differ in case.
     *
     * @throws IllegalArgumentException if there are named columns, and a word in braces is neither one of them nor a shell variable
     */
    public String withPositions(String text) {
        return NAMED.matcher(text).replaceAll(found -> {
            String name = found.group(1);
            boolean isVariable = text.startsWith("$", found.start() - 1);
            int index = name.isEmpty()
                    ? -1
                    : names.contains(name) || isVariable ? names.indexOf(name) : indexInAnyCase(name);
            if (index < 0 && !isVariable && !names.isEmpty() && name.matches("\\p{L}[\\p{L}\\d_-]*")) {
                throw new IllegalArgumentException("the table has no column " + name + "; its columns are "
                        + String.join(", ", names) + ". To pass the braces to the command, write { " + name + " }");
            }
            return Matcher.quoteReplacement(index < 0 ? found.group() : "{" + (index + 1) + found.group(2) + "}");
        });
    }

    private int indexInAnyCase(String name) {
        return IntStream.range(0, names.size())
                .filter(index -> names.get(index).equalsIgnoreCase(name))
                .findFirst()
                .orElse(-1);
    }

    /**
     * Joins several inputs for each command, as {@code -n} and {@code -N} ask.
     *
     * <p>A group ends after {@code size} inputs, or earlier if the next input would make the command too long for a shell.
     * The length of an input is known only once it has been read, and an iterator cannot take it back. The input that
     * does not fit is therefore kept in {@code held}, and starts the next group. A group always accepts its first input,
     * however long that is, because the input would otherwise be passed on forever.
     *
     * <p>Because groups can end early, their number does not follow from the number of inputs. The progress line and a
     * percentage in {@code --halt} need that number, so all groups are formed at once if the inputs have been counted.
     * Inputs of unknown number, such as lines from a pipe, are grouped as they arrive.
     *
     * @param size the largest number of inputs in a group. With 0, each input runs the command once, without arguments
     */
    public Inputs grouped(int size, Template command) {
        var groups = new Iterator<Input>() {
            private @Nullable Input held;

            @Override
            public boolean hasNext() {
                return held != null || all.hasNext();
            }

            @Override
            public Input next() {
                List<String> arguments = new ArrayList<>();
                long bytes = command.bytes(List.of());
                for (int i = 0; i == 0 || i < size && held == null && all.hasNext(); i++) {
                    Input input = held == null ? all.next() : held;
                    bytes += command.addedBytes(input.arguments());
                    held = i > 0 && bytes > MAX_COMMAND_BYTES ? input : null;
                    arguments.addAll(held == null && size > 0 ? input.arguments() : List.of());
                }
                return new Input(arguments, null);
            }
        };
        List<Input> known = count < 0 || size <= 1 ? null : streamOf(groups).toList();
        return known == null ? new Inputs(groups, count, names) : new Inputs(known.iterator(), known.size(), names);
    }

    /**
     * Returns the parts of text files.
     *
     * @param block a size, or a negative number of parts for each slot
     * @param headerLines the number of lines that each part repeats from the start of the file, which must be the only one
     */
    public static Inputs ofParts(List<String> files, String block, int slots, int headerLines) throws IOException {
        double amount = amountOf(block);
        List<Input> parts = new ArrayList<>();
        for (String file : files) {
            long bytes = (long) (amount > 0 ? amount : 1 + Files.size(Path.of(file)) / (-amount * slots));
            if (headerLines > 0) {
                return ofStream(new StreamParts(Files.newInputStream(Path.of(file)), headerLines, 0, bytes, true));
            }
            GridFile.split(Path.of(file), Long.toString(bytes + 1))
                    .forEach(part -> parts.add(new Input(List.of(), part)));
        }
        return new Inputs(parts.iterator(), parts.size(), List.of());
    }

    /** @param lines the number of lines in each part, or 0 for as many as fit into a block */
    public static Inputs ofPipe(InputStream in, String block, int lines, int headerLines) {
        if (amountOf(block) < 1) {
            throw new IllegalArgumentException("--pipe requires a --block of at least one byte");
        }
        return ofStream(new StreamParts(in, headerLines, lines, (long) amountOf(block), false));
    }

    private static Inputs ofStream(StreamParts parts) {
        return new Inputs(parts, -1, List.of());
    }

    /** Parses a size, in which k is 1,000 and K is 1,024. */
    private static double amountOf(String block) {
        Matcher size = BLOCK.matcher(block);
        if (!size.matches() || Double.parseDouble(size.group(1)) == 0) {
            throw new IllegalArgumentException("--block requires a size such as 64M, not '" + block + "'");
        }
        String unit = size.group(2);
        return Double.parseDouble(size.group(1))
                * Math.pow(
                        size.group(3).isEmpty() && unit.matches("[a-z]") ? 1_000 : 1_024,
                        unit.isEmpty() ? 0 : "kmgt".indexOf(unit.toLowerCase(Locale.ROOT)) + 1);
    }
}
