package org.gridspace.viewer.model;

import java.util.List;
import java.util.Map;
import org.gridspace.client.SpaceClient;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.wire.ClaimRequest;

/** Follows the user's entry classes from poll to poll. Confined to one thread at a time. */
final class QueueMonitor {
    private static final SpaceOverview.Alert EARLIER_RELEASE = new SpaceOverview.Alert(
            "",
            "The console cannot tell whether entries are being processed.",
            "A host of this space runs an earlier release.",
            "");

    /** Asks the space about its queues, and returns their alerts and doubts. */
    List<SpaceOverview.Alert> update(SpaceClient space, Answer.Figures figures, Map<Integer, EntryType> types)
            throws Exception {
        boolean isReported = space.version() >= ClaimRequest.SINCE;
        Answer.Queues queues = isReported
                ? SpacePoller.get(space.onlooker().look(new Question.Queues(), Answer.Queues.class))
                : new Answer.Queues(0, List.of());
        List<ClassState> classes = ClassState.of(figures, queues.types(), types);
        if (!isReported && classes.stream().anyMatch(each -> each.sum(Answer.TypeFigures::entries) > 0)) {
            return List.of(EARLIER_RELEASE);
        }
        return new QueueAlerts(space.address().name(), figures.nowMillis(), queues.sinceMillis()).of(classes);
    }
}
