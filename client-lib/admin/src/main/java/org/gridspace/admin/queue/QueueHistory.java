package org.gridspace.admin.queue;

import org.gridspace.insight.AccountFigures;
import org.gridspace.insight.QueueActivity;

/**
 * Keeps the facts about one class that must outlast a change of leader or the removal of an entry. Immutable.
 *
 * @param reported the counts of the host at the last poll
 * @param totals the counts since the first poll
 * @param readySinceMillis since when the oldest ready entry has waited, or 0 if no host has known that
 * @param reason the last reason for a failure that a poll has shown, or empty
 */
record QueueHistory(
        QueueActivity.Totals reported,
        QueueSummary.Totals totals,
        long oldestEntry,
        long readySinceMillis,
        String reason) {
    /** The history of a class that had no entries at the previous poll. */
    static final QueueHistory NEW = before(new QueueActivity.Totals(0, 0, 0, 0, 0));

    /** Returns a history that begins with the given counts. */
    static QueueHistory before(QueueActivity.Totals reported) {
        return new QueueHistory(reported, new QueueSummary.Totals(0, 0, 0, 0), 0, 0, "");
    }

    /** @param isSameLeader whether the previous poll had this leader; otherwise the host's own counts only become the new base */
    QueueHistory next(AccountFigures figures, boolean isSameLeader) {
        QueueActivity activity = figures.activity();
        QueueActivity.Totals now = activity.totals();
        QueueActivity.Totals base = isSameLeader ? reported : now;
        String latest = figures.attempts().failures().reason();
        return new QueueHistory(
                now,
                new QueueSummary.Totals(
                        totals.written() + Math.max(0, now.written() - reported.written()),
                        totals.finished() + Math.max(0, now.finished() - base.finished()),
                        totals.failed() + Math.max(0, now.failed() - base.failed()),
                        totals.died() + Math.max(0, now.died() - base.died())),
                activity.oldestEntry(),
                activity.readySinceMillis() == 0 && activity.oldestEntry() == oldestEntry
                        ? readySinceMillis
                        : activity.readySinceMillis(),
                latest.isEmpty() ? reason : latest);
    }
}
