package org.gridspace.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.common.DaemonThreads;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.SessionLost;
import org.gridspace.grid.Grid;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Creates the beans {@link Grid} and {@link TypedSpace}, which pass each call to the grid of a {@link GridConnection}. They exist while
 * the space is down, and limit the time for which a call waits for it. Thread-safe.
 */
final class SpaceProxies implements AutoCloseable {
    private static final Set<String> CONSUMERS = Set.of("consume", "schedule");
    private static final Set<String> SETTINGS = Set.of("unschedule", "limit", "unlimit", "pause", "resume");

    /** Calls that change the space and wait for nothing else, apart from those whose names start with {@code write}. */
    static final Set<String> CHANGES =
            Set.of("remove", "revive", "removeDead", "limit", "unlimit", "pause", "resume", "unschedule");

    /** Calls without an effect, which can be abandoned. A take could still remove an entry afterwards. */
    static final Set<String> READS = Set.of("read", "readIfExists", "count");

    private final GridConnection connection;
    private final Declarations declarations;
    private final Duration timeout;

    /** A call that has reached the session cannot be cut short, so it runs on another thread than the one that waits for it. */
    private final ExecutorService callers = Executors.newCachedThreadPool(DaemonThreads.numbered("gridspace-call-"));

    private final TypedSpace space =
            proxy(TypedSpace.class, (proxy, method, arguments) -> callSpace(method, arguments));

    SpaceProxies(GridConnection connection, Declarations declarations, Duration timeout) {
        this.connection = connection;
        this.declarations = declarations;
        this.timeout = timeout;
    }

    TypedSpace space() {
        return space;
    }

    Grid grid() {
        return proxy(Grid.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "typedSpace" -> space;
            case "close" -> null; // the context closes the grid
            default ->
                ReflectionUtils.invokeMethod(method, connection.await(timeout).grid(), arguments);
        });
    }

    private <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> switch (method.getName()) {
                    case "equals" -> proxy == arguments[0];
                    case "hashCode" -> System.identityHashCode(proxy);
                    case "toString" -> type.getSimpleName() + "[" + connection.name() + "]";
                    default -> handler.invoke(proxy, method, arguments);
                }));
    }

    private @Nullable Object callSpace(Method method, Object[] arguments) throws Throwable {
        boolean isWrite = method.getName().startsWith("write") || CHANGES.contains(method.getName());
        SpringTransactions.refuseDirectChange(method.getName());
        if (declarations.areOpen() && CONSUMERS.contains(method.getName())) {
            return declarations.addConsumer(describe(method, arguments), target ->
                    (EntryConsumer) ReflectionUtils.invokeMethod(method, target, arguments));
        } else if (declarations.areOpen() && SETTINGS.contains(method.getName())) {
            declarations.addSetting(
                    describe(method, arguments), target -> ReflectionUtils.invokeMethod(method, target, arguments));
            return false; // the result of unschedule, which has removed nothing yet
        } else if (method.getReturnType() == CompletableFuture.class) {
            GridConnection.Link link = connection.link();
            if (link == null) {
                return CompletableFuture.failedFuture(connection.unavailable());
            }
            connection.isConnected(); // searches for the space if necessary
            var result = (CompletableFuture<?>) Objects.requireNonNull(invoke(method, link.space(), arguments));
            return isWrite ? limited(result, timeout.toNanos()) : result;
        }
        long startNanos = System.nanoTime();
        TypedSpace target = connection.await(timeout).space();
        if (READS.contains(method.getName())) {
            return read(method, target, arguments);
        } else if (!isWrite) {
            return invoke(method, target, arguments);
        }
        try {
            return limited(
                            CompletableFuture.supplyAsync(
                                    () -> ReflectionUtils.invokeMethod(method, target, arguments), callers),
                            timeout.toNanos() - (System.nanoTime() - startNanos))
                    .join();
        } catch (CompletionException e) {
            throw Objects.requireNonNull(e.getCause()).fillInStackTrace(); // shows the caller
        }
    }

    /** Waits for the read's own timeout, and then for as long as for a write. */
    private @Nullable Object read(Method method, TypedSpace target, Object[] arguments) throws Throwable {
        long ownMillis =
                arguments[arguments.length - 1] instanceof Duration own ? TimeUnit.MILLISECONDS.convert(own) : 0;
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        Future<?> answer = callers.submit(() -> {
            Thread.currentThread().setContextClassLoader(loader);
            return method.invoke(target, arguments);
        });
        try {
            return answer.get(
                    Math.max(ownMillis, ownMillis + timeout.toMillis()), TimeUnit.MILLISECONDS); // the sum can overflow
        } catch (ExecutionException e) {
            throw Objects.requireNonNull(Objects.requireNonNull(e.getCause()).getCause())
                    .fillInStackTrace();
        } catch (TimeoutException e) {
            throw connection.unavailable();
        } catch (InterruptedException e) {
            if (method.getExceptionTypes().length > 0) {
                throw e;
            }
            Thread.currentThread().interrupt();
            throw new GridUnavailable("interrupted while waiting for the space " + connection.name(), e);
        } finally {
            answer.cancel(true);
        }
    }

    private static String describe(Method method, Object[] arguments) {
        Object subject = arguments[0] instanceof Query<?> query ? query.type() : arguments[0];
        return method.getName() + "(" + (subject instanceof Class<?> type ? type.getSimpleName() : subject) + ")";
    }

    /** Throws what the method throws, also an {@link InterruptedException}. */
    private static @Nullable Object invoke(Method method, TypedSpace target, Object[] arguments) throws Throwable {
        return AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
    }

    private <T> CompletableFuture<T> limited(CompletableFuture<T> write, long nanos) {
        return write.copy()
                .orTimeout(nanos, TimeUnit.NANOSECONDS)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        failure instanceof TimeoutException
                                ? new SessionLost("the space " + connection.name()
                                        + " has not confirmed a change within " + timeout.toMillis()
                                        + " ms (gridspace.write-timeout); it may still take effect")
                                : failure));
    }

    @Override
    public void close() {
        callers.shutdown();
    }
}
