package org.gridspace.examples.raytracer;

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
import org.gridspace.examples.ProgressListener;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;

/** Implements the {@code raytracer} example, which renders a 3D scene on a grid. */
public final class RayTracerExample implements Example {
    private static final int MAX_PREVIEW_SECONDS = 3600;
    private static final RenderOptions DEFAULTS = RenderOptions.defaults();

    /** Creates the example. Called by the service loader. */
    public RayTracerExample() {}

    @Override
    public String name() {
        return "raytracer";
    }

    @Override
    public String summary() {
        return "Render an image of a teapot, or of your own Wavefront OBJ file, with one task per tile.";
    }

    @Override
    public List<ExampleOption> options() {
        return List.of(
                new ExampleOption(
                        FileArguments.OUT,
                        "FILE",
                        "PNG file to write. Default: raytracer.png.",
                        FileArguments::checkOut),
                new ExampleOption(
                        FileArguments.SCENE,
                        "FILE",
                        "Wavefront OBJ file to render, with the y axis" + " pointing up. Default: the Utah teapot.",
                        FileArguments::checkScene),
                ExampleOption.number(
                        "width",
                        "PIXELS",
                        "Width of the image. Default: " + DEFAULTS.width() + ".",
                        1,
                        RenderOptions.MAX_SIDE),
                ExampleOption.number(
                        "height",
                        "PIXELS",
                        "Height of the image. Default: " + DEFAULTS.height() + ".",
                        1,
                        RenderOptions.MAX_SIDE),
                ExampleOption.number(
                        "samples",
                        "N",
                        "Trace N x N light paths per pixel. Default: " + DEFAULTS.samples() + ".",
                        1,
                        RenderOptions.MAX_SAMPLES),
                ExampleOption.number(
                        "round",
                        "N",
                        "Number of subdivision steps that smooth the mesh. Default: " + DEFAULTS.roundings()
                                + "; 0 with --scene.",
                        0,
                        RenderOptions.MAX_ROUNDINGS),
                ExampleOption.number(
                        "preview",
                        "SECONDS",
                        "Interval at which the partial image is published for"
                                + " the web console. Default: 0 (never).",
                        0,
                        MAX_PREVIEW_SECONDS));
    }

    @Override
    public int run(Grid grid, ExampleArguments arguments, PrintWriter out, ProgressListener progress)
            throws IOException, InterruptedException, ExecutionException {
        Path file = arguments.path(FileArguments.OUT).orElse(Path.of("raytracer.png"));
        FileArguments.checkOut(file.toString());
        Optional<Path> sceneFile = arguments.path(FileArguments.SCENE);
        RenderOptions options = options(arguments, sceneFile.isPresent() ? 0 : DEFAULTS.roundings());
        Picture picture;
        try (PreparedScene scene = sceneFile.isPresent()
                        ? FileArguments.scene(sceneFile.get(), options.roundings())
                        : PreparedScene.of(RayTracer.teapot(), options.roundings());
                GridExecutor pool = grid.executor(
                        name(),
                        (sceneFile.isPresent()
                                        ? scene.jobOptions()
                                        : scene.jobOptions().anyWorker())
                                .build())) {
            var previewPublisher = new PreviewPublisher(
                    grid.space(), file.toString(), arguments.number("preview", 0, 0, MAX_PREVIEW_SECONDS));
            picture = RayTracer.render(pool, scene.source(), options, progress, previewPublisher::update);
        }
        Files.write(file, picture.png());
        out.println("raytracer: " + options.width() + "x" + options.height() + " pixels in " + file);
        return 0;
    }

    private static RenderOptions options(ExampleArguments arguments, int roundings) {
        return new RenderOptions(
                (int) arguments.number("width", DEFAULTS.width(), 1, RenderOptions.MAX_SIDE),
                (int) arguments.number("height", DEFAULTS.height(), 1, RenderOptions.MAX_SIDE),
                (int) arguments.number("samples", DEFAULTS.samples(), 1, RenderOptions.MAX_SAMPLES),
                (int) arguments.number("round", roundings, 0, RenderOptions.MAX_ROUNDINGS));
    }
}
