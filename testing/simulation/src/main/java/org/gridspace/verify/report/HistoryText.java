package org.gridspace.verify.report;

import java.util.TreeMap;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Moment;
import org.gridspace.verify.history.Note;
import org.gridspace.verify.history.Operation;

/** A history as lines of text, one an event, in their order. */
public final class HistoryText {
    private HistoryText() {}

    /** The lines; the same history gives the same text. */
    public static String of(History history) {
        var lines = new TreeMap<Long, String>();
        for (Operation operation : history.operations()) {
            String subject = "client " + operation.client() + " session " + operation.session() + " op "
                    + operation.number() + ": ";
            lines.put(
                    operation.invoked().order(), operation.invoked().millis() + " ms " + subject + operation.action());
            if (operation.responded() != Moment.NEVER) {
                lines.put(
                        operation.responded().order(),
                        operation.responded().millis() + " ms " + subject + "→ " + operation.result());
            }
        }
        for (Note note : history.notes()) {
            lines.put(note.at().order(), note.at().millis() + " ms -- " + note.text());
        }
        var text = new StringBuilder();
        lines.values().forEach(line -> text.append(line).append('\n'));
        return text.toString();
    }
}
