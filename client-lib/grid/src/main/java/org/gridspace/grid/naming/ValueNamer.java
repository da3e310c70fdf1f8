package org.gridspace.grid.naming;

import java.lang.reflect.Array;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.common.DaemonThreads;
import org.gridspace.common.Texts;
import org.jspecify.annotations.Nullable;

/** Turns a user's object into one short line that is safe to print, whatever its {@code toString()} does. Thread-safe. */
public final class ValueNamer {
    private static final int MAX_LENGTH = 120;
    private static final int KEPT_END = 40;
    private static final int MAX_ITEMS = 8;
    private static final int MAX_DEPTH = 2;
    private static final long TICK_MILLIS = 100;

    /** Counted in ticks rather than in time, so that a pause of this process is not blamed on the object. */
    private final long timeoutTicks;

    /** The classes that are not asked again, because one of their objects has not answered in time. */
    private final Set<Class<?>> slow = ConcurrentHashMap.newKeySet();

    /** Creates a namer that waits a second for each object. */
    public ValueNamer() {
        this(Duration.ofSeconds(1));
    }

    /** Creates a namer that waits for the given time for each object. */
    public ValueNamer(Duration timeout) {
        this.timeoutTicks = timeout.toMillis() / TICK_MILLIS;
    }

    /** Returns the name, or an empty string if the object has none, throws or takes too long. */
    public String nameOf(@Nullable Object value) {
        if (value == null) {
            return "null";
        } else if (value.getClass().isSynthetic() || slow.contains(value.getClass())) {
            return "";
        }
        var naming = new FutureTask<>(() -> textOf(value, 0));
        Thread thread = DaemonThreads.start("gridspace-namer", naming);
        try {
            for (long tick = 0; tick < timeoutTicks && !naming.isDone(); tick++) {
                thread.join(TICK_MILLIS);
            }
            return shortened(naming.get(0, TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            slow.add(value.getClass());
            return "";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        } catch (ExecutionException e) {
            return "";
        }
    }

    private static String textOf(@Nullable Object value, int depth) {
        if (value != null && value.getClass().isArray()) {
            return listed(IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)), depth);
        } else if (value instanceof Collection<?> items) {
            return listed(items.stream(), depth);
        }
        String text = Objects.requireNonNullElse(String.valueOf(value), "");
        return value != null && text.startsWith(value.getClass().getName() + "@") ? "" : text; // that of Object
    }

    private static String listed(Stream<?> items, int depth) {
        if (depth == MAX_DEPTH) {
            return "[...]";
        }
        List<String> texts = items.limit(MAX_ITEMS + 1)
                .map(item -> shortened(textOf(item, depth + 1)))
                .collect(Collectors.toCollection(ArrayList::new));
        if (!texts.isEmpty() && texts.stream().allMatch(String::isEmpty)) {
            return "";
        } else if (texts.size() > MAX_ITEMS) {
            texts.set(MAX_ITEMS, "...");
        }
        return texts.toString();
    }

    /** Keeps both ends of a long text, because paths and commands differ at their ends. */
    public static String shortened(String text) {
        String kept = text.length() <= MAX_LENGTH
                ? text
                : text.substring(0, MAX_LENGTH - KEPT_END - 3) + "..." + text.substring(text.length() - KEPT_END);
        return Texts.cleaned(kept.replace('\n', ' '), MAX_LENGTH).strip();
    }

    /** Returns a label such as "element 39 (broken.jpg)". Leaves out a name that only repeats the number. */
    public static String label(String noun, long number, String name) {
        return noun + " " + number + (name.isEmpty() || name.equals(Long.toString(number)) ? "" : " (" + name + ")");
    }
}
