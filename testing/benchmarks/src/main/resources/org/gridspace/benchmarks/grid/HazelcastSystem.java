package com.example.benchmark;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IExecutorService;
import com.hazelcast.replicatedmap.ReplicatedMap;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;

/** Runs tasks through the executor service of a Hazelcast client. */
public final class HazelcastSystem implements TaskSystem {
    private static final String KEY = "data";

    private final HazelcastInstance client;
    private final IExecutorService pool;

    private HazelcastSystem(String[] members) {
        ClientConfig config = new ClientConfig().setClusterName(HazelcastServer.NAME);
        config.getNetworkConfig().addAddress(members);
        config.getNetworkConfig().getAutoDetectionConfig().setEnabled(false);
        client = HazelcastClient.newHazelcastClient(config);
        pool = client.getExecutorService(HazelcastServer.NAME);
    }

    /** Runs a {@link TaskProgram}. The first argument has the addresses of the members. */
    public static void main(String[] args) throws Exception {
        TaskProgram.run(new HazelcastSystem(args[0].split(",")));
    }

    @Override
    public <T> Future<T> submit(Task<T> task) {
        return pool.submit(task);
    }

    @Override
    public IntFunction<Task<Double>> broadcast(double[] data) {
        client.getReplicatedMap(HazelcastServer.NAME).put(KEY, data);
        return slice -> () -> Kernels.sliceSum(replica(), slice);
    }

    /** Waits for the member's copy, because a replicated map fills in the background. */
    private static double[] replica() {
        ReplicatedMap<String, double[]> map =
                Hazelcast.getHazelcastInstanceByName(HazelcastServer.NAME).getReplicatedMap(HazelcastServer.NAME);
        while (!map.containsKey(KEY)) {
            LockSupport.parkNanos(1_000_000);
        }
        return map.get(KEY);
    }

    @Override
    public void close() {
        client.shutdown();
    }
}
