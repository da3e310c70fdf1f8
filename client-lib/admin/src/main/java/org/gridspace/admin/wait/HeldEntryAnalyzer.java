package org.gridspace.admin.wait;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.gridspace.admin.finding.Finding;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Row;

/**
 * Determines why a request waits although matching entries exist. Either a transaction or client holds the entries,
 * they are delayed or dead, or they are available and the request can be served.
 */
final class HeldEntryAnalyzer {
    private HeldEntryAnalyzer() {}

    /**
     * Returns the cause.
     *
     * @param found an analysis that contains at least one matching entry
     */
    static WaitCause of(SearchFindings found, String name, LongFunction<String> clients, long now) {
        Answer.Proof proof = found.found().proof();
        List<DiagnosisClaim> absent = absent(found, now);
        long present = found.found().fits() - proof.delayed() - proof.dead();
        if (proof.obstacle() == Answer.Obstacle.PAUSE) {
            return new WaitCause(
                    Finding.WARN, new DiagnosisClaim.Advice("Matching entries are ready, but their class is paused."));
        } else if (proof.obstacle() == Answer.Obstacle.LIMIT) {
            return new WaitCause(
                    Finding.OK,
                    new DiagnosisClaim.Advice(
                            "Matching entries are ready, but their class has reached its limit on claims per time."));
        } else if (proof.obstacle() == Answer.Obstacle.GROUP) {
            return ofGroups(found, absent, name, clients);
        } else if (present == 0) {
            return new WaitCause(proof.dead() > 0 ? Finding.WARN : Finding.OK, absent, List.of());
        }
        WaitCause cause = ofPresent(found, present, name, clients, now);
        return new WaitCause(
                cause.level(),
                Stream.concat(cause.claims().stream(), absent.stream()).toList(),
                cause.more());
    }

    /** The analysis lists only the entries that hold up their groups. Only a dead one needs a person. */
    private static WaitCause ofGroups(
            SearchFindings found, List<DiagnosisClaim> absent, String name, LongFunction<String> clients) {
        List<DiagnosisClaim> claims = new ArrayList<>(
                List.of(
                        new DiagnosisClaim.Advice(
                                "This claim takes one entry at a time, or a set number, per value of a field, and each ready entry waits for an unfinished one of its group.")));
        found.found().fitting().stream()
                .filter(row -> row.hold().keeping() != Row.Keeping.DELAYED
                        && row.hold().keeping() != Row.Keeping.DEAD)
                .findFirst()
                .ifPresent(row -> claims.add(new HeldEntryClaim.Held(
                        HeldEntryClaim.Quantifier.ONE,
                        name,
                        row.entry(),
                        row.hold().keeping(),
                        row.hold().client() == 0 ? "" : clients.apply(row.hold().client()),
                        false)));
        claims.addAll(absent);
        return new WaitCause(found.found().proof().dead() > 0 ? Finding.WARN : Finding.OK, claims, List.of());
    }

    /** Describes the matching entries that are delayed or dead. */
    private static List<DiagnosisClaim> absent(SearchFindings found, long now) {
        Answer.Proof proof = found.found().proof();
        boolean all = found.matching().all();
        var claims = new ArrayList<DiagnosisClaim>();
        first(found, Row.Keeping.DELAYED)
                .ifPresent(row -> claims.add(new HeldEntryClaim.Delayed(
                        proof.delayed(),
                        all,
                        row.entry(),
                        Math.max(0, row.hold().untilMillis() - now))));
        first(found, Row.Keeping.DEAD)
                .ifPresent(row -> claims.add(new HeldEntryClaim.Dead(
                        proof.dead(),
                        all,
                        row.entry(),
                        row.hold().attempts(),
                        row.hold().reason())));
        return claims;
    }

    private static Optional<Row> first(SearchFindings found, Row.Keeping keeping) {
        return found.found().fitting().stream()
                .filter(row -> row.hold().keeping() == keeping)
                .findFirst();
    }

    /** @param present the number of matching entries that are neither delayed nor dead; at least 1 */
    private static WaitCause ofPresent(
            SearchFindings found, long present, String name, LongFunction<String> clients, long now) {
        Answer.Explanation explanation = found.found();
        Answer.Wait asked = explanation.asked();
        Row first = explanation.fitting().get(0);
        if (isFree(found, first)) {
            return found.isWait()
                    ? new WaitCause(
                            Finding.WARN,
                            new HeldEntryClaim.ClientDisconnected(first.entry(), clients.apply(asked.client())))
                    : new WaitCause(
                            Finding.OK,
                            new HeldEntryClaim.Served(found.counted().all() ? present : 0, first.entry()));
        }
        Row.Hold hold = first.hold();
        boolean isOwn = asked.transaction() != 0 && hold.transaction() == asked.transaction();
        String who = hold.client() == 0 ? "" : clients.apply(hold.client());
        var kept = new HeldEntryClaim.Held(which(found), name, first.entry(), hold.keeping(), who, isOwn);
        long left = hold.untilMillis() == Long.MAX_VALUE ? -1 : Math.max(0, hold.untilMillis() - now);
        return isOwn
                ? new WaitCause(Finding.OK, kept)
                : new WaitCause(
                        hold.keeping() == Row.Keeping.TOKEN ? Finding.BAD : Finding.WARN,
                        kept,
                        new HeldEntryClaim.Until(first.entry(), hold.keeping(), left));
    }

    /** Returns whether a matching entry is available. Available entries are listed first. */
    private static boolean isFree(SearchFindings found, Row first) {
        return first.hold().keeping() == Row.Keeping.FREE
                || found.found().proof().free() > 0;
    }

    private static HeldEntryClaim.Quantifier which(SearchFindings found) {
        Answer.Explanation explanation = found.found();
        List<Row.Hold> holds =
                explanation.fitting().stream().map(Row::hold).distinct().toList();
        boolean areAll = found.matching().all()
                && explanation.fits() == explanation.fitting().size();
        return areAll && explanation.fits() == 1
                ? HeldEntryClaim.Quantifier.ONLY
                : areAll && holds.size() == 1 ? HeldEntryClaim.Quantifier.EVERY : HeldEntryClaim.Quantifier.ONE;
    }
}
