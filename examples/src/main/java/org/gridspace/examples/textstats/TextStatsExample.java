package org.gridspace.examples.textstats;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.gridspace.examples.Example;
import org.gridspace.examples.ExampleArgumentException;
import org.gridspace.examples.ExampleArguments;
import org.gridspace.examples.ExampleOption;
import org.gridspace.examples.ProgressListener;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.task.GridFile;

/** The {@code textstats} example, in which each worker fetches only the parts of a file that it reads. Stateless. */
public final class TextStatsExample implements Example {
    private static final long MAX_PART_BYTES = 1L << 30;

    /** Creates the example. */
    public TextStatsExample() {}

    @Override
    public String name() {
        return "textstats";
    }

    @Override
    public String summary() {
        return "Count the lines and words of a large text file.";
    }

    @Override
    public List<ExampleOption> options() {
        return List.of(
                new ExampleOption("file", "FILE", "Text file to read. Required."),
                ExampleOption.number("part", "BYTES", "Size of a part. Default: 32000000.", 1, MAX_PART_BYTES));
    }

    @Override
    public int run(Grid grid, ExampleArguments arguments, PrintWriter out, ProgressListener progress) {
        Path file = arguments
                .path("file")
                .filter(Files::isRegularFile)
                .orElseThrow(() -> new ExampleArgumentException("--file must name a text file"));
        long part = arguments.number("part", 32_000_000, 1, MAX_PART_BYTES);
        try (GridExecutor pool = grid.executor(name())) {
            TextStats all = pool.map(GridFile.split(file, Long.toString(part)), TextStats::of)
                    .onProgress(now -> progress.progress(now.done(), now.total().orElse(now.done())))
                    .collect(Collectors.reducing(TextStats.NONE, TextStats::and));
            out.println("textstats: " + all.lines() + " lines, " + all.words() + " words, " + all.bytes()
                    + " bytes; the longest line has " + all.longestLine() + " bytes");
        }
        return 0;
    }
}
