package org.gridspace.examples.nbody;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.gridspace.examples.Example;
import org.gridspace.examples.ExampleArguments;
import org.gridspace.examples.ExampleOption;
import org.gridspace.examples.OutputFileValidator;
import org.gridspace.examples.ProgressListener;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;

/**
 * Implements the {@code nbody} example, which simulates an encounter of two galaxies on a grid and records it as an
 * animated GIF.
 */
public final class NBodyExample implements Example {
    private static final String OUT = "out";
    private static final String STARS = "stars";
    private static final String FRAMES = "frames";
    private static final String SEED = "seed";
    private static final String TASKS = "tasks";
    private static final int MIN_STARS = 10;
    private static final int MAX_STARS = 100_000;
    private static final int MAX_FRAMES = 1000;
    private static final int MAX_TASKS = 64;
    private static final int STEPS_PER_FRAME = 5;

    /** Creates the example. Called by the service loader. */
    public NBodyExample() {}

    @Override
    public String name() {
        return "nbody";
    }

    @Override
    public String summary() {
        return "Animate two passing galaxies, computed by tasks that share" + " the star positions as threads would.";
    }

    @Override
    public List<ExampleOption> options() {
        return List.of(
                new ExampleOption(
                        OUT,
                        "FILE",
                        "GIF file to write. Default: nbody.gif.",
                        text -> OutputFileValidator.check(OUT, text)),
                ExampleOption.number(
                        STARS, "N", "Total number of stars in both galaxies. Default: 1500.", MIN_STARS, MAX_STARS),
                ExampleOption.number(FRAMES, "N", "Number of frames in the animation. Default: 60.", 1, MAX_FRAMES),
                ExampleOption.number(SEED, "N", "Random seed for the star positions. Default: 1.", 0, Long.MAX_VALUE),
                ExampleOption.number(TASKS, "N", "Number of tasks that share the work. Default: 4.", 1, MAX_TASKS));
    }

    @Override
    public int run(Grid grid, ExampleArguments arguments, PrintWriter out, ProgressListener progress)
            throws IOException, InterruptedException, ExecutionException {
        Path file = arguments.path(OUT).orElse(Path.of("nbody.gif"));
        OutputFileValidator.check(OUT, file.toString());
        int stars = (int) arguments.number(STARS, 1500, MIN_STARS, MAX_STARS);
        int frames = (int) arguments.number(FRAMES, 60, 1, MAX_FRAMES);
        int tasks = (int) arguments.number(TASKS, 4, 1, MAX_TASKS);
        Bodies galaxies = Bodies.galaxies(stars, arguments.number(SEED, 1, 0, Long.MAX_VALUE));
        int steps = (frames - 1) * STEPS_PER_FRAME;
        try (GridExecutor pool =
                        grid.executor(name(), JobOptions.builder().anyWorker().build());
                var film = new GalaxyGifWriter(file, Bodies.firstGalaxySize(stars))) {
            NBody.simulate(pool, tasks, galaxies, steps, (step, places) -> {
                if (step % STEPS_PER_FRAME == 0) {
                    film.add(places);
                    progress.progress(step / STEPS_PER_FRAME + 1, frames);
                }
            });
            film.finish();
        }
        out.println("nbody: " + stars + " stars, " + frames + " frames in " + file);
        return 0;
    }
}
