package org.gridspace.admin.field;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.gridspace.codec.ValueDescription;
import org.gridspace.common.QuantityFormat;
import org.gridspace.entry.EntryType;

/**
 * A node in the display tree of a field value: an object field, a list element or a map value. Immutable.
 *
 * @param name the field name, the 1-based list index or the map key
 * @param says the value on one line, or the class name for an object
 * @param parts the child nodes, if the value needs more than one line
 */
public record FieldValueTreeNode(String name, String says, List<FieldValueTreeNode> parts) {
    private static final int MAX_CHILDREN = 200;
    private static final int MAX_HEX_BYTES = 16;

    /** Replaces unpaired surrogates in the texts and copies the list. */
    public FieldValueTreeNode {
        name = FieldValueFormat.wellFormed(name);
        says = FieldValueFormat.wellFormed(says);
        parts = List.copyOf(parts);
    }

    /** Returns the child nodes of a value, or an empty list if the value fits on one line. */
    static List<FieldValueTreeNode> of(ValueDescription value) {
        if (value instanceof ValueDescription.Structure structure) {
            return first(List.copyOf(structure.fields().entrySet()), field -> part(field.getKey(), field.getValue()));
        } else if (value instanceof ValueDescription.Pairs pairs) {
            return first(pairs.pairs(), pair -> part(line(pair.key()), pair.value()));
        } else if (value instanceof ValueDescription.Elements all
                && all.elements().stream().anyMatch(each -> !of(each).isEmpty())) {
            var numbered = new ArrayList<FieldValueTreeNode>();
            return first(all.elements(), each -> {
                numbered.add(part(Integer.toString(numbered.size() + 1), each));
                return numbered.get(numbered.size() - 1);
            });
        }
        return List.of();
    }

    private static <T> List<FieldValueTreeNode> first(List<T> all, Function<T, FieldValueTreeNode> part) {
        var parts = new ArrayList<FieldValueTreeNode>();
        all.stream().limit(MAX_CHILDREN).map(part).forEach(parts::add);
        if (all.size() > MAX_CHILDREN) {
            parts.add(
                    new FieldValueTreeNode("…", QuantityFormat.count(all.size() - MAX_CHILDREN) + " more", List.of()));
        }
        return parts;
    }

    private static FieldValueTreeNode part(String name, ValueDescription value) {
        List<FieldValueTreeNode> parts = of(value);
        String summary = parts.isEmpty()
                ? line(value)
                : value instanceof ValueDescription.Structure structure
                        ? EntryType.simpleName(structure.className())
                        : "";
        return new FieldValueTreeNode(name, summary, parts);
    }

    /** Formats a value on one line, such as {@code street = Main St, number = 7}. */
    static String line(ValueDescription value) {
        return value instanceof ValueDescription.Structure structure
                        && !structure.fields().isEmpty()
                ? fields(structure)
                : within(value);
    }

    private static String fields(ValueDescription.Structure structure) {
        return structure.fields().entrySet().stream()
                .map(field -> field.getKey() + " = " + within(field.getValue()))
                .collect(Collectors.joining(", "));
    }

    private static String within(ValueDescription value) {
        if (value instanceof ValueDescription.Structure structure) {
            return EntryType.simpleName(structure.className()) + "(" + fields(structure) + ")";
        } else if (value instanceof ValueDescription.Elements all) {
            return all.elements().stream().map(FieldValueTreeNode::within).collect(Collectors.joining(", ", "[", "]"));
        } else if (value instanceof ValueDescription.Pairs all) {
            return all.pairs().stream()
                    .map(pair -> within(pair.key()) + " = " + within(pair.value()))
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (value instanceof ValueDescription.Constant constant) {
            return constant.name();
        } else if (value instanceof ValueDescription.Bytes bytes) {
            boolean isShort = bytes.length() > 0 && bytes.length() <= MAX_HEX_BYTES;
            return isShort ? HexFormat.of().formatHex(bytes.first()) : QuantityFormat.bytes(bytes.length());
        } else if (value instanceof ValueDescription.Serialized object) {
            return EntryType.simpleName(object.className()) + ", " + QuantityFormat.bytes(object.length());
        }
        return String.valueOf(value.plain());
    }
}
