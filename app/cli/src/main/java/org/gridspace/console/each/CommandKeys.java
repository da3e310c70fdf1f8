package org.gridspace.console.each;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.cache.CacheSettings;
import org.jspecify.annotations.Nullable;

/** Tells the result cache what a command depends on, and which of its results to keep. Thread-safe. */
final class CommandKeys implements CacheSettings.Rules {
    /** A command can get any slot, so a name with one stands for the files of this many. */
    private static final int SLOTS_IN_PATHS = 64;

    /** Must change whenever stored results must not be reused. Earlier ones held files that their commands had not made. */
    private static final int FORMAT = 2;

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
        var task = (CommandTask) Objects.requireNonNull(element);
        ShellCommand command = task.command();
        Map<String, String> variables = new TreeMap<>(command.settings().variables());
        String text = ExportedFunctions.withDefinitions(command.line());
        ShellWords.namesIn(text)
                .forEach(name -> variables.computeIfAbsent(
                        name,
                        same -> name.equals("PARALLEL_SEQ") ? Long.toString(command.number()) : System.getenv(name)));
        String directory = transfers.isHere() ? Path.of("").toAbsolutePath().toString() : "";
        return new @Nullable Object[] {
            FORMAT,
            text,
            command.part(),
            command.folder(),
            variables,
            directory,
            task.mode().isLive() && command.settings().attempts() > 1, // the output then includes failed attempts
            filesOf(command).toArray()
        };
    }

    /**
     * A word does not count if it is a folder such as {@code .} or {@code /}, or holds the declared output. Nor does
     * a file inside that output, which {@link #canReuse} checks.
     */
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
        pathsIn(command.line())
                .filter(path -> Files.isDirectory(path)
                        || declared.stream().map(CommandKeys::absolute).noneMatch(absolute(path)::startsWith))
                .filter(path -> inner.stream().noneMatch(each -> each.startsWith(absolute(path))))
                .forEach(files::add);
        declared.forEach(files::remove);
        return List.copyOf(files);
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    /** Returns the paths that a command, or a function that it calls, may name. */
    static Stream<Path> pathsIn(String line) {
        String text = ExportedFunctions.withDefinitions(line);
        return IntStream.rangeClosed(1, text.contains(Template.SLOT) ? SLOTS_IN_PATHS : 1)
                .boxed()
                .flatMap(slot -> ShellWords.of(Template.inSlot(text, slot)))
                .distinct()
                .flatMap(CommandKeys::pathOf);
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
        return result instanceof CommandTask.Done done
                && done.result().exitCode() == 0
                && done.result().outputs().stream().allMatch(output -> output != null && output.isReusable());
    }

    /** A command runs again rather than have a stored file replace another one. */
    @Override
    public boolean canReuse(@Nullable Object element, @Nullable Object result) {
        long number = ((CommandTask) Objects.requireNonNull(element)).command().number();
        ShellCommand.Result done = ((CommandTask.Done) Objects.requireNonNull(result)).result();
        List<String> given = arguments.apply(number);
        List<String> names = transfers.returned(given, number);
        try {
            for (int i = 0; i < done.outputs().size(); i++) {
                Path target = Path.of(names.get(i));
                OutputWatch.Output output =
                        Objects.requireNonNull(done.outputs().get(i));
                boolean isSharedFile = transfers.isHere()
                        && number > 1
                        && transfers.isReturnedByAll(names.get(i))
                        && !Objects.requireNonNull(output.files().get(""))
                                .digest()
                                .equals(OutputWatch.FOLDER);
                if (isSharedFile || !OutputSaver.canRestore(output, target, transfers.sent(given, number))) {
                    return false;
                }
            }
            return true;
        } catch (IOException | InvalidPathException e) {
            return false;
        }
    }

    @Override
    public Object reused(@Nullable Object result) {
        var stored = (CommandTask.Done) Objects.requireNonNull(result);
        ShellCommand.Result done = stored.result();
        var reused = new ShellCommand.Result(
                done.exitCode(),
                done.startMillis(),
                done.ranMillis(),
                done.out(),
                null,
                done.outputs(),
                List.of(),
                true);
        return new CommandTask.Done(stored.run(), reused);
    }
}
