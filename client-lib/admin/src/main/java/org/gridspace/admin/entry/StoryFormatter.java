package org.gridspace.admin.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.gridspace.client.session.ClientName;
import org.gridspace.common.QuantityFormat;
import org.gridspace.insight.Story;
import org.gridspace.insight.Story.Event;
import org.gridspace.insight.Story.Kind;

/** Puts the events of one entry into words, for the console and the command line. The words are not sanitized. */
public final class StoryFormatter {
    private static final String CONSOLE = "gridspace-console";
    private static final String CONSOLE_OF = CONSOLE + ":";

    private final EntryHistory history;
    private final Story story;

    /**
     * One line of a story. A take or claim shares its line with its return.
     *
     * @param at when the line's first event happened, on the space's clock; 0 if unknown
     * @param until when its last event happened
     * @param kind the kind of its last event in lower case, {@code earlier} or {@code omitted}
     * @param times how often that event happened
     * @param says the text
     * @param client the name of the acting client, with its process and machine; empty if unknown
     * @param reason why the last claim was released; otherwise empty
     * @param links the entries that the text names
     */
    public record Line(
            long at, long until, String kind, int times, String says, String client, String reason, List<Link> links) {}

    /** Another entry, with its name in the text. */
    public record Link(long entry, String label) {}

    StoryFormatter(EntryHistory history, Story story) {
        this.history = history;
        this.story = story;
    }

    /** Returns the program name under which a console changes a space for a member, whose name may be empty. */
    public static String consoleOf(String member) {
        return member.isEmpty() ? CONSOLE : CONSOLE_OF + member;
    }

    List<Line> lines() {
        var lines = new ArrayList<Line>();
        List<Event> events = story.events();
        if (events.isEmpty() || events.get(0).kind().compareTo(Kind.PUBLISHED) > 0) {
            lines.add(new Line(0, 0, "earlier", 1, "written before the history begins", "", "", List.of()));
        }
        int gap = story.omitted() == 0 ? events.size() : Math.min(events.size(), Story.FIRST_EVENTS);
        tell(events.subList(0, gap), lines);
        if (story.omitted() > 0) {
            String text = QuantityFormat.count(story.omitted(), "event is", "events are") + " left out here";
            lines.add(new Line(0, 0, "omitted", story.omitted(), text, "", "", List.of()));
        }
        tell(events.subList(gap, events.size()), lines);
        return lines;
    }

    private void tell(List<Event> events, List<Line> lines) {
        int at = 0;
        while (at < events.size()) {
            Event event = events.get(at++);
            Event next = at < events.size() ? events.get(at) : event;
            boolean isTake = event.kind() == Kind.HELD || event.kind() == Kind.CLAIMED || event.kind() == Kind.TAKEN;
            if (isTake && next.kind().isReturn()) {
                boolean isByOther = next.kind() == Kind.ABORTED && next.client() != event.client();
                lines.add(line(event, next, words(event) + "; " + words(next) + (isByOther ? by(next) : "")));
                at++;
            } else if (event.kind() == Kind.HELD && next.kind() == Kind.COMMITTED && isConsole(event)) {
                lines.add(line(event, next, words(next))); // one action of the user
                at++;
            } else {
                boolean isFirst = story.events().get(0).equals(event);
                lines.add(
                        line(event, event, event.kind() == Kind.PUBLISHED ? published(event, isFirst) : words(event)));
            }
        }
    }

    private Line line(Event first, Event last, String text) {
        List<Link> links = last.links().stream()
                .map(link -> new Link(link.entry(), history.label(link.entry(), link.type())))
                .toList();
        String kind = last.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return new Line(
                first.firstMillis(), last.lastMillis(), kind, last.times(), text, first.name(), last.reason(), links);
    }

    private String words(Event event) {
        String times = event.times() == 1 ? "" : " " + QuantityFormat.count(event.times()) + " times";
        return switch (event.kind()) {
            case WRITTEN ->
                "written" + by(event) + (event.transaction() == 0 ? "" : " in a transaction") + delay(event);
            case PUBLISHED -> published(event, false);
            case READ -> "read" + (times.isEmpty() ? "" : times + ", last") + by(event) + " under a transaction";
            case HELD -> "taken" + by(event) + " under a transaction";
            case CLAIMED -> "claimed" + by(event);
            case ABORTED -> "returned" + times + ", because the transaction was aborted";
            case TIMED_OUT -> "returned" + times + ", because the transaction's lease expired";
            case ABANDONED -> "returned" + times + ", because that client's session ended";
            case FAILED -> "failed" + times + reason(event) + delay(event);
            case POSTPONED -> "postponed" + times + reason(event) + delay(event);
            case REJECTED -> "rejected" + times + reason(event);
            case DEAD -> event.client() == 0 ? "dead" : "given up" + by(event) + ", and dead";
            case REVIVED -> "revived" + by(event);
            case TAKEN -> "taken" + by(event);
            case COMMITTED -> committed(event);
            case DISCARDED -> "discarded, because the transaction that wrote it was aborted";
            case EXPIRED -> "expired at the end of its lease";
            case REMOVED -> "removed" + by(event);
        };
    }

    /** @param isFirst whether the commit itself has written the entry */
    private String published(Event event, boolean isFirst) {
        String origin = replaces(event) ? ", replacing " : ", from ";
        return (isFirst ? "written" : "committed") + by(event) + (event.linkCount() == 0 ? "" : origin + links(event));
    }

    private String committed(Event event) {
        if (replaces(event)) {
            boolean isNameless = ClientName.Parsed.parse(event.name()).program().equals(CONSOLE);
            return "replaced by " + links(event) + (isNameless ? "" : isConsole(event) ? ", edited" : ", committed")
                    + by(event);
        } else if (event.linkCount() > 0) {
            return "committed" + by(event) + ", which wrote " + links(event);
        }
        return (isConsole(event) ? "taken" : "committed") + by(event);
    }

    /** Returns whether the other side of a commit is one entry of the same class. */
    private boolean replaces(Event event) {
        return event.linkCount() == 1
                && history.type(event.links().get(0).type())
                        .className()
                        .equals(history.type(story.type()).className());
    }

    private String links(Event event) {
        int more = event.linkCount() - event.links().size();
        return event.links().stream()
                        .map(link -> history.label(link.entry(), link.type()))
                        .collect(Collectors.joining(", "))
                + (more == 0 ? "" : " and " + QuantityFormat.count(more) + " more");
    }

    private static String reason(Event event) {
        return event.reason().isEmpty() ? "" : (event.times() == 1 ? "" : ", last") + " with \"" + event.reason() + '"';
    }

    private static String delay(Event event) {
        return event.delayMillis() == 0
                ? ""
                : "; delayed for " + QuantityFormat.preciseTime((double) event.delayMillis());
    }

    private static boolean isConsole(Event event) {
        String program = ClientName.Parsed.parse(event.name()).program();
        return program.equals(CONSOLE) || program.startsWith(CONSOLE_OF);
    }

    private static String by(Event event) {
        ClientName.Parsed name = ClientName.Parsed.parse(event.name());
        if (event.client() == 0) {
            return "";
        } else if (event.client() == Story.TASK) {
            return " by a task";
        } else if (name.program().startsWith(CONSOLE_OF)) {
            return " by " + name.program().substring(CONSOLE_OF.length()) + " in the console";
        } else if (isConsole(event)) {
            return " in the console";
        } else if (name.program().isEmpty()) {
            return " by client " + event.client();
        }
        return " by " + name.program() + (name.machine().isEmpty() ? "" : " on " + name.machine());
    }
}
