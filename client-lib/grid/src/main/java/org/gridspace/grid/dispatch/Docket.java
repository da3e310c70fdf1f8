package org.gridspace.grid.dispatch;

import java.math.BigDecimal;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.failure.TaskFailed;
import org.gridspace.job.AttestedResultEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.Scheduling;

/** The tasks of a job that haven't ended, and what is done next about each. */
final class Docket implements Grants.Listener {
    /** So many may have been looked at and still want a worker: who is fast runs no further ahead of those who check him. */
    private static final int MOST_WANTING = 200;

    private final Scheduling terms;
    private final Roll roll;
    private final Checks checks;
    private final Grants grants;
    private final Executor turn;
    private final LongSupplier clock;
    private final Random luck = new SecureRandom();
    private final Map<Integer, Case> all = new HashMap<>();

    /** In the order of their submission. */
    private final Deque<Case> fresh = new ArrayDeque<>();

    private final Set<Case> begun = new LinkedHashSet<>();
    private final Set<Case> wanting = new LinkedHashSet<>();

    /** @param clock in milliseconds */
    Docket(Function<Grants.Listener, Grants> newGrants, Scheduling terms, Executor turn, LongSupplier clock) {
        this.terms = terms;
        this.roll = new Roll(terms.needs().slots());
        this.checks = new Checks(terms.needs().quorum());
        this.grants = newGrants.apply(this);
        this.turn = turn;
        this.clock = clock;
    }

