package org.gridspace.server.engine.entries;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.wire.ClaimRequest;

/**
 * Stores which classes are paused or have a limit on claims per time, by class name. A row also binds the subclasses. A limit
 * is a token bucket. An empty bucket reopens only in {@link #reopen}, so that the caller can serve the oldest claims first.
 */
public final class ThrottleTable {
    /** The largest number of classes that are paused or limited. */
    public static final int MAX_CLASSES = 1024;

    private final TreeMap<String, Row> rows = new TreeMap<>();
    private long nextTokenMillis = SpaceTime.NEVER;
    private final Set<String> opened = new TreeSet<>();

    /**
     * The state of one class name.
     *
     * @param claims the size of the bucket, which fills once per period; 0 for no limit
     * @param credit the tokens at {@code atMillis}, multiplied by the period so that the number is whole
     */
    public record Row(boolean isPaused, int claims, long periodMillis, long credit, long atMillis) {
        static final Row NONE = new Row(false, 0, 0, 0, 0);

        /** Returns whether the numbers are in range. */
        public boolean isValid() {
            return ClaimRequest.Throttle.isValid(claims, periodMillis)
                    && credit >= 0
                    && credit <= claims * periodMillis
                    && atMillis >= 0;
        }

        boolean isEmpty() {
            return claims > 0 && credit < periodMillis;
        }

        long nextTokenMillis() {
            return isEmpty() ? atMillis + (periodMillis - credit + claims - 1) / claims : SpaceTime.NEVER;
        }

        Row withOneMoreToken() {
            return new Row(
                    isPaused, claims, periodMillis, Math.min(claims * periodMillis, credit + periodMillis), atMillis);
        }

        /** Returns the row after some time has passed and some tokens have been spent. */
        Row after(long elapsedMillis, int tokens, long nowMillis) {
            long full = Math.min(
                    claims * periodMillis, credit + claims * Math.min(periodMillis, Math.max(0, elapsedMillis)));
            return new Row(isPaused, claims, periodMillis, full - tokens * periodMillis, nowMillis);
        }
    }

    /** Returns whether no class is paused or limited. */
    public boolean isEmpty() {
        return rows.isEmpty();
    }

    /** Returns a copy of the rows, sorted by class name. */
    public Map<String, Row> freeze() {
        return new TreeMap<>(rows);
    }

    /** Sets a row. Returns false if there are too many. */
    public boolean put(String className, Row row) {
        if (!row.isPaused() && row.claims() == 0) {
            rows.remove(className);
        } else if (rows.size() < MAX_CLASSES || rows.containsKey(className)) {
            rows.put(className, row);
        } else {
            return false;
        }
        findNextToken();
        return true;
    }

    private void findNextToken() {
        nextTokenMillis =
                rows.values().stream().mapToLong(Row::nextTokenMillis).min().orElse(SpaceTime.NEVER);
    }

    /** Pauses or resumes a class, which keeps its limit. Returns false if there are too many rows. */
    public boolean setPaused(String className, boolean isPaused) {
        Row old = rows.getOrDefault(className, Row.NONE);
        opened.add(className);
        return put(className, new Row(isPaused, old.claims(), old.periodMillis(), old.credit(), old.atMillis()));
    }

    /**
     * Sets a valid limit. A changed limit keeps the whole tokens that are left, so that no declaration grants a burst.
     * Returns false if there are too many rows.
     */
    public boolean limit(ClaimRequest.Throttle request, long nowMillis) {
        Row old = rows.getOrDefault(request.className(), Row.NONE);
        opened.add(request.className());
        if (request.claims() == old.claims() && request.periodMillis() == old.periodMillis()) {
            return true;
        }
        long period = request.claims() == 0 ? 0 : request.periodMillis();
        long tokens = old.claims() == 0
                ? request.claims()
                : Math.min(
                        request.claims(),
                        old.after(nowMillis - old.atMillis(), 0, nowMillis).credit() / old.periodMillis());
        return put(request.className(), new Row(old.isPaused(), request.claims(), period, tokens * period, nowMillis));
    }

    /** Returns whether a request would set a higher limit than the present one, or remove it. */
    public boolean isRaisedBy(ClaimRequest.Throttle request) {
        Row old = rows.getOrDefault(request.className(), Row.NONE);
        return old.claims() > 0
                && (request.claims() == 0
                        || request.claims() * old.periodMillis() > old.claims() * request.periodMillis());
    }

    public boolean isPaused(TypeNode type) {
        return anyRow(type, Row::isPaused);
    }

    public boolean isLimited(TypeNode type) {
        return anyRow(type, row -> row.claims() > 0);
    }

    /** Returns whether no entry of the type may be claimed now. */
    public boolean isClosed(TypeNode type) {
        return anyRow(type, row -> row.isPaused() || row.isEmpty());
    }

    private boolean anyRow(TypeNode type, Predicate<Row> condition) {
        List<EntryType.Level> levels = type.type().levels();
        for (int i = 0; !rows.isEmpty() && i < levels.size(); i++) {
            if (condition.test(rows.getOrDefault(levels.get(i).className(), Row.NONE))) {
                return true;
            }
        }
        return false;
    }

    /** Takes a token from each limit of a type that is not closed. */
    public void spend(TypeNode type, long nowMillis) {
        List<EntryType.Level> levels = type.type().levels();
        for (int i = 0; !rows.isEmpty() && i < levels.size(); i++) {
            Row row = rows.getOrDefault(levels.get(i).className(), Row.NONE);
            if (row.claims() > 0 && !row.isEmpty()) {
                Row spent = row.after(nowMillis - row.atMillis(), 1, nowMillis);
                rows.put(levels.get(i).className(), spent);
                nextTokenMillis = Math.min(nextTokenMillis, spent.nextTokenMillis());
            }
        }
    }

    /** Returns the token of a claim to each limit of its type. */
    public void refund(TypeNode type) {
        for (EntryType.Level level : type.type().levels()) {
            Row row = rows.getOrDefault(level.className(), Row.NONE);
            if (row.claims() > 0) {
                rows.put(level.className(), row.withOneMoreToken());
                opened.add(level.className());
            }
        }
        findNextToken();
    }

    /** Returns the time at which an empty bucket next has a token. */
    public long nextDeadlineMillis() {
        return nextTokenMillis;
    }

    /** Fills the empty buckets that have a token by now. Returns the class names that may have opened since the last call. */
    public List<String> reopen(long nowMillis) {
        if (nextTokenMillis <= nowMillis) {
            for (Map.Entry<String, Row> each : rows.entrySet()) {
                Row row = each.getValue();
                if (row.nextTokenMillis() <= nowMillis) {
                    each.setValue(row.after(nowMillis - row.atMillis(), 0, nowMillis));
                    opened.add(each.getKey());
                }
            }
            findNextToken();
        }
        if (opened.isEmpty()) {
            return List.of();
        }
        List<String> names = List.copyOf(opened);
        opened.clear();
        return names;
    }

    /** Lets time pass for the buckets alone. */
    void age(long millis) {
        rows.replaceAll((name, row) -> row.after(millis, 0, row.atMillis()));
        findNextToken();
        opened.addAll(rows.keySet());
    }
}
