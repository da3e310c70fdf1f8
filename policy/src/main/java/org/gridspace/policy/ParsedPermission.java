package org.gridspace.policy;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One {@code permission} entry as parsed, with the positions needed for error messages. Immutable.
 *
 * @param className the permission class
 * @param at the position of the class name
 * @param target the target name; null if there is none
 * @param actions the actions; null if there are none
 */
record ParsedPermission(
        String className,
        PolicyFilePosition at,
        @Nullable QuotedString target,
        @Nullable QuotedString actions) {
    /** Converts a fully expanded entry. The position of its actions is unknown, so that of the target is used. */
    static ParsedPermission of(PermissionEntry entry) {
        return new ParsedPermission(
                entry.className(),
                entry.classAt(),
                text(entry.target(), entry.targetAt()),
                text(entry.actions(), entry.targetAt()));
    }

    private static @Nullable QuotedString text(@Nullable String text, PolicyFilePosition at) {
        return text == null ? null : new QuotedString(text, at, List.of());
    }

    /** Converts this permission to its public representation. */
    PermissionEntry entry() {
        return new PermissionEntry(
                className,
                target == null ? null : target.text(),
                actions == null ? null : actions.text(),
                at,
                targetAt());
    }

    /** Returns the position of the target, or of the class name if there is no target. */
    PolicyFilePosition targetAt() {
        return target == null ? at : target.at();
    }

    /** Returns the position of the actions, or of the target if there are no actions. */
    PolicyFilePosition actionsAt() {
        return actions == null ? targetAt() : actions.at();
    }

    /** Returns the target, or throws a problem with the message {@code wanted} if it is missing. */
    String target(ProblemCollector problems, String wanted) throws PolicyProblem {
        String known = target == null ? "" : target.known();
        if (known.isEmpty()) {
            throw new PolicyProblem(
                    problems.file(), targetAt().line(), targetAt().column(), wanted);
        }
        return known;
    }

    /**
     * Returns the actions, trimmed and in lowercase. If they are missing or cannot be expanded, records the problem and
     * returns an empty list.
     */
    List<String> actions(ProblemCollector problems) {
        if (actions == null || actions.text().isBlank()) {
            problems.note(
                    actionsAt(),
                    className + " requires actions, such as \""
                            + (className.endsWith("SocketPermission") ? "connect" : "read") + "\"");
            return List.of();
        }
        actions.unknown().forEach(problems::note);
        if (!actions.unknown().isEmpty()) {
            return List.of();
        }
        return Arrays.stream(actions.text().split(",", -1))
                .map(action -> action.strip().toLowerCase(Locale.ROOT))
                .toList();
    }
}
