package com.example.benchmark;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import org.apache.ignite.Ignite;
import org.apache.ignite.IgniteCompute;
import org.apache.ignite.Ignition;
import org.apache.ignite.cache.CacheMode;
import org.apache.ignite.cache.CacheWriteSynchronizationMode;
import org.apache.ignite.configuration.CacheConfiguration;
import org.apache.ignite.lang.IgniteCallable;
import org.apache.ignite.spi.discovery.tcp.TcpDiscoverySpi;

/** Runs tasks through an Ignite client node, from which the servers load the classes of the tasks. */
public final class IgniteSystem implements TaskSystem {
    private static final String CACHE = "bench";
    private static final String KEY = "data";

    private final Ignite client;
    private final IgniteCompute compute;

    private static final class Call<T> implements IgniteCallable<T> {
        private final Task<T> task;

        Call(Task<T> task) {
            this.task = task;
        }

        @Override
        public T call() throws Exception {
            return task.call();
        }
    }

    private IgniteSystem(String[] args) {
        client = Ignition.start(IgniteServer.configuration(new TcpDiscoverySpi(), args).setClientMode(true));
        compute = client.compute();
    }

    /** Runs a {@link TaskProgram}. The arguments are the addresses of the servers and a folder. */
    public static void main(String[] args) throws Exception {
        TaskProgram.run(new IgniteSystem(args));
    }

    @Override
    public <T> Future<T> submit(Task<T> task) {
        var result = new CompletableFuture<T>();
        compute.callAsync(new Call<>(task)).listen(done -> {
            try {
                result.complete(done.get());
            } catch (RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    @Override
    public IntFunction<Task<Double>> broadcast(double[] data) {
        client.getOrCreateCache(new CacheConfiguration<String, double[]>(CACHE)
                        .setCacheMode(CacheMode.REPLICATED)
                        .setWriteSynchronizationMode(CacheWriteSynchronizationMode.FULL_SYNC))
                .put(KEY, data);
        return slice -> () -> Kernels.sliceSum(replica(), slice);
    }

    /** Keeps the first copy on each server, because every read of the cache makes a new one. */
    private static double[] replica() {
        Ignite node = Ignition.localIgnite();
        return node.cluster()
                .<String, double[]>nodeLocalMap()
                .computeIfAbsent(KEY, node.<String, double[]>cache(CACHE)::get);
    }

    @Override
    public void close() {
        client.close();
    }
}
