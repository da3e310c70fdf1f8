package org.gridspace.server.engine;

import java.util.HexFormat;
import java.util.List;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;

/** Formats the outcomes of heap steps, including all their bytes, for comparison. */
final class Shown {
    private Shown() {}

    static String of(CommandOutcome outcome) {
        if (!(outcome instanceof CommandOutcome.Synced synced)) {
            return outcome.toString();
        }
        HeapNews news = synced.news();
        var text = new StringBuilder();
        text.append(news.token())
                .append(' ')
                .append(news.signalled())
                .append(' ')
                .append(news.epoch());
        text.append(' ').append(news.all()).append(' ').append(news.recalls());
        for (HeapNews.Node node : news.nodes()) {
            text.append('\n')
                    .append(node.getClass().getSimpleName())
                    .append(' ')
                    .append(node.node());
            text.append('@').append(node.version());
            if (node instanceof HeapNews.Whole whole) {
                text.append(' ').append(whole.kind()).append(whole.type()).append(whole.length());
                add(whole.parts(), text);
            } else if (node instanceof HeapNews.Changed changed) {
                text.append(' ').append(changed.since()).append(' ').append(changed.length());
                add(changed.parts(), text);
            }
        }
        return text.toString();
    }

    private static void add(List<HeapPart> parts, StringBuilder text) {
        for (HeapPart part : parts) {
            text.append(' ').append(part.at()).append(':').append(HexFormat.of().formatHex(part.bytes()));
        }
    }
}
