package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import net.jini.admin.Administrable;
import net.jini.admin.JoinAdmin;
import net.jini.core.discovery.LookupLocator;
import net.jini.core.entry.Entry;
import net.jini.core.lookup.ServiceTemplate;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.server.replication.Durability;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import stranger.Sign;

/** Tests that a space's proxy, its admin object and its lookup attributes remain usable after the space restarts. */
class AdminAfterRestartTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final ServiceTemplate SIGNED = new ServiceTemplate(null, null, new Entry[] {new Sign("exit", 3)});

    @TempDir
    private Path directory;

    private static Object lookup(TrackerServer tracker, ServiceTemplate template) throws Exception {
        return new LookupLocator("jini://" + tracker.address()).getRegistrar().lookup(template);
    }

    private SpaceHost start(TrackerServer tracker) throws Exception {
        var storage = StorageConfig.in(directory, Durability.ASYNC);
        SpaceHost host = SpaceHost.start(
                new SpaceHostConfig("render", GridNetwork.loopback(tracker.address()), 0, false, storage));
        assertThat(host.awaitRegistered(PATIENCE)).isTrue();
        return host;
    }

    @Test
    void keptSpace_startedAgainAndAtAnotherTracker_hasItsAdministrationAndItsMarks() throws Exception {
        JoinAdmin admin;
        try (TrackerServer tracker = TrackerServer.start(TrackerConfig.loopback());
                SpaceHost host = start(tracker)) {
            var template = new ServiceTemplate(null, new Class<?>[] {net.jini.space.JavaSpace.class}, null);
            admin = (JoinAdmin) ((Administrable) lookup(tracker, template)).getAdmin();
            admin.addLookupAttributes(new Entry[] {new Sign("exit", 3)});
            await().atMost(PATIENCE).until(() -> lookup(tracker, SIGNED) != null);
            assertThat(host.isStopping()).isFalse();
        }
        try (TrackerServer tracker = TrackerServer.start(TrackerConfig.loopback());
                SpaceHost host = start(tracker)) {
            assertThat(lookup(tracker, SIGNED)).isNotNull();
            assertThat(admin.getLookupAttributes()).contains(new Sign("exit", 3));
            assertThat(host.isStopping()).isFalse();
        }
    }
}
