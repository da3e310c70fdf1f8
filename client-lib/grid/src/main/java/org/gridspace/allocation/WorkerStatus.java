package org.gridspace.allocation;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.OfferedJava;
import org.gridspace.job.Owner;
import org.jspecify.annotations.Nullable;

/**
 * The claims with which a worker asks to be called to spaces. They are not verified. Immutable.
 *
 * @param attributes the worker's registration attributes; only those that affect its calls are kept
 * @param weights the worker's weights other than 1, by {@linkplain Owner#isCalled owner name}; only the highest are kept
 * @param home the space of the worker's own node, which it serves without a call; null if there is none
 * @param isBusy whether all slots have been occupied for a while
 * @param idleSpaces the spaces to which the worker has been called, but from which it gets no tasks
 */
public record WorkerStatus(
        UUID id,
        Map<String, String> attributes,
        Map<String, Integer> weights,
        @Nullable UUID home,
        boolean isBusy,
        Set<UUID> idleSpaces) {
    /** The number of slots that one call stands for at most, which limits the effect of a false claim. */
    private static final int SLOTS_PER_CALL = 4;

    private static final int MIN_CALLS = 4;
    private static final int MAX_CALLS = 16;
    private static final int MAX_LISTED = 24;

    /** The room for about 25 Java versions, each of which is compared with every want. */
    private static final int MAX_JAVA_CHARS = 384;

    private static final String SLOTS = "slots";
    private static final String ID = "id";
    private static final String WEIGHTS = "weights";
    private static final String HOME = "home";
    private static final String BUSY = "busy";
    private static final String IDLE_SPACES = "idle-spaces";
    private static final Pattern WEIGHT = Pattern.compile("([^\\s=]{1,64})=([1-9]\\d{0,6})");
    private static final List<String> ATTRIBUTES = List.of(
            SLOTS,
            "owner",
            Owner.ATTRIBUTE,
            OfferedJava.ATTRIBUTE,
            JobNeeds.LABELS,
            JobNeeds.MEMORY,
            JobNeeds.OWNERS_MEMORY,
            JobNeeds.RESTING);

    /** Copies the collections, and limits their sizes. */
    public WorkerStatus {
        attributes = relevant(attributes);
        weights = weights.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue()
                        .reversed()
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(MAX_LISTED)
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
        idleSpaces = idleSpaces.stream().sorted().limit(MAX_LISTED).collect(Collectors.toUnmodifiableSet());
    }

    private static Map<String, String> relevant(Map<String, String> all) {
        Map<String, String> kept = new HashMap<>(all);
        kept.keySet().retainAll(ATTRIBUTES);
        kept.replace(JobNeeds.RESTING, "true"); // the reason is long, and changes often
        kept.computeIfPresent(
                OfferedJava.ATTRIBUTE, (name, text) -> text.substring(0, Math.min(text.length(), MAX_JAVA_CHARS)));
        return Map.copyOf(kept);
    }

    /** Returns the number of spaces to which one allocator calls a worker with the given number of slots at most. */
    public static int maxCalls(int slots) {
        return Math.max(MIN_CALLS, Math.min(MAX_CALLS, (slots + SLOTS_PER_CALL - 1) / SLOTS_PER_CALL));
    }

    /** Returns {@link #maxCalls(int)} for this worker. */
    public int maxCalls() {
        return maxCalls(countedSlots());
    }

    /** Returns the number of slots that count towards the owners' shares. */
    int countedSlots() {
        return (int) Math.max(1, Math.min(MAX_CALLS * SLOTS_PER_CALL, JobNeeds.number(attributes, SLOTS)));
    }

    /** Returns a copy with another load. */
    public WorkerStatus withLoad(boolean isNowBusy, Set<UUID> nowIdle) {
        return new WorkerStatus(id, attributes, weights, home, isNowBusy, nowIdle);
    }

    /** Returns the status as the parameters of a subscription at a tracker. */
    public Map<String, String> toParameters() {
        Map<String, String> all = new HashMap<>(attributes);
        all.put(ID, id.toString());
        all.put(HOME, home == null ? "" : home.toString());
        all.put(BUSY, Boolean.toString(isBusy));
        all.put(IDLE_SPACES, idleSpaces.stream().map(UUID::toString).sorted().collect(Collectors.joining(" ")));
        all.put(
                WEIGHTS,
                weights.entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .filter(WEIGHT.asMatchPredicate())
                        .sorted()
                        .collect(Collectors.joining(" ")));
        return all;
    }

    /**
     * Parses the output of {@link #toParameters}. Unknown parameters and malformed weights are ignored.
     *
     * @throws IllegalArgumentException if an ID is missing or malformed
     */
    public static WorkerStatus of(Map<String, String> parameters) {
        String home = parameters.getOrDefault(HOME, "");
        return new WorkerStatus(
                UUID.fromString(parameters.getOrDefault(ID, "")),
                parameters,
                words(parameters, WEIGHTS).stream()
                        .map(WEIGHT::matcher)
                        .filter(Matcher::matches)
                        .collect(Collectors.toMap(
                                each -> each.group(1), each -> Integer.parseInt(each.group(2)), Math::max)),
                home.isEmpty() ? null : UUID.fromString(home),
                Boolean.parseBoolean(parameters.get(BUSY)),
                words(parameters, IDLE_SPACES).stream().map(UUID::fromString).collect(Collectors.toSet()));
    }

    private static List<String> words(Map<String, String> parameters, String name) {
        return Arrays.stream(parameters.getOrDefault(name, "").split(" "))
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
