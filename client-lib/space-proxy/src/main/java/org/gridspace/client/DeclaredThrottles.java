package org.gridspace.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.gridspace.wire.ClaimRequest.Throttle.Kind;

/**
 * Remembers the limits and pauses that a program has set, so that its consumers obey them in a space that replaces the present one.
 * Thread-safe.
 */
final class DeclaredThrottles {
    private record Subject(String className, Kind kind) {}

    private record Setting(UUID space, int claims, long periodMillis) {}

    @GuardedBy("this")
    private final Map<Subject, Setting> settings = new LinkedHashMap<>();

    /** Records a change that a space has confirmed. */
    synchronized void record(UUID space, String className, Kind kind, int claims, long periodMillis) {
        if (kind == Kind.PAUSE || (kind == Kind.LIMIT && claims > 0)) {
            settings.put(new Subject(className, kind), new Setting(space, claims, periodMillis));
        } else {
            settings.remove(new Subject(className, kind == Kind.RESUME ? Kind.PAUSE : kind));
        }
    }

    /** Repeats the settings that were made in another space, and returns once the given one has them all. Reports each. */
    synchronized void repeatIn(RemoteSpace space, Consumer<String> log) {
        for (Map.Entry<Subject, Setting> each : List.copyOf(settings.entrySet())) {
            Setting setting = each.getValue();
            if (!setting.space().equals(space.address().spaceId())) {
                new ClaimOperations(space.typed())
                        .throttle(
                                each.getKey().className(),
                                each.getKey().kind(),
                                setting.claims(),
                                setting.periodMillis());
                log.accept("has repeated this program's " + (each.getKey().kind() == Kind.PAUSE ? "pause" : "limit")
                        + " of " + each.getKey().className() + " in the new space");
            }
        }
    }
}
