package org.gridspace.verify.simulation;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongToIntFunction;
import org.gridspace.codec.EntryCodec;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.verify.check.ConsumerChecker;
import org.gridspace.verify.history.ConsumerEvent;
import org.gridspace.verify.history.ConsumerEvent.Ending;
import org.gridspace.verify.history.ConsumerPlan;
import org.gridspace.verify.history.ConsumerPlan.Job;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/** Applies each committed command to an engine of its own, and reports the claims and their ends as events. */
final class ClaimObserver {
    private final SpaceEngine engine = new SpaceEngine(0);
    private final Consumer<ConsumerEvent> events;
    private final LongToIntFunction programOfSecret;
    private final Map<ByteBuffer, Job> jobsByFields = new HashMap<>();
    private final Map<Long, Job> jobsById = new HashMap<>();
    private final Map<Integer, String> classNames = new HashMap<>();
    private final Map<Long, Integer> programs = new HashMap<>();
    private final Map<Command.Origin, ClaimRequest.Claim> requests = new HashMap<>();
    private final Set<Command.Origin> answered = new HashSet<>();
    private final Map<Long, Held> open = new LinkedHashMap<>();
    private int stored;
    private int results;
    private double mostWork;

    /** @param job the claimed entry, or null for the schedule's */
    private record Held(long session, @Nullable Job job) {}

    /** @param programOfSecret finds the program that has drawn a half of a session's ID */
    ClaimObserver(ConsumerPlan plan, LongToIntFunction programOfSecret, Consumer<ConsumerEvent> events) {
        this.events = events;
        this.programOfSecret = programOfSecret;
        var codec = new EntryCodec();
        plan.jobs()
                .forEach(job -> jobsByFields.put(
                        ByteBuffer.wrap(
                                codec.packObject(ConsumerEntries.of(job)).fields()),
                        job));
    }

    void apply(SimulatedLogEntry slot) {
        Command command = slot.command();
        Map<Command.Origin, CommandOutcome> outcomes = new LinkedHashMap<>();
        long examined = engine.examinedEntries();
        int storedBefore = stored;
        CommandOutcome outcome = engine.apply(command, slot.stampMillis(), outcomes::put);
        examined = engine.examinedEntries() - examined;
        Request request = null;
        if (command instanceof Command.OfSession asked && !(outcome instanceof CommandOutcome.Refused)) {
            if (asked.request() instanceof ClaimRequest.Claim claim) {
                requests.put(asked.origin(), claim);
                outcomes.putIfAbsent(asked.origin(), outcome);
            } else if (answered.add(asked.origin())) { // a repeated request has no effect
                request = asked.request();
            }
        } else if (command instanceof ServiceCommand.OpenSession opening
                && outcome instanceof CommandOutcome.SessionOpened opened) {
            programs.put(
                    opened.session(), programOfSecret.applyAsInt(opening.id().low()));
        } else if (command instanceof IdempotentCommand.DefineType type
                && outcome instanceof CommandOutcome.TypeDefined defined) {
            classNames.put(defined.typeId(), type.type().className());
        }
        endLostClaims(command, outcome);
        onRequest(request, outcome);
        outcomes.forEach(this::onOutcome);
        if (request instanceof ClaimRequest.Throttle change && change.kind() == ClaimRequest.Throttle.Kind.PAUSE) {
            events.accept(new ConsumerEvent.Paused(
                    queueOf(change.className()), true)); // after the claims that were due before it
        }
        boolean searchesResults = request instanceof ClaimRequest.WriteIf write && write.claim() != 0;
        reportWork(command, examined, Math.max(storedBefore, stored) + (searchesResults ? results : 0));
    }

    private void endLostClaims(Command command, CommandOutcome outcome) {
        boolean isClosing = outcome instanceof CommandOutcome.Done
                && (command instanceof IdempotentCommand.CloseSession
                        || command instanceof IdempotentCommand.AbandonSession);
        new LinkedHashMap<>(open).forEach((claim, held) -> {
            if (!engine.hasSession(held.session())) {
                end(
                        claim,
                        isClosing && command.session() == held.session()
                                ? Ending.SESSION_CLOSED
                                : Ending.SESSION_EXPIRED);
            }
        });
    }

