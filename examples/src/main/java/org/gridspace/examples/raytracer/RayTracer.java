package org.gridspace.examples.raytracer;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import org.gridspace.examples.ProgressListener;
import org.gridspace.examples.TaskBatchRunner;

/**
 * Renders an image in parallel: splits it into tiles, submits one task per tile and assembles the results. Runs in the
 * program that submits the tasks. Stateless and thread-safe.
 */
public final class RayTracer {
    /** The name of the job resource that holds the scene file. */
    public static final String SCENE_RESOURCE = "raytracer/scene.obj";

    private static final String TEAPOT = "/org/gridspace/examples/raytracer/teapot.obj";
    private static final int TILE_SIZE = 48;

    private RayTracer() {}

    /**
     * Renders an image. The same scene and options always produce the same image, regardless of where the tasks run.
     *
     * @param pool the local thread pool or grid executor that renders the tiles
     * @param scene the source from which the tasks load the scene
     * @throws ExecutionException if a task failed; every task fails if the scene cannot be read
     */
    public static Picture render(
            ExecutorService pool, SceneSource scene, RenderOptions options, ProgressListener progress)
            throws InterruptedException, ExecutionException {
        return render(pool, scene, options, progress, (picture, isComplete) -> {});
    }

    /** Receives the partial image after each tile is added. */
    @FunctionalInterface
    interface TileListener {
        void tileAdded(Picture picture, boolean isComplete) throws InterruptedException;
    }

    static Picture render(
            ExecutorService pool,
            SceneSource scene,
            RenderOptions options,
            ProgressListener progress,
            TileListener listener)
            throws InterruptedException, ExecutionException {
        List<RenderTile> tiles = tiles(scene, options);
        var picture = new Picture(options.width(), options.height());
        TaskBatchRunner.run(
                pool,
                tiles,
                (index, pixels) -> {
                    picture.place(tiles.get(index), pixels);
                    listener.tileAdded(picture, index == tiles.size() - 1);
                },
                progress);
        return picture;
    }

    /** Returns the content of the built-in OBJ file, the Utah teapot. */
    public static byte[] teapot() {
        try (InputStream in = RayTracer.class.getResourceAsStream(TEAPOT)) {
            if (in == null) {
                throw new IllegalStateException("resource " + TEAPOT + " is missing from the jar");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new IllegalStateException("cannot read resource " + TEAPOT, e);
        }
    }

    /**
     * Validates an OBJ file, so that errors can be reported before any task is submitted.
     *
     * @return the number of triangles in the mesh
     * @throws ObjFormatException if the file is invalid
     */
    public static int check(byte[] obj) throws IOException {
        return Scene.of(obj, 0).bvhMesh().triangles();
    }

    private static List<RenderTile> tiles(SceneSource scene, RenderOptions options) {
        List<RenderTile> tiles = new ArrayList<>();
        for (int y = 0; y < options.height(); y += TILE_SIZE) {
            for (int x = 0; x < options.width(); x += TILE_SIZE) {
                int width = Math.min(TILE_SIZE, options.width() - x);
                int height = Math.min(TILE_SIZE, options.height() - y);
                tiles.add(new RenderTile(scene, options, x, y, width, height));
            }
        }
        return tiles;
    }
}
