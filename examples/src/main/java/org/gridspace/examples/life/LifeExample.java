package org.gridspace.examples.life;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.gridspace.examples.Example;
import org.gridspace.examples.ExampleArguments;
import org.gridspace.examples.ExampleOption;
import org.gridspace.examples.OutputFileValidator;
import org.gridspace.examples.ProgressListener;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;

/** Implements the {@code life} example, which runs the Game of Life on a grid and records it as an animated GIF. */
public final class LifeExample implements Example {
    private static final String OUT = "out";
    private static final String PATTERN = "pattern";
    private static final String SIZE = "size";
    private static final String GENERATIONS = "generations";
    private static final String TASKS = "tasks";
    private static final int MIN_SIZE = 90;
    private static final int MAX_SIZE = 1000;
    private static final int MAX_GENERATIONS = 10_000;
    private static final int MAX_TASKS = 64;
    /**
     * The number of generations that are computed before recording starts. By then the first gliders have collided and
     * their trails are complete, so the animation repeats exactly.
     */
    private static final int PINWHEEL_WARMUP_GENERATIONS = 240;

    private static final int PINWHEEL_PERIOD = 30;

    /** Creates the example. Called by the service loader. */
    public LifeExample() {}

    @Override
    public String name() {
        return "life";
    }

    @Override
    public String summary() {
        return "Animate the Game of Life, computed by tasks that share one board as threads would.";
    }

    @Override
    public List<ExampleOption> options() {
        return List.of(
                new ExampleOption(
                        OUT,
                        "FILE",
                        "GIF file to write. Default: life.gif.",
                        text -> OutputFileValidator.check(OUT, text)),
                new ExampleOption(
                        PATTERN,
                        "FILE",
                        "Initial pattern, as an .rle file. Default: four glider guns.",
                        file -> Pattern.read(Path.of(file))),
                ExampleOption.number(SIZE, "CELLS", "Width and height of the board. Default: 90.", MIN_SIZE, MAX_SIZE),
                ExampleOption.number(
                        GENERATIONS,
                        "N",
                        "Number of generations to record. Default: 30; 240 with --pattern.",
                        1,
                        MAX_GENERATIONS),
                ExampleOption.number(TASKS, "N", "Number of tasks that share the work. Default: 4.", 1, MAX_TASKS));
    }

    @Override
    public int run(Grid grid, ExampleArguments arguments, PrintWriter out, ProgressListener progress)
            throws IOException, InterruptedException, ExecutionException {
        Path file = arguments.path(OUT).orElse(Path.of("life.gif"));
        OutputFileValidator.check(OUT, file.toString());
        Optional<Path> patternFile = arguments.path(PATTERN);
        int size = (int) arguments.number(SIZE, MIN_SIZE, MIN_SIZE, MAX_SIZE);
        boolean[][] start = patternFile.isPresent()
                ? Pattern.read(patternFile.get()).centeredOnBoard(size)
                : Pattern.pinwheel(size);
        int first = patternFile.isPresent() ? 0 : PINWHEEL_WARMUP_GENERATIONS;
        int shown = (int)
                arguments.number(GENERATIONS, patternFile.isPresent() ? 240 : PINWHEEL_PERIOD, 1, MAX_GENERATIONS);
        int last = first + shown - 1;
        try (GridExecutor pool =
                        grid.executor(name(), JobOptions.builder().anyWorker().build());
                var film = new LifeGifWriter(file, size, first)) {
            Life.play(pool, (int) arguments.number(TASKS, 4, 1, MAX_TASKS), start, last, (generation, cells) -> {
                film.add(generation, cells);
                progress.progress(generation, last);
            });
            film.finish();
        }
        out.println("life: " + shown + " generations of " + size + "x" + size + " cells in " + file);
        return 0;
    }
}
