package org.gridspace.examples.drift;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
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

/** Implements the {@code drift} example, which searches a radio recording for drifting signals on a grid. */
public final class DriftExample implements Example {
    /** Creates the example. Called by the service loader. */
    public DriftExample() {}

    @Override
    public String name() {
        return "drift";
    }

    @Override
    public String summary() {
        return "Search a radio recording for narrowband signals whose frequency drifts, as SETI does.";
    }

    @Override
    public List<ExampleOption> options() {
        return DriftArguments.options();
    }

    @Override
    public int run(Grid grid, ExampleArguments arguments, PrintWriter out, ProgressListener progress)
            throws IOException, InterruptedException, ExecutionException {
        Path picture = arguments.path(DriftArguments.OUT).orElse(Path.of("drift.png"));
        OutputFileValidator.check(DriftArguments.OUT, picture.toString());
        Optional<Path> inputFile = arguments.path(DriftArguments.IN);
        if (inputFile.isPresent()) {
            SearchParameters plan = DriftArguments.plan(arguments, inputFile.get());
            SampleFormat format = DriftArguments.format(inputFile.get().toString());
            return report(
                    search(grid, JobOptions.builder(), inputFile.get(), format, plan, picture, progress),
                    List.of(),
                    plan,
                    picture,
                    out);
        }
        var synthetic = SyntheticRecording.standard(DriftArguments.seed(arguments));
        SearchParameters plan = DriftArguments.plan(arguments, synthetic);
        Path generated = Files.createTempFile("gridspace-sky", ".cs8");
        try {
            synthetic.write(generated);
            List<DetectedSignal> hits = search(
                    grid, JobOptions.builder().anyWorker(), generated, SampleFormat.CS8, plan, picture, progress);
            return report(hits, synthetic.signals(), plan, picture, out);
        } finally {
            Files.delete(generated);
        }
    }

    private List<DetectedSignal> search(
            Grid grid,
            JobOptions.Builder job,
            Path file,
            SampleFormat format,
            SearchParameters plan,
            Path picture,
            ProgressListener progress)
            throws IOException, InterruptedException, ExecutionException {
        JobOptions options = job.input(Recording.INPUT, file).build();
        var recording = new Recording(null, format);
        try (GridExecutor pool = grid.executor(name(), options)) {
            List<DetectedSignal> hits = DriftSearch.search(pool, recording, plan, progress);
            List<DetectedSignal> shown = hits.stream()
                    .filter(hit -> !hit.isStationary(plan))
                    .limit(WaterfallPlot.MAX_HITS)
                    .toList();
            if (!shown.isEmpty()) {
                WaterfallPlot.write(
                        picture, plan, shown, DriftSearch.views(pool, recording, plan, shown, WaterfallPlot.CHANNELS));
            }
            return hits;
        }
    }

    private static int report(
            List<DetectedSignal> hits,
            List<Transmitter> planted,
            SearchParameters plan,
            Path picture,
            PrintWriter out) {
        var report = new SignalReport(hits, planted, plan);
        report.print(out, picture);
        return report.isComplete() ? 0 : 1;
    }
}
