package org.gridspace.spring;

import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_SUPPORTS;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs random programs of nested transactions, savepoints and callbacks, any of which can throw, and predicts the effect of their calls
 * of the outbox. A call in a transaction also stores a row of work, so that the database itself tells what has committed.
 */
final class RandomTransactions {
    private static final int DEPTH = 4;
    private static final List<Integer> PROPAGATIONS = List.of(
            PROPAGATION_REQUIRED,
            PROPAGATION_REQUIRED,
            PROPAGATION_REQUIRES_NEW,
            PROPAGATION_NESTED,
            PROPAGATION_SUPPORTS,
            PROPAGATION_NOT_SUPPORTED);

    private final Managers managers;
    private final Consumer<String> outbox;
    private final Consumer<String> work;
    private final List<Call> calls = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private Random random;
    private int seed;

    /** The manager of the outbox's database, and two of another database, of which the outbox does not observe the last. */
    record Managers(
            PlatformTransactionManager own,
            PlatformTransactionManager foreign,
            PlatformTransactionManager unobserved) {}

    /** The state of the transaction of the outbox's database. */
    private enum Own {
        NONE,
        OPEN,
        ENDED
    }

    /** What a call does unless that transaction is open. */
    private enum Otherwise {
        RETURNS,
        MAY_THROW,
        THROWS
    }

    /** A transaction or savepoint of the outbox's database. */
    private static final class Unit {
        boolean isRolledBack;
    }

    /** A place in a program. Its path names the scopes and callbacks around it. */
    private record Place(String path, Own own, Otherwise otherwise, List<Unit> units) {
        Place in(String scope, Otherwise inside) {
            return new Place(path + " > " + scope, own, inside, units);
        }

        Place with(Own inside, List<Unit> enclosing) {
            return new Place(path, inside, otherwise, enclosing);
        }
    }

    /** The places at which the callbacks of the current scope run. */
    private record Callbacks(Place beforeEnd, Place afterEnd) {}

    private record Call(String name, Place place) {}

    private static final class PlannedFailure extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    RandomTransactions(Managers managers, Consumer<String> outbox, Consumer<String> work) {
        this.managers = managers;
        this.outbox = outbox;
        this.work = work;
    }

    void run(int programSeed) {
        seed = programSeed;
        random = new Random(seed);
        var start = new Place("seed " + seed, Own.NONE, Otherwise.RETURNS, List.of());
        for (int scopes = 0; scopes < 2; scopes++) {
            scope(start, new Callbacks(start, start), 0, false);
        }
    }

    /** Returns what has gone wrong, given the work that has committed and the calls that have taken effect. */
    List<String> violations(Set<String> committed, List<String> effects) {
        List<String> unexplained = new ArrayList<>(effects);
        for (Call call : calls) {
            boolean isExpected = call.place.own != Own.OPEN
                    || committed.contains(call.name)
                            && call.place.units.stream().noneMatch(unit -> unit.isRolledBack);
            if (unexplained.remove(call.name) != isExpected) {
                violations.add((isExpected ? "lost: " : "not undone: ") + call.place.path);
            }
        }
        unexplained.forEach(name -> violations.add("repeated, or has thrown: " + name));
        return violations;
    }

