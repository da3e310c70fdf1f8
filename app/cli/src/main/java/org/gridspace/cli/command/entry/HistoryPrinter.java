package org.gridspace.cli.command.entry;

import java.io.PrintWriter;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.gridspace.admin.entry.EntryHistory;
import org.gridspace.admin.entry.StoryFormatter;
import org.gridspace.admin.field.FieldValueFormat;
import org.gridspace.cli.output.Json;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.common.Texts;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Story;
import org.jspecify.annotations.Nullable;

/** Prints the histories of entries as text or JSON, oldest entry first. */
final class HistoryPrinter {
    private static final int MAX_HEADING_CHARS = 160;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    private final List<Found> entries = new ArrayList<>();
    private final Answer.History last;
    private final boolean hasOlder;
    private final long lagMillis;

    private record Found(EntryHistory page, Story story) {}

    /** @param pages the pages as the space has returned them, newest entry first */
    HistoryPrinter(List<EntryHistory> pages, int limit) {
        List<Found> all = pages.stream()
                .flatMap(page -> page.answer().stories().stream().map(story -> new Found(page, story)))
                .toList();
        for (int i = Math.min(limit, all.size()) - 1; i >= 0; i--) {
            entries.add(all.get(i));
        }
        last = pages.get(pages.size() - 1).answer();
        hasOlder = last.hasOlder() || all.size() > limit;
        lagMillis = pages.get(0).lagMillis();
    }

    void print(PrintWriter out, boolean json) {
        if (json) {
            Json.print(
                    out,
                    Json.object(
                            "entries", entries.stream().map(this::json).toList(),
                            "hasOlder", hasOlder,
                            "since", instant(last.sinceMillis()),
                            "showsRemovedValues", last.showsRemoved()));
            return;
        }
        entries.forEach(entry -> printStory(out, entry));
        if (entries.isEmpty()) {
            out.println("No entry matches.");
        } else if (hasOlder) {
            out.println("Older entries match too; add a condition, or raise --limit.");
        }
        if (!last.showsRemoved()) {
            out.println(EntryHistory.WITHHELD);
        }
        out.println("The history reaches back to "
                + (last.sinceMillis() == 0 ? "the creation of the space." : time(last.sinceMillis()) + "."));
        out.flush();
    }

    private void printStory(PrintWriter out, Found entry) {
        Story story = entry.story();
        var heading = new StringBuilder(entry.page().label(story.entry(), story.type()));
        heading.append(story.isGone() ? " (gone)" : "");
        fields(entry).forEach((name, value) -> heading.append(" " + name + "=" + Json.text(value)));
        out.println(Texts.cleaned(heading.toString(), MAX_HEADING_CHARS)
                + (heading.length() > MAX_HEADING_CHARS ? "…" : ""));
        for (StoryFormatter.Line line : entry.page().lines(story)) {
            out.println((line.at() == 0 ? "--:--:--" : time(line.at())) + "  "
                    + Texts.cleaned(line.says(), line.says().length()));
        }
        out.println();
    }

    private Map<String, @Nullable Object> json(Found entry) {
        Story story = entry.story();
        List<?> events = entry.page().lines(story).stream()
                .map(line -> Json.object(
                        "time", instant(line.at()),
                        "until", instant(line.until()),
                        "kind", line.kind(),
                        "times", line.times(),
                        "text", line.says(),
                        "client", line.client(),
                        "reason", line.reason(),
                        "links",
                                line.links().stream()
                                        .map(StoryFormatter.Link::entry)
                                        .toList()))
                .toList();
        return Json.object(
                "number", story.entry(),
                "class", entry.page().type(story.type()).className(),
                "gone", story.isGone(),
                "fields", fields(entry),
                "events", events);
    }

    /** Returns the values as {@code read} prints them, but only the beginning of a long one. */
    private static Map<String, @Nullable Object> fields(Found entry) {
        List<FieldPreview> cells = entry.story().cells();
        EntryType type = entry.page().type(entry.story().type());
        var fields = new LinkedHashMap<String, @Nullable Object>();
        if (!cells.isEmpty()) {
            byte[] @Nullable [] values = new byte[cells.size()][];
            for (int i = 0; i < values.length; i++) {
                values[i] = cells.get(i).isWhole() ? cells.get(i).shown() : null;
            }
            fields.putAll(FieldValueTextConverter.describe(new PackedEntry(type, PackedFields.pack(values))));
            for (int i = 0; i < values.length; i++) {
                if (values[i] == null && cells.get(i).shown() != null) {
                    fields.put(
                            type.fields().get(i).name(),
                            cells.get(i).isLarge()
                                    ? "…"
                                    : FieldValueFormat.of(cells.get(i)).text() + "…");
                }
            }
        }
        return fields;
    }

    private @Nullable String instant(long millis) {
        return millis == 0 ? null : Instant.ofEpochMilli(millis + lagMillis).toString();
    }

    private String time(long millis) {
        ZonedDateTime time = Instant.ofEpochMilli(millis + lagMillis).atZone(ZoneId.systemDefault());
        boolean isToday = time.toLocalDate().equals(LocalDate.now(time.getZone()));
        return (isToday ? "" : time.toLocalDate() + " ") + TIME.format(time);
    }
}
