package org.gridspace.cli.node;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the status of a node as named text fields and converts it to and from the admin response format. Repeated
 * values of a field are stored as separate lines. Confined to one thread.
 */
final class NodeStatus {
    private final Map<String, String> fields = new LinkedHashMap<>();

    /** Adds a value to a field. Empty values are ignored. */
    NodeStatus add(String name, Object value) {
        String text = value.toString().replaceAll("\\p{Cntrl}+", " ").strip();
        if (!text.isEmpty()) {
            fields.merge(name, text, (before, more) -> before + "\n" + more);
        }
        return this;
    }

    Map<String, String> fields() {
        return fields;
    }

    /** Formats statuses with one line per value and an empty line after each node. */
    static String text(List<Map<String, String>> nodes) {
        var text = new StringBuilder();
        for (Map<String, String> node : nodes) {
            node.forEach((name, value) -> value.lines()
                    .forEach(line -> text.append(name).append(' ').append(line).append('\n')));
            text.append('\n');
        }
        return text.toString();
    }

    /** Parses the output of {@link #text}. */
    static List<Map<String, String>> parse(String text) {
        List<Map<String, String>> nodes = new ArrayList<>();
        var next = new NodeStatus();
        for (String line : text.lines().toList()) {
            int blank = line.indexOf(' ');
            if (blank > 0) {
                next.add(line.substring(0, blank), line.substring(blank + 1));
            } else {
                nodes.add(next.fields);
                next = new NodeStatus();
            }
        }
        return nodes;
    }
}