    private void steps(Place place, Callbacks callbacks, int depth) {
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            switch (depth < DEPTH ? random.nextInt(3) : 0) {
                case 0 -> call(place);
                case 1 -> scope(place, callbacks, depth, random.nextInt(4) == 0);
                default -> addCallback(callbacks, depth);
            }
        }
        if (random.nextInt(6) == 0) {
            throw new PlannedFailure();
        }
    }

    private void call(Place place) {
        String name = "seed " + seed + ", call " + random.nextLong();
        Otherwise expected = place.own == Own.OPEN ? Otherwise.RETURNS : place.otherwise;
        try {
            outbox.accept(name);
        } catch (RuntimeException e) {
            if (expected == Otherwise.RETURNS || !(e instanceof IllegalStateException)) {
                violations.add(e + ": " + place.path);
            }
            return;
        }
        calls.add(new Call(name, place));
        if (expected == Otherwise.THROWS) {
            violations.add("not refused: " + place.path);
        } else if (place.own == Own.OPEN) {
            work.accept(name);
        }
    }

    private void scope(Place place, Callbacks callbacks, int depth, boolean passesFailure) {
        try {
            switch (random.nextInt(8)) {
                case 0 -> foreignScope(managers.foreign, place, Otherwise.RETURNS, depth);
                case 1 -> foreignScope(managers.unobserved, place, Otherwise.MAY_THROW, depth);
                default -> ownScope(place, callbacks, depth);
            }
        } catch (PlannedFailure | TransactionException e) {
            if (passesFailure) {
                throw e;
            }
        }
    }

    private void foreignScope(PlatformTransactionManager manager, Place outside, Otherwise afterEnd, int depth) {
        Place inside = outside.in(afterEnd == Otherwise.RETURNS ? "foreign" : "unobserved", Otherwise.THROWS);
        var callbacks = new Callbacks(inside, inside.in("ended", afterEnd));
        execute(manager, PROPAGATION_REQUIRES_NEW, new Unit(), status -> steps(inside, callbacks, depth + 1));
    }

    private void ownScope(Place outside, Callbacks outer, int depth) {
        int propagation = PROPAGATIONS.get(random.nextInt(PROPAGATIONS.size()));
        String name = "propagation " + propagation;
        var unit = new Unit();
        execute(managers.own, propagation, unit, status -> {
            Place inside;
            Place afterEnd;
            if (status.isNewTransaction()) {
                inside = outside.in(name, Otherwise.RETURNS).with(Own.OPEN, List.of(unit));
                afterEnd = inside.with(Own.ENDED, List.of());
            } else if (!status.hasTransaction()) {
                boolean suspends = outside.own != Own.NONE || status.isNewSynchronization();
                Otherwise freed =
                        outside.path.matches(".*(foreign|unobserved).*") ? Otherwise.MAY_THROW : Otherwise.RETURNS;
                inside = outside.in(name, suspends ? freed : outside.otherwise).with(Own.NONE, List.of());
                afterEnd = inside;
            } else if (status.hasSavepoint()) {
                inside = outside.in(name, Otherwise.THROWS)
                        .with(
                                outside.own,
                                Stream.concat(outside.units.stream(), Stream.of(unit))
                                        .toList());
                afterEnd = inside;
            } else {
                inside = outside.in(name, status.isNewSynchronization() ? Otherwise.THROWS : outside.otherwise);
                afterEnd = inside.in("ended", Otherwise.MAY_THROW);
            }
            steps(inside, status.isNewSynchronization() ? new Callbacks(inside, afterEnd) : outer, depth + 1);
        });
    }

    private void execute(
            PlatformTransactionManager manager, int propagation, Unit unit, Consumer<DefaultTransactionStatus> body) {
        var template = new TransactionTemplate(manager);
        template.setPropagationBehavior(propagation);
        template.executeWithoutResult(status -> {
            unit.isRolledBack = true; // unless the body returns
            body.accept((DefaultTransactionStatus) status);
            unit.isRolledBack = random.nextInt(8) == 0;
            if (unit.isRolledBack) {
                status.setRollbackOnly();
            }
        });
    }

    /** A {@code TransactionalEventListener} runs in {@code beforeCommit} or {@code afterCompletion}. */
    private void addCallback(Callbacks callbacks, int depth) {
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            return;
        }
        String phase = List.of("beforeCommit", "beforeCompletion", "afterCommit", "afterCompletion")
                .get(random.nextInt(4));
        Place place = phase.startsWith("before") ? callbacks.beforeEnd : callbacks.afterEnd;
        int order = random.nextBoolean() ? Integer.MIN_VALUE : Integer.MAX_VALUE;
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            private void reach(String current) {
                if (current.equals(phase)) {
                    steps(place.in(phase, place.otherwise), callbacks, depth + 1);
                }
            }

            @Override
            public int getOrder() {
                return order;
            }

            @Override
            public void beforeCommit(boolean readOnly) {
                reach("beforeCommit");
            }

            @Override
            public void beforeCompletion() {
                reach("beforeCompletion");
            }

            @Override
            public void afterCommit() {
                reach("afterCommit");
            }

            @Override
            public void afterCompletion(int status) {
                reach("afterCompletion");
            }
        });
    }
}
