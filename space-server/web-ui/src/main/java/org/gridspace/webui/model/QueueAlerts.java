package org.gridspace.webui.model;

import static org.gridspace.webui.diagnosis.QuantityFormat.count;
import static org.gridspace.webui.diagnosis.QuantityFormat.time;
import static org.gridspace.webui.diagnosis.WaitDiagnosis.WARN;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.gridspace.client.session.ClientName;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.insight.Answer;
import org.gridspace.insight.QueueFigures;
import org.gridspace.webui.model.SpaceOverview.Alert;

/**
 * Finds the entries that are not being processed: those that keep returning, are dead, or age while nobody takes them. A
 * finding that may be harmless is a doubt, which raises no alert but rules out "All is well". Immutable.
 */
final class QueueAlerts {
    private static final int MIN_RETURNS = 3;
    private static final long IDLE_MILLIS = 30_000;
    /** The time after which a consumer that holds an entry and takes no other no longer counts as merely slow. */
    private static final long HUNG_MILLIS = 600_000;
    /** The precision of the time at which an entry was written. */
    private static final long PRECISION_MILLIS = 1_000;

    private static final int MAX_OF_A_KIND = 5;
    private static final int MAX_TEXT = 200;

    private final String space;
    private final long nowMillis;
    private final long sinceMillis;

    /** @param sinceMillis the start of the leader's term */
    QueueAlerts(String space, long nowMillis, long sinceMillis) {
        this.space = space;
        this.nowMillis = nowMillis;
        this.sinceMillis = sinceMillis;
    }

    /** Returns the alerts and the doubts, which have an empty level. */
    List<Alert> of(List<ClassState> classes) {
        var found = new ArrayList<Alert>();
        add(classes, QueueAlerts::returning, "entries that keep returning", found);
        add(classes, this::dead, "dead entries", found);
        add(classes, this::idle, "entries that nobody takes", found);
        return found;
    }

    private static void add(
            List<ClassState> classes, Function<ClassState, Optional<Alert>> rule, String what, List<Alert> found) {
        List<Alert> all = classes.stream()
                .flatMap(each -> rule.apply(each).stream())
                .sorted(Comparator.comparing(alert -> alert.level().isEmpty()))
                .toList();
        found.addAll(all.subList(0, Math.min(all.size(), MAX_OF_A_KIND)));
        if (all.size() > MAX_OF_A_KIND) {
            String says = count(all.size() - MAX_OF_A_KIND, "more class has ", "more classes have ") + what + ".";
            found.add(new Alert(all.get(MAX_OF_A_KIND).level(), says, "", ""));
        }
    }

    private static Optional<Alert> returning(ClassState state) {
        QueueFigures.Failure worst = state.returning();
        if (worst.count() < MIN_RETURNS) {
            return Optional.empty();
        }
        String program = ClientName.Parsed.parse(worst.client()).program();
        String[] reasons = worst.reason().split(QueueFigures.Failure.THEN_POSTPONED, 2);
        String postponed = reasons.length == 1 ? "" : " It was then postponed: " + quoted(reasons[1]) + ".";
        return Optional.of(new Alert(
                WARN,
                state.name() + " #" + worst.entry() + " keeps returning: it was taken " + count(worst.count())
                        + " times, and never finished.",
                "The last attempt" + (program.isEmpty() ? "" : ", by " + shown(program) + ",") + " ended with: "
                        + quoted(reasons[0]) + ". Correct the entry or the program that takes it." + postponed,
                "entries/#" + worst.entry()));
    }

    private Optional<Alert> dead(ClassState state) {
        long dead = state.sum(Answer.TypeFigures::dead);
        return state.queues().stream()
                .map(QueueFigures::dead)
                .filter(each -> dead > 0 && each.entry() > 0)
                .min(Comparator.comparingLong(QueueFigures.Failure::entry))
                .map(oldest -> new Alert(
                        WARN,
                        "The class " + state.name() + " has " + count(dead, "dead entry.", "dead entries."),
                        (dead == 1 ? "The reason is " : "The reason for the oldest is ") + quoted(oldest.reason())
                                + ". No program receives a dead entry until you retry it, in the console or with"
                                + " “gridspace dead " + space + "”.",
                        "dead/" + state.className()));
    }

    private Optional<Alert> idle(ClassState state) {
        QueueFigures oldest = state.oldest().orElse(null);
        long taken = state.sum(Answer.TypeFigures::taken);
        long reads = state.queues().stream().mapToLong(QueueFigures::reads).sum();
        boolean isTable = taken == 0 && reads >= Math.max(state.sum(Answer.TypeFigures::written), state.ready());
        if (oldest == null || state.ready() == 0 || isTable) {
            return Optional.empty();
        }
        long lastTake = state.queues().stream()
                .mapToLong(QueueFigures::takenMillis)
                .max()
                .orElse(0);
        long idle = nowMillis - Math.max(Math.max(sinceMillis, lastTake), oldest.readySinceMillis());
        if (idle < IDLE_MILLIS) {
            return Optional.empty();
        }
        String says = count(state.ready()) + " " + state.name() + (state.ready() == 1 ? " entry is" : " entries are")
                + " ready, but nobody has taken one for " + time(idle) + ".";
        String to = "entries/" + state.className();
        if (state.held() > 0) {
            String more = "Transactions hold " + count(state.held(), "other", "others")
                    + ", so a consumer may be slow or may hang.";
            return Optional.of(new Alert(idle < HUNG_MILLIS ? "" : WARN, says, more, to));
        }
        String excuse = "";
        if (!state.consumers().isEmpty()) {
            excuse = "Programs ask for this class, but their templates match none of these entries.";
        } else if (reads > taken) {
            excuse = "The class is read more often than taken, so it may be a table.";
        } else if (taken == 0 && oldest.readySinceMillis() < sinceMillis - PRECISION_MILLIS) {
            excuse = "The class may be a table that was read before the space's leader started.";
        }
        return Optional.of(
                excuse.isEmpty()
                        ? new Alert(WARN, says, "No program is asking for this class. Start its consumer.", to)
                        : new Alert("", says, excuse, to));
    }

    private static String quoted(String text) {
        return "“" + shown(text) + "”";
    }

    private static String shown(String text) {
        return DeathCertificate.cleaned(text, MAX_TEXT);
    }
}
