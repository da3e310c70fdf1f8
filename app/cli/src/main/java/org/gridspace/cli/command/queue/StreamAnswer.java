package org.gridspace.cli.command.queue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.cli.command.entry.JsonLines;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.common.DurationParser;
import org.jspecify.annotations.Nullable;

/** Reads the line with which a command of {@code consume --stream} answers an entry. */
final class StreamAnswer {
    /** The members of which an answer has exactly one. */
    private static final List<String> KINDS = List.of("results", "fail", "reject", "postpone");

    private StreamAnswer() {}

    /** Refuses a line that has the entry's ticket, and therefore belongs to no other entry. */
    static final class Malformed extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        Malformed(IllegalArgumentException cause) {
            super(cause.getMessage(), cause);
        }
    }

    /**
     * Reads the answer to the entry that was sent with the given ticket. Its results are entries in their JSON form.
     *
     * @throws IllegalArgumentException if the line is anything else
     */
    static Verdict parse(InputStream line, String ticket) throws IOException {
        var objects = new JsonLines(line);
        Map<?, ?> answer = objects.next();
        if (answer == null || objects.next() != null) {
            throw new IllegalArgumentException("a line must have exactly one JSON object");
        } else if (!ticket.equals(answer.get("ticket"))) {
            throw new IllegalArgumentException("it does not repeat the \"ticket\" of the entry");
        }
        try {
            return of(answer);
        } catch (IllegalArgumentException e) {
            throw new Malformed(e);
        }
    }

    /**
     * Returns the position in a line at which an answer starts, be it valid or not, or -1 if the whole line is a message. An answer
     * has the entry's ticket, or is a JSON object with one of the members of an answer. A message that lacks its line end
     * may precede the ticket's object.
     */
    static int startIn(byte[] line, String ticket) throws IOException {
        String text = new String(line, StandardCharsets.ISO_8859_1); // one character for each byte
        boolean hasTicket = text.contains(ticket);
        try {
            Map<?, ?> object = new JsonLines(new ByteArrayInputStream(line)).next();
            boolean hasMember = object != null
                    && (object.containsKey("ticket") || KINDS.stream().anyMatch(object::containsKey));
            return hasTicket || hasMember ? 0 : -1;
        } catch (IllegalArgumentException notJson) {
            return hasTicket ? Math.max(0, text.indexOf('{')) : -1;
        }
    }

    private static Verdict of(Map<?, ?> answer) {
        List<String> kinds = new ArrayList<>(KINDS);
        kinds.removeIf(kind -> answer.get(kind) == null);
        if (kinds.size() != 1) {
            throw new IllegalArgumentException("it must have exactly one of the members " + String.join(", ", KINDS));
        }
        String kind = kinds.get(0);
        if (kind.equals("results")) {
            return new Verdict.Handled(entries(answer.get(kind)));
        }
        if (!(answer.get(kind) instanceof String text)) {
            throw new IllegalArgumentException("\"" + kind + "\" must be a string");
        }
        return switch (kind) {
            case "fail" -> new Verdict.Failed(text);
            case "reject" -> new Verdict.Rejected(text, null);
            default ->
                new Verdict.Postponed(
                        "the command has postponed the entry",
                        DurationParser.parse(text).toMillis(),
                        true);
        };
    }

    /** Drops the members that only an input line has, so that a command can change its input and return it. */
    private static List<Map<?, ?>> entries(@Nullable Object results) {
        if (!(results instanceof List<?> list) || !list.stream().allMatch(Map.class::isInstance)) {
            throw new IllegalArgumentException("\"results\" must be an array of entries");
        }
        List<Map<?, ?>> entries = new ArrayList<>();
        for (Object result : list) {
            Map<?, ?> entry = new LinkedHashMap<>((Map<?, ?>) result);
            entry.remove("attempt");
            entry.remove("ticket");
            entries.add(entry);
        }
        return entries;
    }
}
