package org.gridspace.server.engine.entries;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All watches of one sort, by the types of their templates: an entry finds them at its own type and at the superclasses. */
public final class Watches<W extends Watch> {
    private final FieldHash hash;
    private final List<@Nullable WatchShapes<W>> byType = new ArrayList<>();

    Watches(FieldHash hash) {
        this.hash = hash;
    }

    /** Lets entries find a watch. */
    public void list(W watch) {
        for (int i = 0; i < watch.patternCount(); i++) {
            obtain(watch.pattern(i).type()).add(watch, i);
        }
        watch.listed(true);
    }

    /** Lets no entry find a watch any more. */
    public void unlist(W watch) {
        for (int i = 0; i < watch.patternCount(); i++) {
            obtain(watch.pattern(i).type()).remove(watch, i);
        }
        watch.listed(false);
    }

    /** The lines in which watches for such an entry can stand. */
    public List<WatchLine<W>> linesFor(TypeNode type, byte[] fields) {
        List<WatchLine<W>> lines = List.of();
        for (TypeNode node = type; node != null; node = node.parent()) {
            WatchShapes<W> shapes = of(node);
            if (shapes != null) {
                lines = shapes.collect(fields, hash, lines);
            }
            if (!node.otherVersions().isEmpty()) {
                lines = collectInVersions(node, fields, lines);
            }
        }
        return lines;
    }

    private List<WatchLine<W>> collectInVersions(TypeNode type, byte[] fields, List<WatchLine<W>> before) {
        List<WatchLine<W>> lines = before;
        for (ClassVersions.Other version : type.otherVersions()) {
            WatchShapes<W> shapes = of(version.type());
            if (shapes != null && shapes.shapeCount() > 0) {
                lines = shapes.collect(version.to().translate(fields), hash, lines);
            }
        }
        return lines;
    }

    /** Looks at where the line of a shape and a hash would be missed; the answer means nothing. */
    long glance(TypeNode type, long mask, long key) {
        WatchShapes<W> shapes = of(type);
        return shapes == null ? 0 : shapes.glance(mask, key);
    }

    /** The watches with a template of exactly that type, null if there were none yet. */
    public @Nullable WatchShapes<W> of(TypeNode type) {
        return type.id() < byType.size() ? byType.get(type.id()) : null;
    }

    private WatchShapes<W> obtain(TypeNode type) {
        WatchShapes<W> known = of(type);
        if (known != null) {
            return known;
        }
        while (byType.size() <= type.id()) {
            byType.add(null);
        }
        var made = new WatchShapes<W>();
        byType.set(type.id(), made);
        return made;
    }
}
