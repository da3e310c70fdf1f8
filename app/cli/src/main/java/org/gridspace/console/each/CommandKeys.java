package org.gridspace.console.each;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.cache.CacheSettings;
import org.gridspace.disk.UserFolder;
import org.jspecify.annotations.Nullable;

/** Tells the result cache what a command depends on, and which of its results to keep. Thread-safe. */
final class CommandKeys implements CacheSettings.Rules {
    /** A word of the shell, as far as it can be told without running one. */
    private static final Pattern WORD =
            Pattern.compile("(?:'[^']*+'|\"[^\"]*+\"|\\\\.|[^\\s'\"\\\\;|&<>()`])++", Pattern.DOTALL);

    private static final Pattern QUOTED = Pattern.compile("'([^']*+)'|\"([^\"]*+)\"|\\\\(.)", Pattern.DOTALL);
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?([A-Za-z_]\\w*+)}?");
    private static final Pattern NOT_DATA = Pattern.compile("/(dev|proc|sys)(/.*)?");

    private final Transfers transfers;
    private final LongFunction<List<String>> arguments;

    /** @param arguments returns the arguments of the unfinished command with a number */
    CommandKeys(Transfers transfers, LongFunction<List<String>> arguments) {
        this.transfers = transfers;
        this.arguments = arguments;
    }

    /** Leaves out the command's number, so that other arguments can be added before it. */
    @Override
    public Object keyOf(@Nullable Object element) {
        var command = (ShellCommand) Objects.requireNonNull(element);
        Map<String, String> variables = new TreeMap<>(command.settings().variables());
        VARIABLE.matcher(command.line())
                .results()
                .map(found -> found.group(1))
                .forEach(name -> variables.putIfAbsent(
                        name,
                        name.equals("PARALLEL_SEQ")
                                ? Long.toString(command.number())
                                : Optional.ofNullable(System.getenv(name)).toString()));
        String directory = transfers.isHere() ? Path.of("").toAbsolutePath().toString() : "";
        return new @Nullable Object[] {
            command.line(),
            command.part(),
            command.folder(),
            variables,
            directory,
            filesOf(command).toArray()
        };
    }

    /** A word does not count if it is a folder such as {@code .} or {@code /}, or holds the declared output. */
    private List<Path> filesOf(ShellCommand command) {
        List<String> given = arguments.apply(command.number());
        List<Path> declared = transfers.declared(given, command.number()).stream()
                .flatMap(CommandKeys::pathOf)
                .toList();
        List<Path> inner = Stream.concat(Stream.of(Path.of("")), declared.stream())
                .map(CommandKeys::absolute)
                .toList();
        Set<Path> files = new LinkedHashSet<>();
        Stream.concat(given.stream(), transfers.inputsHere(given, command.number()).stream())
                .flatMap(CommandKeys::pathOf)
                .forEach(files::add);
        wordsOf(command.line())
                .flatMap(CommandKeys::pathOf)
                .filter(path -> inner.stream().noneMatch(each -> each.startsWith(absolute(path))))
                .forEach(files::add);
        declared.forEach(files::remove);
        return List.copyOf(files);
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    /** Returns the words, also with their variables replaced, and the values in those that look like {@code --input=FILE}. */
    private static Stream<String> wordsOf(String line) {
        return WORD.matcher(line)
                .results()
                .map(word -> QUOTED.matcher(word.group()).replaceAll("$1$2$3"))
                .flatMap(word ->
                        Stream.of(word, word.substring(word.indexOf('=') + 1)).distinct())
                .flatMap(word -> Stream.of(
                                word,
                                VARIABLE.matcher(word)
                                        .replaceAll(found -> Matcher.quoteReplacement(
                                                String.valueOf(System.getenv(found.group(1))))))
                        .distinct())
                .map(word -> word.startsWith("~/") ? UserFolder.base() + word.substring(1) : word);
    }

    private static Stream<Path> pathOf(String name) {
        try {
            Path path = Path.of(name).normalize();
            boolean isSpecial = Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path);
            return name.isEmpty()
                            || isSpecial
                            || NOT_DATA.matcher(path.toString()).matches()
                    ? Stream.empty()
                    : Stream.of(name.contains("..") ? Path.of(name) : path); // a link may precede the dots
        } catch (InvalidPathException e) {
            return Stream.empty();
        }
    }

    @Override
    public boolean keeps(@Nullable Object result) {
        return result instanceof ShellCommand.Result done
                && done.exitCode() == 0
                && done.files().stream().allMatch(Objects::nonNull);
    }

    @Override
    public Object reused(@Nullable Object result) {
        var done = (ShellCommand.Result) Objects.requireNonNull(result);
        return new ShellCommand.Result(
                done.exitCode(), done.startMillis(), done.ranMillis(), done.out(), null, done.files(), List.of());
    }
}
