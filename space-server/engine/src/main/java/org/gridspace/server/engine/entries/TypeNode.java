package org.gridspace.server.engine.entries;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.jspecify.annotations.Nullable;

/** One known type: its place in the tree of types, and its part of each shelf. */
public final class TypeNode {
    private final int id;
    private final EntryType type;
    private final @Nullable TypeNode parent;
    private final int fieldCount;
    private final List<TypeNode> children = new ArrayList<>();
    private final @Nullable ClassVersions versions;
    private final List<ClassVersions.Other> otherVersions = new ArrayList<>(0);
    private final ShelfPart[] parts;
    private final Tally tally = new Tally();

    TypeNode(int id, EntryType type, @Nullable TypeNode parent) {
        this.id = id;
        this.type = type;
        this.parent = parent;
        this.fieldCount = type.fieldCount();
        this.parts = new ShelfPart[] {new ShelfPart(), new ShelfPart()};
        if (parent == null) {
            versions = new ClassVersions();
            return;
        }
        parent.children.add(this);
        List<EntryType.Level> levels = type.levels();
        versions = parent.versions == null ? null : parent.versions.ofSubclass(levels.get(levels.size() - 1));
        if (versions != null) {
            versions.add(this);
        }
    }

    public int id() {
        return id;
    }

    public EntryType type() {
        return type;
    }

    public @Nullable TypeNode parent() {
        return parent;
    }

    public int fieldCount() {
        return fieldCount;
    }

    /** Its subclasses, one step below. */
    public List<TypeNode> children() {
        return children;
    }

    /** The other versions of its class, which are known to belong together. */
    List<ClassVersions.Other> otherVersions() {
        return otherVersions;
    }

    /** How this type, or the superclass of it that is a version of {@code other}, is another version of that; null if none is. */
    ClassVersions.@Nullable Other asVersionOf(TypeNode other) {
        for (TypeNode node = this; node != null; node = node.parent) {
            if (node.versions == other.versions) {
                for (ClassVersions.Other each : node.otherVersions) {
                    if (each.type() == other) {
                        return each;
                    }
                }
            }
        }
        return null;
    }

    /** What of a shelf belongs to this type. */
    public ShelfPart part(int shelf) {
        return parts[shelf];
    }

    /** What has happened to entries of exactly this type. */
    public Tally tally() {
        return tally;
    }

    /** Whether this is {@code other} or a subclass of it. */
    public boolean isWithin(TypeNode other) {
        for (TypeNode node = this; node != null; node = node.parent) {
            if (node == other) {
                return true;
            }
        }
        return false;
    }
}
