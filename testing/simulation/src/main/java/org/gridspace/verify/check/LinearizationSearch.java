package org.gridspace.verify.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.gridspace.verify.check.HistoryPartition.Step;
import org.jspecify.annotations.Nullable;

/**
 * Searches depth-first for a valid sequential order of the operations in one {@link HistoryPartition}, skipping states
 * that it has already visited.
 */
final class LinearizationSearch {
    /** The outcome of a search. */
    enum Result {
        POSSIBLE,
        IMPOSSIBLE,
        UNDECIDED
    }

    /** A shuffled search reorders the choices at one in this many states. */
    private static final int SHUFFLE_ONE_IN = 8;

    private final HistoryPartition partition;
    private final ModelState state;
    private final SpaceModel model;
    private final long maxStates;
    private final Set<ModelState.Key> seen = new HashSet<>();
    private final Deque<Frame> frames = new ArrayDeque<>();
    private int farthest = -1;
    private List<Step> stuck = List.of();
    private String stuckDescription = "";
    private final int shuffleSeed;
    private final Random random;
    private final Result result;

    /** A state on the search stack: the mark that restores it and the choices that remain to be tried. */
    private static final class Frame {
        final int mark;
        final List<Object> choices;
        int next;

        Frame(int mark, List<Object> choices) {
            this.mark = mark;
            this.choices = choices;
        }
    }

    /**
     * Runs the search.
     *
     * @param shuffleSeed 0 to try operations in the order of their responses; any other value seeds occasional deviations
     *     from that order
     */
    LinearizationSearch(HistoryPartition partition, long maxStates, int shuffleSeed) {
        this.partition = partition;
        this.shuffleSeed = shuffleSeed;
        this.random = new Random(shuffleSeed);
        this.state = new ModelState(partition);
        this.model = new SpaceModel(partition, state);
        this.maxStates = maxStates;
        this.result = run();
    }

    Result result() {
        return result;
    }

    /** Returns the number of states visited. */
    long states() {
        return seen.size();
    }

    private Result run() {
        if (visit()) {
            return Result.POSSIBLE;
        }
        while (!frames.isEmpty()) {
            Frame frame = frames.getLast();
            state.rollBack(frame.mark);
            if (frame.next == frame.choices.size()) {
                frames.removeLast();
                continue;
            }
            if (seen.size() >= maxStates) {
                return Result.UNDECIDED;
            }
            Object choice = frame.choices.get(frame.next++);
            if (choice instanceof Step step) {
                model.apply(step, true);
            } else {
                model.apply((SpaceModel.HiddenEvent) choice);
            }
            if (visit()) {
                return Result.POSSIBLE;
            }
        }
        return Result.IMPOSSIBLE;
    }

    /**
     * Applies the steps that change nothing and, if the resulting state is new, pushes its choices. Returns
     * {@code true} if all steps are linearized.
     */
    private boolean visit() {
        List<Step> candidates = applyReadOnlySteps();
        if (state.isComplete()) {
            return true;
        }
        if (seen.add(state.key())) {
            frames.addLast(new Frame(state.mark(), choices(candidates)));
        }
        return false;
    }

    /** Applies all possible steps that change nothing, and returns the steps that can come next. */
    private List<Step> applyReadOnlySteps() {
        while (true) {
            List<Step> candidates = candidates();
            boolean changed = false;
            for (Step step : candidates) {
                if (model.changesNothing(step) && model.isPossible(step)) {
                    model.apply(step, true);
                    changed = true;
                }
            }
            if (!changed) {
                return candidates;
            }
        }
    }

    /**
     * Returns the steps that real-time order allows next: those not yet linearized that were invoked before any other
     * such step responded.
     */
    private List<Step> candidates() {
        List<Step> candidates = new ArrayList<>();
        long end = Long.MAX_VALUE;
        for (Step step : partition.steps) {
            if (!state.isDone(step.number)) {
                if (step.invoked() > end) {
                    break;
                }
                candidates.add(step);
                end = Math.min(end, step.responded());
            }
        }
        candidates.sort(Comparator.comparingLong(Step::responded));
        long first = end;
        candidates.removeIf(step -> step.invoked() > first);
        return candidates;
    }

    private List<Object> choices(List<Step> candidates) {
        List<Object> choices = new ArrayList<>();
        Step first = candidates.get(0);
        for (Step step : candidates) {
            if (model.isPossible(step)) {
                choices.add(step);
            }
        }
        boolean canEnableFirst = false;
        for (Step step : candidates) {
            if (!model.isPossible(step)) {
                List<SpaceModel.HiddenEvent> enabling = model.enablingEvents(step, first.operation);
                enabling.removeIf(choices::contains);
                choices.addAll(enabling);
                canEnableFirst |= step == first && !enabling.isEmpty();
            }
        }
        if (state.done() > farthest && !model.isPossible(first) && !canEnableFirst) {
            farthest = state.done();
            stuck = List.copyOf(candidates);
            stuckDescription = describeEntries(first);
        }
        if (shuffleSeed != 0 && choices.size() > 1 && random.nextInt(SHUFFLE_ONE_IN) == 0) {
            Collections.swap(choices, 0, 1 + random.nextInt(choices.size() - 1));
        }
        return choices;
    }

    /** Describes the operation that could not be linearized at the farthest point that the search reached. */
    Violation violation() {
        @Nullable Step first = stuck.isEmpty() ? null : stuck.get(0);
        String what = first == null
                ? "no sequential order of the operations explains the results"
                : "no sequential order explains " + first.operation + "; " + stuckDescription;
        return new Violation(
                Violation.Kind.LINEARIZABILITY,
                what,
                stuck.stream().limit(1).map(step -> step.operation.number()).collect(Collectors.toList()));
    }

    /** Describes the state of the entries that are relevant to a step. */
    private String describeEntries(Step step) {
        List<String> words = new ArrayList<>();
        for (int item = 0; item < partition.items.size(); item++) {
            if (matters(step, item)) {
                words.add("#" + partition.items.get(item).id() + " " + place(state.place(item)));
            }
        }
        return words.isEmpty()
                ? "no matching entry is in the space at that point"
                : "at that point " + words.stream().limit(5).collect(Collectors.joining(", "))
                        + (words.size() > 5 ? ", …" : "");
    }

    private boolean matters(Step step, int item) {
        for (int found : step.items) {
            if (found == item) {
                return true;
            }
        }
        return step.items.length == 0
                && step.operation.action() instanceof org.gridspace.verify.history.RecordedRequest.Match match
                && match.keys().contains(partition.items.get(item).key())
                && state.place(item) == ModelState.PRESENT;
    }

    private String place(int place) {
        if (place == ModelState.ABSENT) {
            return "has not been written yet";
        } else if (place == ModelState.PRESENT) {
            return "is in the space";
        } else if (place == ModelState.ENDED) {
            return "no longer exists";
        } else if (state.holder(place) >= 0) {
            return "is held by transaction t" + partition.transactions.get(state.holder(place)).transaction;
        } else if (state.owner(place) >= 0) {
            return "is an uncommitted write of transaction t"
                    + partition.transactions.get(state.owner(place)).transaction;
        } else if (state.uncertainMatch(place) >= 0) {
            return "may have been taken by op "
                    + partition
                            .uncertainMatches
                            .get(state.uncertainMatch(place))
                            .operation
                            .number();
        }
        return "was taken by op "
                + partition.steps.get(state.taker(place)).operation.number();
    }
}
