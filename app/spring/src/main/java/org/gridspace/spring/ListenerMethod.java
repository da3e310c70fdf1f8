package org.gridspace.spring;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.EntryHandler;
import org.gridspace.client.Query;
import org.gridspace.client.Retry;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.codec.ConditionText;
import org.gridspace.common.DurationParser;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.BridgeMethodResolver;
import org.springframework.util.ReflectionUtils;

/**
 * A method with {@link SpaceListener}, as the query, options and handler of a consumer. Immutable.
 *
 * @param name names the method in messages, health and metrics
 */
record ListenerMethod(
        String name, Method method, Query<?> query, Set<ConditionText> conditions, ConsumeOptions options) {
    private static final Duration DEFAULT_RETRY = Duration.ofDays(1);

    /**
     * Checks a method and its annotation.
     *
     * @param placeholders replaces the placeholders in an attribute
     * @throws StartRefused with the name of the method, if it cannot be a listener
     */
    static ListenerMethod of(
            String bean,
            ListenerSignature signature,
            Method method,
            SpaceListener listener,
            UnaryOperator<String> placeholders,
            @Nullable Duration grace) {
        try {
            Class<?> entry = signature.entryClass(method);
            Query<?> query = Query.of(entry);
            List<ConditionText> conditions = Stream.of(listener.where())
                    .map(placeholders)
                    .map(ListenerQuery::parse)
                    .toList();
            for (ConditionText condition : conditions) {
                query = ListenerQuery.where(query, condition);
            }
            query = grouped(
                    query,
                    placeholders.apply(listener.oneAtATime()),
                    listener.atATime(),
                    placeholders.apply(listener.per()));
            var options = ConsumeOptions.builder()
                    .threads(listener.threads())
                    .retry(retry(listener.attempts(), placeholders.apply(listener.retryFor())));
            if (!listener.claimAhead()) { // otherwise the system property decides
                options.claimAhead(false);
            }
            String timeout = placeholders.apply(listener.timeout());
            if (!timeout.isEmpty()) {
                options.timeout(DurationParser.parse(timeout));
            }
            return new ListenerMethod(
                    bean + "." + method.getName() + "(" + entry.getSimpleName() + ")",
                    method,
                    query,
                    Set.copyOf(conditions),
                    (grace == null ? options : options.grace(grace)).build());
        } catch (IllegalArgumentException e) {
            throw invalid(signature.type().getName() + "." + method.getName(), e.getMessage(), e);
        }
    }

    private static Query<?> grouped(Query<?> query, String oneAtATime, int atATime, String per) {
        if (atATime == 0 && per.isEmpty()) {
            return oneAtATime.isEmpty() ? query : query.oneAtATime(oneAtATime);
        } else if (atATime == 0 || per.isEmpty() || !oneAtATime.isEmpty()) {
            throw new IllegalArgumentException("set either oneAtATime, or both atATime and per");
        }
        return query.atATime(atATime, per);
    }

    /** Returns whether the conditions show that this listener and another one select common entries. */
    boolean competesWith(ListenerMethod other) {
        Class<?> own = query.type();
        Class<?> its = other.query.type();
        return (own.isAssignableFrom(its) || its.isAssignableFrom(own))
                && (fields().containsAll(other.fields()) || other.fields().containsAll(fields()))
                && conditions.stream()
                        .noneMatch(
                                one -> other.conditions.stream().anyMatch(two -> ListenerQuery.exclude(own, one, two)));
    }

    private List<String> fields() {
        return conditions.stream().map(ConditionText::field).toList();
    }

    /** Returns the exception that stops the start because of a listener. */
    static StartRefused invalid(String listener, @Nullable String reason, @Nullable Throwable cause) {
        return new StartRefused("invalid @SpaceListener on " + listener + ": " + reason, cause);
    }

    private static Retry retry(int attempts, String period) {
        if (attempts == 0) {
            return Retry.during(period.isEmpty() ? DEFAULT_RETRY : DurationParser.parse(period));
        } else if (!period.isEmpty()) {
            throw new IllegalArgumentException("set either attempts or retryFor");
        }
        return Retry.attempts(attempts);
    }

    /** Returns a handler that calls the method through the bean's proxy, so that {@code @Transactional} applies. */
    EntryHandler<Object> handler(Object bean, ObservationRegistry observations) {
        Method invocable = invocableOn(bean);
        ReflectionUtils.makeAccessible(invocable);
        Set<Class<?>> traced = ConcurrentHashMap.newKeySet();
        return entry -> {
            try {
                return results(Observation.createNotStarted("gridspace.listener", observations)
                        .contextualName(name)
                        .lowCardinalityKeyValue("listener", name)
                        .observeChecked(() -> invoke(invocable, bean, entry)));
            } catch (Exception e) {
                traceOnce(e, traced);
                throw e;
            }
        };
    }

    private Method invocableOn(Object bean) {
        if (AopUtils.isCglibProxy(bean) && Modifier.isFinal(method.getModifiers())) { // it would see no fields
            throw invalid(name, "the method of a proxied bean must not be final", null);
        }
        try {
            return AopUtils.selectInvocableMethod(method, bean.getClass());
        } catch (IllegalStateException e) {
            return Stream.of(bean.getClass().getMethods()) // the method of a generic interface has another parameter
                    .filter(each -> implementation(each).equals(method))
                    .findFirst()
                    .orElseThrow(() -> invalid(name, e.getMessage(), e));
        }
    }

    private Method implementation(Method ofProxy) {
        Method found =
                ReflectionUtils.findMethod(method.getDeclaringClass(), ofProxy.getName(), ofProxy.getParameterTypes());
        return found == null ? ofProxy : BridgeMethodResolver.findBridgedMethod(found);
    }

    /** The consumer logs a stack trace only for an entry's last attempt, which may be a day away. */
    private void traceOnce(Exception failure, Set<Class<?>> traced) {
        if (Verdict.decidedBy(failure) == null && traced.add(failure.getClass())) {
            System.getLogger(SpaceListener.class.getName())
                    .log(
                            Level.WARNING,
                            name + " has failed; further exceptions of this class are logged without a stack trace",
                            failure);
        }
    }

    private static @Nullable Object invoke(Method method, Object bean, Object entry) throws Exception {
        try {
            return method.invoke(bean, entry);
        } catch (InvocationTargetException e) {
            ReflectionUtils.rethrowException(e.getTargetException());
            throw e;
        }
    }

    private static Collection<?> results(@Nullable Object result) {
        if (result instanceof Optional<?> optional) {
            return results(optional.orElse(null));
        } else if (result == null || result.getClass().getName().equals(ListenerSignature.KOTLIN_UNIT)) {
            return List.of();
        }
        return result instanceof Collection<?> several ? several : List.of(result);
    }
}
