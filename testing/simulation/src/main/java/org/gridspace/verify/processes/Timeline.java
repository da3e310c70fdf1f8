package org.gridspace.verify.processes;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.gridspace.verify.client.Event;
import org.gridspace.verify.history.Action;
import org.gridspace.verify.history.History;

/** What the clients have told in the present round, and what happened around them. Thread-safe. */
final class Timeline {
    /** Longer than whatever is promised takes. */
    static final Duration PATIENCE = Duration.ofSeconds(60);

    private final List<Happening> happenings = new ArrayList<>();
    private final Map<Long, Question> open = new HashMap<>();
    private final List<Answer> answers = new ArrayList<>();
    private final Map<Topic, Event.Told> outcomes = new HashMap<>();
    private final Set<Integer> gone = new HashSet<>();
    private int idle;

    /** What a client told, or else a note. */
    record Happening(long nanos, int client, Event event, String note) {}

    /** Something was asked and answered. */
    private record Answer(int client, long askedNanos, long toldNanos) {}

    /** A question without an outcome. */
    private record Question(int client, Event.Asked asked) {}

    /** Who asks what, maybe again and again. */
    private record Topic(int client, Action action) {}

    synchronized void told(int client, Event event) {
        if (event instanceof Event.Asked asked) {
            open.put(asked.operation(), new Question(client, asked));
            happenings.add(new Happening(asked.nanos(), client, event, ""));
        } else if (event instanceof Event.Told told) {
            Question question = open.remove(told.operation());
            happenings.add(new Happening(told.nanos(), client, event, ""));
            if (question != null) {
                outcomes.put(new Topic(client, question.asked.action()), told);
                if (told.result().isAnswer()) {
                    answers.add(new Answer(client, question.asked.nanos(), told.nanos()));
                }
            }
        } else {
            idle++;
        }
        notifyAll();
    }

    /** A client's process has ended. */
    synchronized void gone(int client) {
        gone.add(client);
        open.values().removeIf(question -> question.client == client);
        notifyAll();
    }

    /** Something happened around the clients. */
    synchronized void note(long nanos, String text) {
        happenings.add(new Happening(nanos, 0, new Event.Idle(), text));
    }

    /** Begins a round: forgets what has ended. */
    synchronized void begin() {
        happenings.clear();
        answers.clear();
        outcomes.clear();
    }

    /** How many times clients have said that they are done. */
    synchronized int idle() {
        return idle;
    }

    /** Whether nothing that was asked is without an outcome. */
    synchronized boolean isQuiet() {
        return open.isEmpty();
    }

    /** It's going to ask this again. */
    synchronized void forget(int client, Action action) {
        outcomes.remove(new Topic(client, action));
    }

    /** What a client was told the last time that it asked this. */
    synchronized Optional<Event.Told> outcome(int client, Action action) {
        return Optional.ofNullable(outcomes.get(new Topic(client, action)));
    }

    /** How long after a moment a client was answered something that it had asked after it. */
    synchronized OptionalLong gapNanos(int client, long since) {
        return answers.stream()
                .filter(answer -> answer.client == client && answer.askedNanos > since)
                .mapToLong(answer -> answer.toldNanos - since)
                .min();
    }

    /**
     * Waits until something holds, which is looked at whenever clients tell something.
     *
     * @throws NotServed if it doesn't in time, with this message
     */
    synchronized void require(String otherwise, BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            long left = end - System.nanoTime();
            if (left <= 0) {
                throw new NotServed(otherwise + ", after " + PATIENCE.toSeconds() + " s");
            }
            TimeUnit.NANOSECONDS.timedWait(this, Math.max(1_000_000, left));
        }
    }

    /** The round so far, as a history. */
    synchronized History history() {
        return new Retelling(happenings, gone).history();
    }
}