    private void onRequest(@Nullable Request request, CommandOutcome outcome) {
        if (request instanceof Request.Commit commit) {
            end(commit.transaction(), Ending.COMMITTED);
        } else if (request instanceof ClaimRequest.WriteIf write) {
            end(write.claim(), Ending.COMMITTED);
            stored += write.claim() == 0 ? write.entries().size() : 0;
        } else if (request instanceof Request.Abort abort) {
            end(abort.transaction(), Ending.RETURNED);
        } else if (request instanceof ClaimRequest.Release release) {
            end(
                    release.transaction(),
                    switch (release.kind()) {
                        case FAILED, FAILED_WITH_DELAY -> Ending.FAILED;
                        case REJECTED -> Ending.REJECTED;
                        case POSTPONED, UNREAD -> Ending.POSTPONED;
                    });
        } else if (request instanceof ClaimRequest.Revive && outcome instanceof CommandOutcome.Committed removed) {
            for (long id : removed.entryIds()) {
                stored--;
                events.accept(new ConsumerEvent.Buried(Objects.requireNonNull(jobsById.get(id))));
            }
        } else if (request instanceof ClaimRequest.Throttle change
                && change.kind() == ClaimRequest.Throttle.Kind.RESUME) {
            events.accept(new ConsumerEvent.Paused(queueOf(change.className()), false));
        }
    }

    private void end(long claim, Ending ending) {
        Held held = open.remove(claim);
        if (held != null && held.job() != null) {
            stored -= ending == Ending.COMMITTED ? 1 : 0;
            results += ending == Ending.COMMITTED ? 1 : 0;
            events.accept(new ConsumerEvent.Ended(claim, ending));
        } else if (held != null && ending == Ending.COMMITTED) {
            events.accept(new ConsumerEvent.Scheduled());
        }
    }

    private void onOutcome(Command.Origin origin, CommandOutcome outcome) {
        if (!(outcome instanceof CommandOutcome.Attempted claimed) || !answered.add(origin)) {
            return;
        }
        int left = Objects.requireNonNull(requests.get(origin)).count();
        for (AttemptedEntry each : claimed.entries()) {
            Job job = jobsByFields.get(ByteBuffer.wrap(each.entry().fields()));
            open.put(each.transaction(), new Held(origin.session(), job));
            if (job != null) {
                jobsById.put(each.entry().entryId(), job);
                events.accept(new ConsumerEvent.Claimed(
                        each.transaction(),
                        job,
                        programs.getOrDefault(origin.session(), 0),
                        each.failedAttempts(),
                        left-- <= 0,
                        each.reason().startsWith(AttemptedEntry.SESSION_EXPIRED),
                        engine.nowMillis() + engine.clock().pausedMillis()));
            }
        }
    }

    private void reportWork(Command command, long examined, int entries) {
        Request request = command instanceof Command.OfSession asked ? asked.request() : null;
        boolean readsOtherClass = request instanceof Request.OpenContents
                || request instanceof Request.ReadContents
                || request instanceof Request.WriteBatch
                || request instanceof ClaimRequest.Claim claim
                        && ConsumerEntries.Archived.class
                                .getName()
                                .equals(classNames.get(claim.template().typeIdWithoutFlags()));
        double work = (double) examined / ConsumerChecker.allowedWork(entries);
        if (!readsOtherClass && work > mostWork) {
            mostWork = work;
            String name = (request == null ? command : request).getClass().getSimpleName();
            events.accept(new ConsumerEvent.Examined(name, examined, entries));
        }
    }

    private static int queueOf(String className) {
        return ConsumerEntries.QUEUES.stream().map(Class::getName).toList().indexOf(className);
    }
}
