package org.gridspace.verify.check;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.gridspace.verify.history.ConsumerEvent;
import org.gridspace.verify.history.ConsumerPlan;

/** Checks the events of a simulation of consumers against the documented rules. It shares no code with the product. */
public final class ConsumerChecker {
    /** The number of entries that any command may examine. */
    private static final int BASE_WORK = 64;

    /** The number of times that a command may examine each entry of the classes in use, since each waiting claim may search. */
    private static final int WORK_PER_ENTRY = 32;

    private ConsumerChecker() {}

    /** Returns the violations, those that concern safety first. */
    public static List<Violation> check(ConsumerPlan plan, List<ConsumerEvent.Timed> events) {
        List<Violation> found = new ArrayList<>();
        new HandlerRules(plan, into(found, Violation.Kind.HANDLERS)).check(events);
        new StepAsideRules(plan, into(found, Violation.Kind.HANDLERS)).check(events);
        new ConsumerQueueRules(plan, into(found, Violation.Kind.QUEUES)).check(events);
        new ConsumerOutcomeRules(plan, into(found, Violation.Kind.CLAIMS), into(found, Violation.Kind.PROGRESS))
                .check(events);
        for (ConsumerEvent.Timed each : events) {
            if (each.event() instanceof ConsumerEvent.Examined work && work.entries() > allowedWork(work.stored())) {
                into(found, Violation.Kind.WORK)
                        .accept("At " + each.millis() + " ms, the command " + work.command() + " examined "
                                + work.entries() + " entries, although the classes in use had only " + work.stored()
                                + ".");
            }
        }
        return found;
    }

    /** Returns how many entries a command may examine while the classes in use hold the given number. */
    public static long allowedWork(int stored) {
        return BASE_WORK + (long) WORK_PER_ENTRY * stored;
    }

    private static Consumer<String> into(List<Violation> found, Violation.Kind kind) {
        return explanation -> found.add(new Violation(kind, explanation, List.of()));
    }
}
