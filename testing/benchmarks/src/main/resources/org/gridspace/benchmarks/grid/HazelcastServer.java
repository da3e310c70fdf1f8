package com.example.benchmark;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** A Hazelcast member with one thread for tasks. It uses only loopback: no multicast, cloud detection or phone-home. */
public final class HazelcastServer {
    static final String NAME = "bench";

    private HazelcastServer() {}

    /** Runs until standard input is closed. The arguments are the addresses of both members, a folder, and the port. */
    public static void main(String[] args) throws Exception {
        Config config = new Config(NAME).setClusterName(NAME);
        config.setProperty("hazelcast.phone.home.enabled", "false");
        config.setProperty("hazelcast.socket.bind.any", "false");
        config.getExecutorConfig(NAME).setPoolSize(1);
        NetworkConfig network = config.getNetworkConfig();
        network.setPort(Integer.parseInt(args[2])).setPortAutoIncrement(false);
        network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        JoinConfig join = network.getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).setMembers(List.of(args[0].split(",")));
        new Thread(() -> start(config)).start();
        System.in.transferTo(OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(0);
    }

    private static void start(Config config) {
        HazelcastInstance member = Hazelcast.newHazelcastInstance(config);
        while (member.getCluster().getMembers().size() < 2) {
            LockSupport.parkNanos(10_000_000);
        }
        System.out.println("@ready");
    }
}
