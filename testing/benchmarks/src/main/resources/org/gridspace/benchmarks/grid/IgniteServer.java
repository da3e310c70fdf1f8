package com.example.benchmark;

import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.apache.ignite.Ignite;
import org.apache.ignite.Ignition;
import org.apache.ignite.configuration.IgniteConfiguration;
import org.apache.ignite.spi.discovery.tcp.TcpDiscoverySpi;
import org.apache.ignite.spi.discovery.tcp.ipfinder.vm.TcpDiscoveryVmIpFinder;

/** An Ignite server with one thread for tasks. It uses only loopback: no multicast and no update check. */
public final class IgniteServer {
    private IgniteServer() {}

    /** Runs until standard input is closed. The arguments are the addresses of both servers, a folder, and the port. */
    public static void main(String[] args) throws Exception {
        var discovery = new TcpDiscoverySpi().setLocalPort(Integer.parseInt(args[2])).setLocalPortRange(0);
        new Thread(() -> start(configuration(discovery, args).setPublicThreadPoolSize(1))).start();
        System.in.transferTo(OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(0);
    }

    private static void start(IgniteConfiguration configuration) {
        Ignite node = Ignition.start(configuration);
        while (node.cluster().forServers().nodes().size() < 2) {
            LockSupport.parkNanos(10_000_000);
        }
        System.out.println("@ready");
    }

    /** Returns the settings that servers and clients share, given the arguments of their main method. */
    static IgniteConfiguration configuration(TcpDiscoverySpi discovery, String[] args) {
        return new IgniteConfiguration()
                .setLocalHost("127.0.0.1")
                .setDiscoverySpi(
                        discovery.setIpFinder(new TcpDiscoveryVmIpFinder().setAddresses(List.of(args[0].split(",")))))
                .setConnectorConfiguration(null)
                .setClientConnectorConfiguration(null)
                .setWorkDirectory(args[1])
                .setPeerClassLoadingEnabled(true);
    }
}
