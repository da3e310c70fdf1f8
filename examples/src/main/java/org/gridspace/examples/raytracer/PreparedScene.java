package org.gridspace.examples.raytracer;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.grid.JobOptions;
import org.jspecify.annotations.Nullable;

/**
 * A scene that is ready to be sent to a grid, together with the job options that attach it to a job. Close this object
 * after the job has finished, to delete its temporary file.
 *
 * <p>A small scene is sent as an OBJ file, and each worker builds the scene from that file. A large scene is built by
 * the submitting program, which has no sandbox memory limit, and the tasks map the built scene into memory.
 */
final class PreparedScene implements AutoCloseable {
    /** The largest number of triangles that a sandbox with the default policy can build comfortably. */
    private static final int SMALL_TRIANGLES = 100_000;

    private static final int SMALL_BYTES = 4 << 20;
    private static final String INPUT = "scene";

    private final SceneSource source;
    private final JobOptions.Builder jobOptions;
    private final @Nullable Path built;

    private PreparedScene(SceneSource source, JobOptions.Builder jobOptions, @Nullable Path built) {
        this.source = source;
        this.jobOptions = jobOptions;
        this.built = built;
    }

    /**
     * Prepares the scene in an OBJ file. The file is read only once, because it may be a pipe.
     *
     * @throws ObjFormatException if the file contains no mesh that can be rendered
     */
    static PreparedScene of(Path file, int roundings) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) <= SMALL_BYTES) {
            return of(Files.readAllBytes(file), roundings);
        }
        try (InputStream in = Files.newInputStream(file)) {
            return built(ObjReader.read(in), roundings);
        }
    }

    /**
     * Prepares the scene from the content of an OBJ file.
     *
     * @throws ObjFormatException if the content contains no mesh that can be rendered
     */
    static PreparedScene of(byte[] obj, int roundings) throws IOException {
        ObjMesh mesh = ObjReader.read(new ByteArrayInputStream(obj));
        if (obj.length > SMALL_BYTES || LoopSubdivision.triangles(mesh.triangles(), roundings) > SMALL_TRIANGLES) {
            return built(mesh, roundings);
        }
        Mesh.check(mesh); // fail here instead of in every task
        return new PreparedScene(
                new SceneSource.Resource("/" + RayTracer.SCENE_RESOURCE),
                JobOptions.builder().resource(RayTracer.SCENE_RESOURCE, obj),
                null);
    }

    private static PreparedScene built(ObjMesh mesh, int roundings) throws IOException {
        BvhMesh surfaces = BvhMesh.of(Mesh.of(LoopSubdivision.smooth(mesh, roundings)));
        Path file = Files.createTempFile("gridspace-scene", ".bin");
        try {
            surfaces.write(file);
            return new PreparedScene(
                    new SceneSource.Built(INPUT), JobOptions.builder().input(INPUT, file), file);
        } catch (IOException | RuntimeException e) {
            Files.delete(file);
            throw e;
        }
    }

    /** Returns the source from which the tasks load the scene. */
    SceneSource source() {
        return source;
    }

    /** Returns the job options that send the scene to the workers. */
    JobOptions.Builder jobOptions() {
        return jobOptions;
    }

    @Override
    public void close() throws IOException {
        if (built != null) {
            Files.deleteIfExists(built);
        }
    }
}
