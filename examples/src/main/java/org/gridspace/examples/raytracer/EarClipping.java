package org.gridspace.examples.raytracer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Triangulates a polygon by ear clipping. The polygon may be concave, and may have holes if its outline runs to the
 * hole, around it, and back along the same edge. Confined to one thread.
 *
 * <p>An ear is a corner whose triangle with its two neighbors lies inside the polygon. Ears are cut off until nothing
 * is left. Cutting an ear can turn only its neighbors into ears, so each corner is tested only a few times, and
 * {@link PolygonCornerIndex} makes each test fast. If there is no proper ear, the algorithm falls back to the later values of
 * {@link Step} in order, so it terminates even if the outline intersects itself.
 */
final class EarClipping {
    private enum Step {
        /** Removes a duplicate point, or a spike that goes out and straight back. Neither encloses any area. */
        DROP_SPIKE,
        CUT_EAR,
        /** Cuts an ear whose diagonal passes through another corner. */
        CUT_TOUCHED_EAR,
        /** Removes a corner that is collinear with its neighbors, once no ear is left. */
        DROP_STRAIGHT,
        /** Cuts a convex corner that is not an ear, which is necessary if the outline intersects itself. */
        CUT_CONVEX,
        CUT_ANY
    }

    private static final Step[] STEPS = Step.values();

    private final ProjectedPolygon polygon;
    private final int[] before;
    private final int[] after;
    private final PolygonCornerIndex obstacles;
    private final Step[] next; // the next step to try for each corner
    private final List<ArrayDeque<Integer>> waiting = new ArrayList<>(); // one queue of corners per step
    private final IntList triangles = new IntList();

    private EarClipping(ProjectedPolygon polygon) {
        this.polygon = polygon;
        int count = polygon.corners();
        before = new int[count];
        after = new int[count];
        next = new Step[count];
        obstacles = new PolygonCornerIndex(polygon);
        Arrays.stream(STEPS).forEach(step -> waiting.add(new ArrayDeque<>()));
        for (int i = 0; i < count; i++) {
            before[i] = (i + count - 1) % count;
            after[i] = (i + 1) % count;
        }
        for (int i = 0; i < count; i++) {
            reclassify(i);
        }
    }

    /** Returns three corner indices of the outline per triangle. There is always at least one triangle. */
    static int[] triangles(ProjectedPolygon polygon) {
        return isFan(polygon) ? fan(polygon.corners()) : new EarClipping(polygon).cut();
    }

    private static boolean isFan(ProjectedPolygon polygon) {
        for (int i = 2; i < polygon.corners(); i++) {
            if (polygon.side(0, i - 1, i) <= 0) {
                return false;
            }
        }
        return true;
    }

    private static int[] fan(int corners) {
        int[] triangles = new int[3 * (corners - 2)];
        for (int i = 0; i < corners - 2; i++) {
            triangles[3 * i + 1] = i + 1;
            triangles[3 * i + 2] = i + 2;
        }
        return triangles;
    }

    private int[] cut() {
        for (int left = polygon.corners(); left > 2; left--) {
            int corner = choose();
            if (turn(corner) != 0) {
                triangles.add(before[corner]);
                triangles.add(corner);
                triangles.add(after[corner]);
            }
            remove(corner);
        }
        return triangles.size() == 0 ? fan(3) : triangles.toArray();
    }

    private int choose() {
        for (int at = 0; at < STEPS.length; at++) {
            ArrayDeque<Integer> queue = waiting.get(at);
            while (!queue.isEmpty()) {
                int corner = queue.remove();
                if (next[corner] != STEPS[at]) {
                    continue; // stale entry: the corner was requeued or removed
                }
                if (allows(STEPS[at], corner)) {
                    return corner;
                }
                enqueue(corner, STEPS[at + 1]);
            }
        }
        throw new IllegalStateException("cannot split a polygon of the mesh into triangles");
    }

    private boolean allows(Step step, int corner) {
        int turn = turn(corner);
        return switch (step) {
            case DROP_SPIKE -> turn == 0 && !polygon.continuesForward(before[corner], corner, after[corner]);
            case CUT_EAR -> turn > 0 && isFree(corner, true);
            case CUT_TOUCHED_EAR -> turn > 0 && isFree(corner, false);
            case DROP_STRAIGHT -> turn == 0;
            case CUT_CONVEX -> turn > 0;
            case CUT_ANY -> true;
        };
    }

    private void remove(int corner) {
        next[corner] = null;
        obstacles.set(corner, false);
        after[before[corner]] = after[corner];
        before[after[corner]] = before[corner];
        reclassify(before[corner]);
        reclassify(after[corner]);
    }

    private void reclassify(int corner) {
        obstacles.set(corner, turn(corner) <= 0);
        enqueue(corner, Step.DROP_SPIKE);
    }

    private void enqueue(int corner, Step step) {
        next[corner] = step;
        waiting.get(step.ordinal()).add(corner);
    }

    private int turn(int corner) {
        return polygon.side(before[corner], corner, after[corner]);
    }

    /**
     * Returns whether no other part of the outline enters the corner's triangle. Only non-convex corners are tested,
     * because the outline cannot enter the triangle with convex corners alone.
     */
    private boolean isFree(int corner, boolean rejectTouching) {
        int a = before[corner];
        int c = after[corner];
        return !obstacles.anyNear(a, corner, c, other -> {
            if (other == a || other == corner || other == c) {
                return false;
            }
            int first = polygon.side(a, corner, other);
            int second = polygon.side(corner, c, other);
            int third = polygon.side(c, a, other);
            if (first < 0 || second < 0 || third < 0) {
                return false;
            }
            return first > 0 && second > 0 && (third > 0 || rejectTouching)
                    || edgeEntersTriangle(a, corner, c, first, second, third, before[other])
                    || edgeEntersTriangle(a, corner, c, first, second, third, after[other]);
        });
    }

    /**
     * Returns whether the edge from a point on the triangle's border to the corner {@code to} leads into the triangle.
     * {@code first}, {@code second} and {@code third} give the side of each triangle edge on which the point lies.
     */
    private boolean edgeEntersTriangle(int a, int b, int c, int first, int second, int third, int to) {
        return (first > 0 || polygon.side(a, b, to) > 0)
                && (second > 0 || polygon.side(b, c, to) > 0)
                && (third > 0 || polygon.side(c, a, to) > 0);
    }
}
