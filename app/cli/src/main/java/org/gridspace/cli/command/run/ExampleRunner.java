package org.gridspace.cli.command.run;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.outcome.SpellingSuggester;
import org.gridspace.cli.output.Json;
import org.gridspace.examples.Example;
import org.gridspace.examples.ExampleArgumentException;
import org.gridspace.examples.ExampleArguments;
import org.gridspace.examples.ExampleOption;
import org.gridspace.grid.Grid;
import org.gridspace.grid.ProgressBar;
import org.gridspace.grid.ProgressMeter;
import org.gridspace.grid.terminal.StatusLine;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Validates the arguments of a bundled example before anything is started, and then runs the example. Confined to one
 * thread.
 */
final class ExampleRunner {
    private final Example example;
    private final ExampleArguments arguments;

    /** The result of an example: its exit code, its output lines and its running time. */
    record Result(int exitCode, List<String> lines, double seconds) {}

    private ExampleRunner(Example example, ExampleArguments arguments) {
        this.example = example;
        this.arguments = arguments;
    }

    /**
     * Creates a runner for the example {@code name} with the arguments {@code words}. The options of {@code command}
     * are also considered when suggesting a correction for a mistyped option.
     */
    static ExampleRunner of(String name, List<String> words, CommandSpec command) {
        Example example = Example.find(name).orElseThrow(() -> unknown(name));
        checkOptions(example, words, command);
        try {
            return new ExampleRunner(example, ExampleArguments.parse(example.options(), words));
        } catch (ExampleArgumentException e) {
            throw new CommandFailedException(ExitCode.USAGE, example.name() + ": " + e.getMessage(), e);
        }
    }

    /** Returns the usage error for an unknown example, with a suggestion or the list of examples. */
    static CommandFailedException unknown(String name) {
        List<String> names = Example.all().stream().map(Example::name).toList();
        return UsageErrors.of("unknown example '" + name + "'"
                + SpellingSuggester.nearest(name, names)
                        .map(nearest -> "; did you mean '" + nearest + "'?")
                        .orElse("; available examples: " + String.join(", ", names)));
    }

    /** Returns help text lines that describe each example and its options. */
    static List<String> describeAll() {
        var lines = new ArrayList<String>();
        for (Example example : Example.all()) {
            lines.add("  " + example.name() + ": " + example.summary());
            for (ExampleOption option : example.options()) {
                lines.add("      --" + option.name() + " " + option.value() + ": " + option.description());
            }
        }
        return lines;
    }

    /** Runs the example. Prints its result to {@code out}, unless that is null, and its progress to {@code err}. */
    Result run(Grid grid, @Nullable PrintWriter out, PrintWriter err) throws Exception {
        var text = new StringWriter();
        boolean isTerminal = ProgressBar.isTerminal();
        var bar = new ProgressBar(
                isTerminal
                        ? StatusLine.onTerminal()
                        : new StatusLine(line -> err.append(line).flush()),
                isTerminal,
                example.name());
        long start = System.nanoTime();
        var meter = new ProgressMeter(start);
        int exitCode;
        try {
            exitCode = example.run(
                    grid,
                    arguments,
                    new PrintWriter(text, true),
                    (done, total) -> bar.update(meter.measure(done, total, System.nanoTime())));
        } catch (ExampleArgumentException e) {
            throw new CommandFailedException(ExitCode.USAGE, example.name() + ": " + e.getMessage(), e);
        } finally {
            bar.close();
        }
        double seconds = Math.round((System.nanoTime() - start) / 1e8) / 10.0;
        List<String> lines = text.toString().lines().toList();
        if (out != null) {
            lines.forEach(out::println);
            out.flush();
        }
        return new Result(exitCode, lines, seconds);
    }

    /** Prints a result as JSON, with the additional properties in {@code more}. */
    void printJson(PrintWriter out, Result result, Map<String, @Nullable Object> more) {
        Map<String, @Nullable Object> object = Json.object(
                "example", example.name(),
                "exitCode", result.exitCode(),
                "result", result.lines(),
                "seconds", result.seconds());
        object.putAll(more);
        Json.print(out, object);
    }

    private static void checkOptions(Example example, List<String> words, CommandSpec command) {
        List<String> known =
                example.options().stream().map(option -> "--" + option.name()).collect(Collectors.toList());
        for (String word : words) {
            String name = word.contains("=") ? word.substring(0, word.indexOf('=')) : word;
            if (name.startsWith("--") && !known.contains(name)) {
                var all = new ArrayList<>(known);
                command.options().forEach(option -> all.addAll(List.of(option.names())));
                throw UsageErrors.of("unknown option '" + name + "'"
                        + SpellingSuggester.nearest(name, all)
                                .map(nearest -> "; did you mean '" + nearest + "'?")
                                .orElse("; " + example.name() + " accepts " + String.join(", ", known)));
            }
        }
    }
}
