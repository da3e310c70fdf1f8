package org.gridspace.examples.film;

import java.awt.Dimension;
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

/** Implements the {@code film} example, which renders and encodes an MP4 video on a grid. */
public final class FilmExample implements Example {
    private static final int MIN_SIDE = 16;
    private static final int MAX_WIDTH = 4096;
    private static final int MAX_HEIGHT = 2304;
    private static final int MAX_SECONDS = 3600;
    private static final int MAX_FRAMES_PER_SECOND = 60;
    private static final String OUT = "out";
    private static final String PICTURES = "pictures";

    /** Creates the example. Called by the service loader. */
    public FilmExample() {}

    @Override
    public String name() {
        return "film";
    }

    @Override
    public String summary() {
        return "Create an MP4 video of an animated fractal or of your own images, 25 frames per task.";
    }

    @Override
    public List<ExampleOption> options() {
        return List.of(
                new ExampleOption(
                        OUT,
                        "FILE",
                        "MP4 file to write. Default: film.mp4.",
                        text -> OutputFileValidator.check(OUT, text)),
                new ExampleOption(
                        PICTURES,
                        "FOLDER",
                        "Directory of images to use, one per frame. Default: draw the fractal.",
                        folder -> PictureFolder.of(Path.of(folder))),
                ExampleOption.number("fps", "N", "Frames per second. Default: 25.", 1, MAX_FRAMES_PER_SECOND),
                ExampleOption.number(
                        "seconds", "N", "Length of the fractal animation in seconds. Default: 10.", 1, MAX_SECONDS),
                ExampleOption.number(
                        "width",
                        "PIXELS",
                        "Width of the video, or maximum width with --pictures."
                                + " Default: 640; 1920 with --pictures.",
                        MIN_SIDE,
                        MAX_WIDTH),
                ExampleOption.number(
                        "height",
                        "PIXELS",
                        "Height of the video, or maximum height with --pictures."
                                + " Default: 360; 1080 with --pictures.",
                        MIN_SIDE,
                        MAX_HEIGHT));
    }

    @Override
    public int run(Grid grid, ExampleArguments arguments, PrintWriter out, ProgressListener progress)
            throws IOException, InterruptedException, ExecutionException {
        Path file = arguments.path(OUT).orElse(Path.of("film.mp4"));
        OutputFileValidator.check(OUT, file.toString());
        int framesPerSecond = (int) arguments.number("fps", 25, 1, MAX_FRAMES_PER_SECOND);
        Optional<Path> folder = arguments.path(PICTURES);
        JobOptions.Builder job =
                folder.isPresent() ? JobOptions.builder() : JobOptions.builder().anyWorker();
        Film.Frames frames = folder.isPresent()
                ? pictures(PictureFolder.of(folder.get()), arguments, job, out)
                : new Film.Dance(
                        evenSide(arguments.number("width", 640, MIN_SIDE, MAX_WIDTH)),
                        evenSide(arguments.number("height", 360, MIN_SIDE, MAX_HEIGHT)),
                        framesPerSecond * (int) arguments.number("seconds", 10, 1, MAX_SECONDS));
        try (GridExecutor pool = grid.executor(name(), job.build())) {
            Film.make(pool, frames, framesPerSecond, file, progress::progress);
        }
        out.println("film: " + frames.count() + " frames of " + frames.width() + "x" + frames.height() + " pixels in "
                + file);
        return 0;
    }

    private static ImageFrameSource pictures(
            PictureFolder folder, ExampleArguments arguments, JobOptions.Builder job, PrintWriter out)
            throws IOException {
        if (!folder.skipped().isEmpty()) {
            out.println("film: skipped files that are not supported images: " + folder.skippedNames());
        }
        for (int i = 0; i < folder.pictures().size(); i++) {
            job.input(String.valueOf(i), folder.pictures().get(i));
        }
        Dimension size = folder.size((int) arguments.number("width", 1920, MIN_SIDE, MAX_WIDTH), (int)
                arguments.number("height", 1080, MIN_SIDE, MAX_HEIGHT));
        return new ImageFrameSource(
                size.width,
                size.height,
                folder.pictures().stream()
                        .map(picture -> picture.getFileName().toString())
                        .toList());
    }

    /**
     * Returns a valid video width or height: the value rounded down to an even number, but at least
     * {@link #MIN_SIDE}.
     */
    static int evenSide(long pixels) {
        return Math.max(MIN_SIDE, (int) pixels & ~1);
    }
}
