package org.gridspace.verify.simulation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest.Claim;
import org.gridspace.wire.ClaimRequest.Release;
import org.gridspace.wire.ClaimRequest.Revive;
import org.gridspace.wire.ClaimRequest.Throttle;
import org.gridspace.wire.ClaimRequest.WriteAfter;
import org.gridspace.wire.ClaimRequest.WriteIf;
import org.gridspace.wire.Request;

/** Faulty clients that violate the guarantees of claims, delayed entries and dead entries. */
final class ClaimMutants {
    private ClaimMutants() {}

    static Map<String, DefectInjectionHooks> all() {
        Map<String, DefectInjectionHooks> all = new LinkedHashMap<>();
        all.put(
                "a failed attempt is not counted",
                sends(Release.class, old -> new Request.Abort(old.sequence(), old.transaction())));
        all.put(
                "a release counts as an attempt",
                sends(
                        Request.Abort.class,
                        old -> new Release(old.sequence(), old.transaction(), Release.Kind.FAILED, 0, "released")));
        all.put(
                "the reason of a failure is replaced",
                sends(
                        Release.class,
                        old -> new Release(old.sequence(), old.transaction(), old.kind(), old.delayMillis(), "?")));
        all.put(
                "a delayed write is due at once",
                sends(WriteAfter.class, old -> new WriteAfter(old.sequence(), old.entry(), 0)));
        all.put(
                "an entry has too many attempts",
                sends(
                        Claim.class,
                        old -> new Claim(
                                old.sequence(), old.template(), old.timeoutMillis(), new RetryPolicy(9, 0, 0), 1, 0)));
        all.put(
                "a revival removes the entry",
                sends(
                        Revive.class,
                        old -> new Revive(old.sequence(), old.template(), old.afterEntryId(), Long.MAX_VALUE, true)));
        return all;
    }

    /** Returns the defects of conditions, groups and limits. */
    static Map<String, DefectInjectionHooks> ofQueues() {
        Map<String, DefectInjectionHooks> all = new LinkedHashMap<>();
        all.put("a key is forgotten", writes(old -> new ConditionalEntry(old.entry(), 0, old.unless(), null)));
        all.put("a condition is ignored", writes(old -> new ConditionalEntry(old.entry(), 0, List.of(), old.marker())));
        all.put(
                "a condition overlooks held and dead entries",
                writes(old -> new ConditionalEntry(
                        old.entry(),
                        0,
                        old.unless().stream()
                                .map(unless -> new ConditionalEntry.Unless(unless.template(), true))
                                .toList(),
                        old.marker())));
        all.put(
                "a claim ignores groups",
                sends(
                        Claim.class,
                        old -> new Claim(old.sequence(), old.template(), old.timeoutMillis(), old.retry(), 1, 0)));
        all.put(
                "a group gets too many claims",
                sends(
                        Claim.class,
                        old -> new Claim(
                                old.sequence(),
                                old.template(),
                                old.timeoutMillis(),
                                old.retry(),
                                old.count(),
                                old.ahead(),
                                old.groupField(),
                                2 * old.groupLimit() - 1)));
        all.put("a limit is too high", throttles(Throttle.Kind.LIMIT, Throttle.Kind.LIMIT, 100));
        all.put("a pause is ignored", throttles(Throttle.Kind.PAUSE, Throttle.Kind.RESUME, 0));
        all.put("a pause never ends", throttles(Throttle.Kind.RESUME, Throttle.Kind.PAUSE, 0));
        return all;
    }

    private static DefectInjectionHooks writes(UnaryOperator<ConditionalEntry> instead) {
        return sends(
                WriteIf.class,
                old -> new WriteIf(
                        old.sequence(),
                        old.claim(),
                        old.entries().stream().map(instead).toList()));
    }

    private static DefectInjectionHooks throttles(Throttle.Kind kind, Throttle.Kind instead, int factor) {
        return sends(
                Throttle.class,
                old -> old.kind() != kind
                        ? old
                        : new Throttle(
                                old.sequence(), old.className(), instead, old.claims() * factor, old.periodMillis()));
    }

    private static <R extends Request> DefectInjectionHooks sends(Class<R> kind, Function<R, Request> instead) {
        return Mutants.client(
                (request, again) -> List.of(kind.isInstance(request) ? instead.apply(kind.cast(request)) : request));
    }
}
