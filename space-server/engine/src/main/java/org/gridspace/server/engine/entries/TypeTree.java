package org.gridspace.server.engine.entries;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import org.gridspace.entry.EntryType;
import org.jspecify.annotations.Nullable;

/**
 * The hierarchy of all entry types defined in a space. The root is {@link EntryType#ANY}, with ID 0. IDs are assigned
 * in order of definition, and defining a type also defines its superclasses.
 */
public final class TypeTree {
    private final int limit;
    private final IntSupplier level;
    private final List<TypeNode> nodes = new ArrayList<>();
    private final Map<EntryType, TypeNode> byType = new HashMap<>();

    /** Creates a tree with only its root. {@code level} supplies the space's current feature level. */
    public TypeTree(int limit, IntSupplier level) {
        this.limit = limit;
        this.level = level;
        add(EntryType.ANY, null);
    }

    /** Returns the node of a type, creating it if necessary, or null if that would exceed the type limit. */
    public @Nullable TypeNode define(EntryType type) {
        TypeNode known = byType.get(type);
        if (known != null) {
            return known;
        }
        int depth = type.levels().size();
        int knownDepth = depth - 1;
        while (!byType.containsKey(prefix(type, knownDepth))) {
            knownDepth--;
        }
        if (nodes.size() + depth - knownDepth > limit) {
            return null;
        }
        TypeNode node = byType.get(prefix(type, knownDepth));
        for (int i = knownDepth + 1; i <= depth; i++) {
            node = add(prefix(type, i), node);
        }
        return node;
    }

    /** Returns why a type must not be defined, if it would add a version to a class that has the most, and otherwise null. */
    public @Nullable String excessVersion(EntryType type) {
        ClassVersions versions = nodes.getFirst().versions();
        for (int depth = 1; versions != null && depth <= type.levels().size(); depth++) {
            EntryType.Level each = type.levels().get(depth - 1);
            versions = versions.findSubclass(each);
            if (versions != null && versions.isFull() && find(prefix(type, depth)) == null) {
                return "the space already knows " + ClassVersions.MAX_VERSIONS + " versions of " + each.className()
                        + ", and could not match the entries of another one. Rename the class, or use a new space";
            }
        }
        return null;
    }

    /** Returns the node of a type, or null if the type is not defined. */
    public @Nullable TypeNode find(EntryType type) {
        return byType.get(type);
    }

    /** Returns the number of nodes that {@link #define} would create. */
    public int missing(EntryType type) {
        int missing = 0;
        for (int i = type.levels().size(); !byType.containsKey(prefix(type, i)); i--) {
            missing++;
        }
        return missing;
    }

    /** Returns the node with the given ID, or null if there is none. */
    public @Nullable TypeNode node(int id) {
        return id < 0 || id >= nodes.size() ? null : nodes.get(id);
    }

    /** Returns all nodes in order of their IDs, starting with the root. */
    public List<TypeNode> nodes() {
        return nodes;
    }

    private TypeNode add(EntryType type, @Nullable TypeNode parent) {
        var node = new TypeNode(nodes.size(), type, parent, level);
        nodes.add(node);
        byType.put(type, node);
        return node;
    }

    private static EntryType prefix(EntryType type, int depth) {
        return depth == type.levels().size()
                ? type
                : new EntryType(type.levels().subList(0, depth));
    }
}
