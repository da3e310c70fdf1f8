package org.gridspace.examples.raytracer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GeometryTest {
    private static final String CUBE = """
            v 0 0 0
            v 10 0 0
            v 10 10 0
            v 0 10 0
            v 0 0 10
            v 10 0 10
            v 10 10 10
            v 0 10 10
            f 4 3 2 1
            f 5 6 7 8
            f 1 2 6 5
            f 2 3 7 6
            f 3 4 8 7
            f 4 1 5 8
            """;

    private static ObjMesh obj(String text) throws Exception {
        return ObjReader.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void mesh_anySize_standsOnTheFloorInTheMiddle() throws Exception {
        Mesh mesh = Mesh.of(obj(CUBE.replace("10", "1000")));

        assertThat(mesh.height()).isCloseTo(2, within(1e-6));
        assertThat(mesh.radius()).isCloseTo(Math.sqrt(2), within(1e-6));
        assertThat(mesh.positions()).contains(-1f, 0f, 2f).doesNotContain(1000f);
    }

    @Test
    void mesh_sharpEdges_stayFlat() throws Exception {
        Mesh mesh = Mesh.of(obj(CUBE));

        for (float component : mesh.normals()) {
            assertThat(Math.abs(component)).isIn(0f, 1f);
        }
    }

    @Test
    void mesh_withoutExtent_isRefused() {
        assertThatThrownBy(() -> Mesh.of(obj("v 1 1 1\nf 1 1 1")))
                .isInstanceOf(ObjFormatException.class)
                .hasMessage("the mesh cannot be rendered: all vertices are at the same position");
    }

    @Test
    void subdivide_closedMesh_growsFourfoldAndRounder() throws Exception {
        ObjMesh cube = obj(CUBE);

        ObjMesh rounder = LoopSubdivision.subdivide(cube);

        assertThat(rounder.triangles()).isEqualTo(4 * cube.triangles());
        assertThat(rounder.positions()).hasSize(3 * (8 + 18)); // one new vertex per edge
        for (int v = 0; v < 8; v++) {
            Vec fromCentre = rounder.position(v).minus(new Vec(5, 5, 5));
            assertThat(fromCentre.length()).isLessThan(Math.sqrt(75)).isGreaterThan(3);
        }
    }

    @Test
    void subdivide_openBorder_staysInItsPlane() throws Exception {
        ObjMesh rounder = LoopSubdivision.subdivide(obj("v 0 0 0\nv 4 0 0\nv 4 4 0\nv 0 4 0\nf 1 2 3 4"));

        assertThat(rounder.position(0)).isEqualTo(new Vec(0.5 * 0 + 0.125 * 4, 0.125 * 4, 0));
        for (int v = 0; v < rounder.positions().length / 3; v++) {
            assertThat(rounder.position(v).z()).isZero();
        }
    }

    @Test
    void tree_anyRay_findsWhatLookingAtEveryTriangleFinds() throws Exception {
        ObjMesh source = ObjReader.read(new ByteArrayInputStream(RayTracer.teapot()));
        Mesh mesh = Mesh.of(LoopSubdivision.subdivide(source));
        Bvh tree = Bvh.over(mesh);
        int[] stack = new int[Bvh.STACK_SIZE];
        var random = new Random(42);
        int hits = 0;
        for (int i = 0; i < 2000; i++) {
            Vec origin = random(random).times(3);
            Vec direction = random(random).minus(origin).unit();
            var ray = new Ray();
            ray.set(origin, direction, 1e9);

            tree.intersect(ray, stack, false);

            double expected = nearest(mesh, origin, direction);
            hits += ray.hit >= 0 ? 1 : 0;
            if (expected < 1e9) {
                assertThat(ray.hit).as("ray %d", i).isNotEqualTo(Ray.NOTHING);
                assertThat(ray.maxDistance).as("ray %d", i).isCloseTo(expected, within(1e-9));
            } else {
                assertThat(ray.hit).as("ray %d", i).isEqualTo(Ray.NOTHING);
            }
            ray.set(origin, direction, 1e9);
            tree.intersect(ray, stack, true);
            assertThat(ray.hit >= 0).as("shadow %d", i).isEqualTo(expected < 1e9);
        }
        assertThat(hits).isBetween(200, 1800);
    }

    /**
     * Finds the nearest hit by testing each triangle's plane and three edges, independently of the tree's algorithm.
     */
    private static double nearest(Mesh mesh, Vec origin, Vec direction) {
        double nearest = 1e9;
        for (int t = 0; t < mesh.triangles(); t++) {
            Vec a = corner(mesh, t, 0);
            Vec b = corner(mesh, t, 1);
            Vec c = corner(mesh, t, 2);
            Vec normal = b.minus(a).cross(c.minus(a));
            double distance = a.minus(origin).dot(normal) / direction.dot(normal);
            Vec point = origin.plus(direction.times(distance));
            boolean inside = b.minus(a).cross(point.minus(a)).dot(normal) >= 0
                    && c.minus(b).cross(point.minus(b)).dot(normal) >= 0
                    && a.minus(c).cross(point.minus(c)).dot(normal) >= 0;
            if (inside && distance > 0 && distance < nearest) {
                nearest = distance;
            }
        }
        return nearest;
    }

    @Test
    void tree_manyTrianglesInOnePlace_isBuilt() throws Exception {
        String text = "v 0 0 0\nv 1 0 0\nv 0 1 0\n" + "f 1 2 3\n".repeat(1000);

        Bvh tree = Bvh.over(Mesh.of(obj(text)));

        assertThat(tree.nodes()).isGreaterThan(100);
    }

    @Test
    void mesh_thousandsOfFacesAtOneVertex_areSmoothedAsFewAre() throws Exception {
        var cone = new StringBuilder("v 0 1 0\n");
        int sides = 5000;
        for (int i = 0; i < sides; i++) {
            double angle = 2 * Math.PI * i / sides;
            cone.append("v " + Math.cos(angle) + " 0 " + Math.sin(angle) + "\n");
        }
        for (int i = 0; i < sides; i++) {
            cone.append("f 1 " + ((i + 1) % sides + 2) + " " + (i + 2) + "\n");
        }

        float[] normals = Mesh.of(obj(cone.toString())).normals();

        for (int i = 0; i < normals.length; i += 9) { // at the tip: between the face's normal and the vertical
            assertThat(normals[i + 1]).isBetween(0.7f, 1f);
        }
    }

    @Test
    void surfaces_writtenAndMapped_areTheSame(@TempDir Path folder) throws Exception {
        BvhMesh surfaces = BvhMesh.of(Mesh.of(obj(CUBE)));
        Path file = Files.createFile(folder.resolve("scene"));

        surfaces.write(file);

        assertThat(BvhMesh.map(file)).isEqualTo(surfaces);
    }

    @Test
    void stage_meshThatLiesOnTheFloor_isSeenEverywhere() throws Exception {
        String square = "v 0 5 0\nv 3 5 0\nv 3 5 3\nv 0 5 3\nf 1 4 3 2\n";
        Scene scene = Scene.of(square.getBytes(StandardCharsets.UTF_8), 0);
        var random = new Random(3);
        var ray = new Ray();
        for (int i = 0; i < 1000; i++) {
            Vec eye = new Vec(0.3, 2, 4);
            Vec target = new Vec(0.4 * random.nextDouble(), 0, 0.4 * random.nextDouble());
            ray.set(eye, target.minus(eye).unit(), 1e9);

            scene.intersect(ray, new int[Bvh.STACK_SIZE]);

            assertThat(ray.hit).as("ray %d", i).isNotNegative();
        }
    }

    @Test
    void samples_ofAPixel_fillEveryCellOnce() {
        var samples = new SamplePattern(4);
        for (int kind : new int[] {SamplePattern.SUN, SamplePattern.SKY, SamplePattern.BLUR, SamplePattern.BOUNCE}) {
            double[] first = new double[16];
            for (int s = 0; s < 16; s++) {
                first[s] = samples.first(kind, 5, 7, s);
                assertThat(samples.second(kind, 5, 7, s)).isBetween(0.0, 1.0);
            }
            Arrays.sort(first);
            for (int i = 0; i < 12; i++) {
                assertThat(first[i + 4] - first[i]).isGreaterThan(0.2);
            }
        }
    }

    @Test
    void spread_hemisphere_staysAboveAndIsUnit() {
        Vec normal = new Vec(0.3, -0.8, 0.5).unit();
        Vec sum = Vec.ZERO;
        for (int i = 0; i < 400; i++) {
            Vec direction = DirectionSampler.hemisphere(normal, (i % 20 + 0.5) / 20, (i / 20 + 0.5) / 20);
            assertThat(direction.length()).isCloseTo(1, within(1e-9));
            assertThat(direction.dot(normal)).isPositive();
            sum = sum.plus(direction);
        }
        assertThat(sum.unit().dot(normal)).isCloseTo(1, within(1e-6));
        assertThat(sum.length() / 400).isCloseTo(2.0 / 3, within(0.01)); // the mean cosine of this distribution
    }

    private static Vec corner(Mesh mesh, int triangle, int which) {
        int at = 3 * mesh.corners()[3 * triangle + which];
        return new Vec(mesh.positions()[at], mesh.positions()[at + 1], mesh.positions()[at + 2]);
    }

    private static Vec random(Random random) {
        return new Vec(random.nextDouble() * 2 - 1, random.nextDouble() * 2 - 1, random.nextDouble() * 2 - 1);
    }
}
