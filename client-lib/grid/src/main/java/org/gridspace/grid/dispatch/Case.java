package org.gridspace.grid.dispatch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gridspace.job.Scheduling;
import org.jspecify.annotations.Nullable;

/** One task on its way to a result that counts: who has it, who has said what, and how many more are needed. */
final class Case {
    /** So many more than a quorum may have it, or be heard, before it's given up. */
    private static final int MOST_MORE = 2;

    private final Errand errand;
    private final Scheduling terms;
    private final long sinceMillis;
    private final List<Grant> grants = new ArrayList<>();

    /** Those who agree are in one list. */
    private final List<List<Ballot>> camps = new ArrayList<>();

    private @Nullable Reputation believed;
    private @Nullable Candidate failedAt;
    private boolean hasBegun;
    private boolean isOver;
    private int retried;
    private long stuckSinceMillis = -1;

    record Ballot(Candidate from, Vote vote) {}

    Case(Errand errand, Scheduling terms, long nowMillis) {
        this.errand = errand;
        this.terms = terms;
        this.sinceMillis = nowMillis;
    }

    Errand errand() {
        return errand;
    }

    int number() {
        return Objects.requireNonNull(errand.entry().number);
    }

    List<Grant> grants() {
        return grants;
    }

    boolean hasBegun() {
        return hasBegun;
    }

    boolean isOver() {
        return isOver;
    }

    void markOver() {
        isOver = true;
    }

    boolean isLate(long nowMillis) {
        Duration deadline = terms.deadline();
        return deadline != null && Duration.ofMillis(nowMillis - sinceMillis).compareTo(deadline) > 0;
    }

    /** Who has a good record has it alone at first: it learns only after its result whether that is checked. */
    void granted(Grant grant) {
        Reputation its = grant.to().reputation();
        believed = !hasBegun && !terms.checksAll() && its.checkedPart() < 1 ? its : null;
        hasBegun = true;
        stuckSinceMillis = -1;
        grants.add(grant);
    }

    private int quorum() {
        return believed != null && believed.checkedPart() < 1
                ? 1
                : terms.needs().quorum();
    }

    private Stream<Ballot> ballots() {
        return camps.stream().flatMap(List::stream);
    }

    private List<Ballot> largestCamp() {
        return camps.stream().max(Comparator.comparingInt(List::size)).orElse(List.of());
    }

    /** Whether one more worker is to have it. */
    boolean wantsGrant() {
        long counted = grants.stream().filter(grant -> !grant.isSlow()).count();
        return !isOver
                && largestCamp().size() + counted < quorum()
                && grants.size() < terms.needs().quorum() + MOST_MORE;
    }

    /** Whether that one may: for a quorum, no owner has it twice. */
    boolean mayGoTo(Candidate worker) {
        Predicate<Candidate> isSame = terms.needs().quorum() > 1
                ? other -> other.reputation() == worker.reputation()
                : other -> other == worker;
        return worker.runs(errand.java())
                && grants.stream().map(Grant::to).noneMatch(isSame)
                && ballots().map(Ballot::from).noneMatch(isSame);
    }

    boolean hasFailedAt(Candidate worker) {
        return worker == failedAt;
    }

    /**
     * Counts a vote; answers those who agree once they are a quorum, else none.
     *
     * @param luck from 0 to 1: decides whether a good record spares this one its check
     */
    List<Ballot> count(Ballot ballot, double luck) {
        believed =
                believed != null && ballot.vote.failure() == null && luck >= believed.checkedPart() ? believed : null;
        List<Ballot> its = camps.stream()
                .filter(camp -> camp.stream().allMatch(other -> ballot.vote.agreesWith(other.vote, terms.same())))
                .findFirst()
                .orElseGet(ArrayList::new);
        if (its.isEmpty()) {
            camps.add(its);
        }
        its.add(ballot);
        return its.size() >= quorum() ? its : List.of();
    }

    /** Those who have said something else than these, or nothing that can be read. */
    List<Ballot> outvotedBy(List<Ballot> agreeing) {
        return camps.stream()
                .filter(camp -> camp != agreeing)
                .flatMap(List::stream)
                .toList();
    }

    /** Begins anew after a failure at that worker; answers for which time, or 0 if it may not. */
    int retry(Candidate at) {
        if (retried >= terms.retries()) {
            return 0;
        }
        camps.clear();
        failedAt = at;
        return ++retried;
    }

    /**
     * Whether its votes won't come to a quorum: too many differ, or nobody has been left to ask for a while.
     *
     * @param hasMore whether there is a worker that may have it
     */
    boolean isHopeless(long nowMillis, boolean hasMore) {
        long beyond = ballots().count() - terms.needs().quorum();
        if (beyond < 0 || !grants.isEmpty() || hasMore && camps.size() <= MOST_MORE + 1) {
            stuckSinceMillis = -1;
            return false;
        }
        stuckSinceMillis = stuckSinceMillis < 0 ? nowMillis : stuckSinceMillis;
        return hasMore || nowMillis - stuckSinceMillis > (beyond == 0 ? 20_000 : 2_000);
    }

    /** Whether so many have said different things that no more are asked. */
    boolean isSplit() {
        return camps.size() > MOST_MORE + 1;
    }

    /** How its votes stand, in words. */
    String votes() {
        return ballots().count() + " owners' workers gave " + camps.size() + " different results";
    }
}
