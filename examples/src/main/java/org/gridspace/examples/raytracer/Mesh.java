package org.gridspace.examples.raytracer;

/**
 * A triangle mesh that is normalized for rendering: it stands on the floor (y = 0) at the origin, its largest extent is
 * {@link #SIZE}, and each corner has a unit normal. The arrays must not be modified.
 *
 * @param positions three coordinates per vertex
 * @param corners three vertex indices per triangle
 * @param normals nine floats per triangle: a unit normal for each corner
 * @param height the y coordinate of the highest point
 * @param radius the radius of the vertical cylinder around the origin that encloses the mesh
 */
@SuppressWarnings("ArrayRecordComponent") // never compared with equals
record Mesh(float[] positions, int[] corners, float[] normals, double height, double radius) {
    static final double SIZE = 2;

    int triangles() {
        return corners.length / 3;
    }

    static Mesh of(ObjMesh source) throws ObjFormatException {
        double[] low = low(source);
        double[] high = high(source);
        double extent = extent(low, high);
        float[] positions = source.positions().clone();
        double scale = SIZE / extent;
        double[] origin = {(low[0] + high[0]) / 2, low[1], (low[2] + high[2]) / 2};
        for (int i = 0; i < positions.length; i++) {
            positions[i] = (float) ((positions[i] - origin[i % 3]) * scale);
        }
        double squared = 0;
        for (int corner : source.corners()) {
            double x = positions[3 * corner];
            double z = positions[3 * corner + 2];
            squared = Math.max(squared, x * x + z * z);
        }
        return new Mesh(
                positions, source.corners(), CornerNormals.of(source), (high[1] - low[1]) * scale, Math.sqrt(squared));
    }

    /** Throws the exception that {@link #of} would throw for an invalid mesh, without building the mesh. */
    static void check(ObjMesh source) throws ObjFormatException {
        extent(low(source), high(source));
    }

    private static double[] low(ObjMesh source) {
        double[] low = {Double.MAX_VALUE, Double.MAX_VALUE, Double.MAX_VALUE};
        for (int corner : source.corners()) {
            for (int axis = 0; axis < 3; axis++) {
                low[axis] = Math.min(low[axis], source.positions()[3 * corner + axis]);
            }
        }
        return low;
    }

    private static double[] high(ObjMesh source) {
        double[] high = {-Double.MAX_VALUE, -Double.MAX_VALUE, -Double.MAX_VALUE};
        for (int corner : source.corners()) {
            for (int axis = 0; axis < 3; axis++) {
                high[axis] = Math.max(high[axis], source.positions()[3 * corner + axis]);
            }
        }
        return high;
    }

    private static double extent(double[] low, double[] high) throws ObjFormatException {
        double extent = Math.max(Math.max(high[0] - low[0], high[1] - low[1]), high[2] - low[2]);
        if (!(extent > 0)) {
            throw new ObjFormatException("the mesh cannot be rendered: all vertices are at the same position");
        }
        return extent;
    }
}
