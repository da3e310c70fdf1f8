package org.gridspace.admin.action;

import java.util.List;
import org.gridspace.admin.field.RowFields;
import org.gridspace.insight.FailureCause;

/**
 * Describes dead entries as a user has seen them, so that a change spares those that have died again since. An empty component matches
 * anything. Immutable.
 *
 * @param message the {@linkplain FailureCause#messageOf message} or its {@linkplain FailureCause#patternOf pattern}
 */
public record SeenDeath(String className, String reason, String cause, String message) {
    /** Returns those of the entries that still match. */
    public List<Long> among(List<Long> entries, QueueActions space) {
        return entries.stream()
                .filter(entry -> space.find(entry).filter(this::matches).isPresent())
                .toList();
    }

    private boolean matches(RowFields entry) {
        String actual = entry.row().hold().reason();
        return (className.isEmpty() || className.equals(entry.type().className()))
                && (reason.isEmpty() || reason.equals(actual))
                && (cause.isEmpty() || cause.equals(FailureCause.of(actual)))
                && (message.isEmpty()
                        || message.equals(FailureCause.messageOf(actual))
                        || message.equals(FailureCause.patternOf(actual)));
    }
}
