package org.gridspace.spring;

import java.util.LinkedHashMap;
import java.util.Map;
import org.gridspace.client.EntryConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * The health of the application's space and consumers, independent of the version of Spring Boot. Immutable.
 *
 * @param status {@code DOWN} if the space is unreachable, a consumer has failed for good or the outbox is stalled, and otherwise {@code UP}
 */
record SpaceHealth(String status, Map<String, Object> details) {
    /** Applies Spring Boot's rule for enabling an indicator, whose own annotation has moved in version 4. */
    static final class Enabled implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Environment properties = context.getEnvironment();
            boolean byDefault = properties.getProperty("management.health.defaults.enabled", Boolean.class, true);
            return properties.getProperty("management.health.gridspace.enabled", Boolean.class, byDefault);
        }
    }

    /** Does not block. */
    static SpaceHealth of(
            GridConnection connection, Declarations declarations, @Nullable OutboxRelay outbox, long nowNanos) {
        Map<String, EntryConsumer.State> states = new LinkedHashMap<>();
        declarations.all().forEach(each -> states.merge(each.name(), each.state(), SpaceHealth::worse));
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("space", connection.name());
        boolean isConnected = connection.isConnected();
        if (!isConnected) {
            details.put("error", String.valueOf(connection.unavailable().getMessage()));
        }
        details.put("listeners", states);
        boolean isStalled = outbox != null && outbox.isStalled(nowNanos);
        if (isStalled) {
            details.put("outbox", "cannot relay its rows; the log has the reason");
        }
        boolean isUp = isConnected && !isStalled && !states.containsValue(EntryConsumer.State.FAILED);
        return new SpaceHealth(isUp ? "UP" : "DOWN", details);
    }

    private static EntryConsumer.State worse(EntryConsumer.State one, EntryConsumer.State other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}
