package org.gridspace.server.host;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridMember;
import org.gridspace.discovery.HostProxy;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.server.replication.peers.HostPeer;

/**
 * Advertises a replica host to the trackers, and updates the advertisement when the host's free disk space changes.
 * Confined to one thread, except for {@link #close}.
 */
final class HostAdvertisement implements AutoCloseable {
    private final String name;
    private final HostPeer host;
    private final Path directory;
    private final HostProxy proxy;
    private final GridMember member;
    private HostDiskSpace advertised;

    /** Registers the host with the trackers. */
    HostAdvertisement(GridDiscovery discovery, String name, HostPeer host, Path directory) {
        this.name = name;
        this.host = host;
        this.directory = directory;
        this.proxy = new HostProxy(UUID.fromString(host.id()), host.address());
        this.advertised = HostDiskSpace.of(directory);
        this.member = discovery.join(info(), proxy);
    }

    private MemberInfo info() {
        return new MemberInfo(
                MemberInfo.HOST,
                name,
                UUID.fromString(host.id()),
                host.address(),
                Map.of(KnownHosts.CLIENTS, host.clients(), HostDiskSpace.ATTRIBUTE, advertised.text()));
    }

    /** Waits for the first registration with a tracker. May be called on any thread. */
    boolean awaitRegistered(Duration timeout) throws InterruptedException {
        return member.awaitRegistered(timeout);
    }

    /** Measures the free disk space, and updates the trackers if it has changed by 1% of the disk. */
    void renew() {
        HostDiskSpace now = HostDiskSpace.of(directory);
        if (!now.equals(advertised)) {
            advertised = now;
            member.replace(info(), proxy, Map.of());
        }
    }

    @Override
    public void close() {
        member.close();
    }
}