    Roll roll() {
        return roll;
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    void add(Errand errand) {
        var task = new Case(errand, terms, clock.getAsLong());
        all.put(task.number(), task);
        fresh.add(task);
    }

    /** Grants what can be granted. */
    void grant() {
        for (Iterator<Case> each = wanting.iterator(); each.hasNext() && roll.hasRoom(); ) {
            if (serve(each.next())) {
                each.remove();
            }
        }
        while (!fresh.isEmpty() && wanting.size() < MOST_WANTING && roll.hasRoom()) {
            Case task = fresh.remove();
            if (!task.isOver()) {
                begun.add(task);
                if (!serve(task)) {
                    wanting.add(task);
                }
            }
        }
    }

    /** Answers whether it wants no more. */
    private boolean serve(Case task) {
        while (task.wantsGrant() && !task.isSplit()) {
            Predicate<Candidate> elsewhere = worker -> task.mayGoTo(worker) && !task.hasFailedAt(worker);
            Roll.Choice choice = roll.pick(roll.has(elsewhere) ? elsewhere : task::mayGoTo);
            if (choice == null) {
                return false;
            }
            task.errand().note("granted to " + choice.worker() + ", " + choice.why());
            choice.worker().grant();
            task.granted(grants.write(task, choice.worker(), clock.getAsLong()));
        }
        return true;
    }

    /** Looks at what time and the offers have changed. */
    void reconsider() {
        long now = clock.getAsLong();
        while (!fresh.isEmpty() && (fresh.element().isOver() || fresh.element().isLate(now))) {
            giveUpIfLate(fresh.remove(), now);
        }
        for (Case task : List.copyOf(begun)) {
            giveUpIfLate(task, now);
            if (!task.isOver() && task.isHopeless(now, roll.has(task::mayGoTo))) {
                checks.undecided();
                fail(
                        task,
                        "has no quorum of " + terms.needs().quorum() + ": " + task.votes()
                                + ". If its result may differ from run to run, give quorum a function that compares");
            }
            task.grants().stream().filter(grant -> !grant.isAnswered()).forEach(grant -> reconsider(task, grant, now));
        }
    }

    private void giveUpIfLate(Case task, long now) {
        if (!task.isOver() && task.isLate(now)) {
            String where = task.grants().isEmpty()
                    ? "waited for a worker"
                    : "was with " + task.grants().get(0).to();
            fail(
                    task,
                    "has missed its deadline of " + seconds(Objects.requireNonNull(terms.deadline())) + " s, and "
                            + where);
        }
    }

    private static String seconds(Duration time) {
        return BigDecimal.valueOf(time.toMillis(), 3).stripTrailingZeros().toPlainString();
    }

    private void fail(Case task, String why) {
        task.errand().note(why);
        end(task, true);
        task.errand().fail(new TaskFailed("task " + task.number() + " " + why));
    }

    private void reconsider(Case task, Grant grant, long now) {
        grants.renewIfDue(task, grant, now);
        if (task.isOver() || !grant.to().isWilling()) {
            grants.recall(task, grant, true, "offers no more");
        } else if (fresh.isEmpty() && roll.hasIdle(task::mayGoTo) && grant.looks(now)) {
            grants.recall(task, grant, false, "hadn't begun, and another is idle");
        }
        boolean mayCopy = terms.needs().quorum() > 1
                || terms.secondCopies() && task.errand().mayBeCopied();
        if (mayCopy
                && !task.isOver()
                && !grant.isSlow()
                && fresh.isEmpty()
                && roll.isSlow(grant.ageMillis(now))
                && roll.hasIdle(task::mayGoTo)) {
            grant.markSlow();
            task.errand().note("gets a second copy: " + grant.to() + " has had it for " + grant.ageMillis(now) + " ms");
            wanting.add(task);
        }
    }

    @Override
    public void gone(Case task, Grant grant, String why) {
        if (!grant.isAnswered() && leave(task, grant)) {
            grant.to().gaveBack(!task.isOver());
            if (!task.isOver()) {
                task.errand().note("taken back from " + grant.to() + ", which " + why);
                wanting.add(task);
            }
        }
    }

    @Override
    public void refused(Case task, Grant grant, Throwable why) {
        if (leave(task, grant)) {
            grant.to().gaveBack(false);
            if (!task.isOver()) {
                end(task, true);
                task.errand().fail(why);
            }
        }
    }

    private boolean leave(Case task, Grant grant) {
        boolean was = task.grants().remove(grant);
        grant.stopRecalling();
        forgetIfDone(task);
        return was;
    }

    private void forgetIfDone(Case task) {
        if (task.isOver() && task.grants().isEmpty()) {
            all.remove(task.number());
            begun.remove(task);
            grants.forget(task);
        }
    }

    /** A result has come; false if nobody has a use for it. */
    boolean arrived(ResultEntry result) {
        Case task = all.get(result.number);
        Grant grant = task == null
                ? null
                : task.grants().stream()
                        .filter(each -> isAnswer(result, each))
                        .findFirst()
                        .orElse(null);
        if (task == null || grant == null) {
            return false;
        }
        checks.ran();
        grant.markAnswered();
        if (task.isOver()) {
            grant.to().gaveBack(false);
            leave(task, grant);
            return false;
        }
        roll.answered(grant.to(), grant.ageMillis(clock.getAsLong()));
        task.errand().read(result).thenAcceptAsync(vote -> voted(task, grant, vote), turn);
        return true;
    }

    private boolean isAnswer(ResultEntry result, Grant grant) {
        return !grant.isAnswered()
                && grant.to().worker().equals(result.worker)
                && (terms.needs().quorum() == 1
                        || AttestedResultEntry.isOf(grant.to().reputation().owner(), result));
    }

    @SuppressWarnings(
            "checkstyle:IllegalCatch") // the job's function may throw what it likes: that is the end of this task alone
    private void voted(Case task, Grant grant, Vote vote) {
        leave(task, grant);
        if (task.isOver()) {
            return;
        }
        Throwable failure = vote.failure();
        task.errand().note(failure == null ? "returned at " + grant.to() : "failed at " + grant.to() + ": " + failure);
        List<Case.Ballot> agreeing;
        try {
            agreeing = task.count(new Case.Ballot(grant.to(), vote), luck.nextDouble());
        } catch (RuntimeException | Error e) {
            end(task, true);
            task.errand().fail(new TaskFailed("the results of task " + task.number() + " can't be compared: " + e, e));
            return;
        }
        int retry = agreeing.isEmpty() || failure == null || failure instanceof CancellationException
                ? 0
                : task.retry(grant.to());
        if (retry > 0) {
            task.errand().note("is run again: retry " + retry + " of " + terms.retries());
        }
        if (retry > 0 || agreeing.isEmpty()) {
            wanting.add(task);
        } else {
            decide(task, agreeing);
        }
    }

    private void decide(Case task, List<Case.Ballot> agreeing) {
        List<Case.Ballot> outvoted = task.outvotedBy(agreeing);
        if (terms.needs().quorum() > 1) {
            checks.decided(agreeing, outvoted);
            outvoted.forEach(ballot -> task.errand().note(ballot.from() + " was outvoted"));
            task.errand()
                    .note(
                            agreeing.size() == 1
                                    ? "believed unchecked, for its worker's good record"
                                    : agreeing.size() + " owners agree");
        }
        end(task, true);
        task.errand().end(agreeing.stream().map(Case.Ballot::vote).toList());
    }

    /** Nobody waits for that task any more. */
    void end(int number, boolean stops) {
        Case task = all.get(number);
        if (task != null && !task.isOver()) {
            end(task, stops);
        }
    }

    private void end(Case task, boolean stops) {
        task.markOver();
        wanting.remove(task);
        if (stops && !task.grants().isEmpty()) {
            grants.stop(task);
        }
        task.grants().forEach(grant -> grants.recall(task, grant, true, "needn't run it"));
        forgetIfDone(task);
    }

    /** Ends those that were never granted, and answers their numbers. */
    Set<Integer> endUnbegun() {
        List<Case> never = all.values().stream()
                .filter(task -> !task.hasBegun() && !task.isOver())
                .toList();
        never.forEach(task -> end(task, false));
        return never.stream().map(Case::number).collect(Collectors.toSet());
    }

    /** The job is over. */
    CompletableFuture<?> clear() {
        return grants.clear(begun);
    }

    /** What was checked and found; nothing without a quorum. */
    List<String> checked() {
        return terms.needs().quorum() == 1
                ? List.of()
                : Stream.concat(Stream.of(checks.toString()), roll.ownerLines().stream())
                        .toList();
    }
}
