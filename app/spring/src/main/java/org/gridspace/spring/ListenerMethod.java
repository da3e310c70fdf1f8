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
import net.jini.core.entry.Entry;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.EntryHandler;
import org.gridspace.client.Query;
import org.gridspace.client.Retry;
import org.gridspace.client.Write;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.codec.ConditionText;
import org.gridspace.common.DurationParser;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ReflectionUtils;

/**
 * A method with {@link SpaceListener}, as the query, options and handler of a consumer. Immutable.
 *
 * @param name names the method in messages, health and metrics
 */
record ListenerMethod(String name, Method method, Query<?> query, ConsumeOptions options) {
    private static final Duration DEFAULT_RETRY = Duration.ofDays(1);

    /**
     * Checks a method and its annotation.
     *
     * @param placeholders replaces the placeholders in an attribute
     * @throws StartRefused with the name of the method, if it cannot be a listener
     */
    static ListenerMethod of(
            String bean,
            Class<?> type,
            Method method,
            SpaceListener listener,
            UnaryOperator<String> placeholders,
            @Nullable Duration grace) {
        try {
            requireSignature(type, method);
            Class<?> entry = ResolvableType.forMethodParameter(method, 0, type).toClass();
            Query<?> query = Query.of(entry);
            List<ConditionText> conditions = Stream.of(listener.where())
                    .map(placeholders)
                    .map(ListenerQuery::parse)
                    .toList();
            for (ConditionText condition : conditions) {
                query = ListenerQuery.where(query, condition);
            }
            String group = placeholders.apply(listener.oneAtATime());
            var options = ConsumeOptions.builder()
                    .threads(listener.threads())
                    .retry(retry(listener.attempts(), placeholders.apply(listener.retryFor())));
            if (!listener.claimAhead()) { // otherwise the system property decides
                options.claimAhead(false);
            }
            return new ListenerMethod(
                    bean + "." + method.getName() + "(" + entry.getSimpleName() + ")",
                    method,
                    group.isEmpty() ? query : query.oneAtATime(group),
                    (grace == null ? options : options.grace(grace)).build());
        } catch (IllegalArgumentException e) {
            throw new StartRefused(
                    "invalid @SpaceListener on " + type.getName() + "." + method.getName() + ": " + e.getMessage(), e);
        }
    }

    /** The entry is gone when the method returns, so the method must have finished its work by then. */
    private static void requireSignature(Class<?> type, Method method) {
        Class<?> result = method.getReturnType();
        if (method.getParameterCount() != 1) {
            throw new IllegalArgumentException("the method must have one parameter, the entry");
        } else if (AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(type, Async.class)) {
            throw new IllegalArgumentException("with @Async, a failure would lose the entry; set threads instead");
        } else if (!mayBeResult(result)) {
            throw new IllegalArgumentException("the method returns " + result.getName()
                    + ", but must return nothing, an entry, a Write, or a collection or Optional of these");
        }
    }

    private static boolean mayBeResult(Class<?> type) {
        return type.isRecord()
                || type.isSealed() && type.isInterface()
                || Entry.class.isAssignableFrom(type)
                || Collection.class.isAssignableFrom(type)
                || List.of(void.class, Void.class, Object.class, Record.class, Write.class, Optional.class)
                        .contains(type);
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
        if (AopUtils.isCglibProxy(bean) && Modifier.isFinal(method.getModifiers())) { // it would see no fields
            throw new StartRefused(
                    "invalid @SpaceListener on " + name + ": the method of a proxied bean must not be final", null);
        }
        Method invocable = AopUtils.selectInvocableMethod(method, bean.getClass());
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
        }
        return result == null ? List.of() : result instanceof Collection<?> several ? several : List.of(result);
    }
}
