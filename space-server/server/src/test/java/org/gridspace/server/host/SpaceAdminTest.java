package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.jini.outrigger.JavaSpaceAdmin;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.rmi.RemoteException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import net.jini.admin.Administrable;
import net.jini.core.discovery.LookupLocator;
import net.jini.core.entry.Entry;
import net.jini.core.lookup.ServiceItem;
import net.jini.core.lookup.ServiceRegistrar;
import net.jini.core.lookup.ServiceTemplate;
import net.jini.lookup.entry.Comment;
import net.jini.lookup.entry.Location;
import net.jini.lookup.entry.Name;
import net.jini.space.JavaSpace05;
import org.gridspace.client.HostCalls;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.Peer;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import stranger.Sign;

/** Tests the host's admin operations, called by a client that found the space by standard Jini lookup. */
@Tag("alone") // a host that joins all groups also registers with the trackers of other tests
class SpaceAdminTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private TrackerServer tracker;
    private SpaceHost host;
    private JavaSpace05 space;
    private JavaSpaceAdmin admin;

    @BeforeEach
    void start() throws Exception {
        tracker = TrackerServer.start(TrackerConfig.loopback());
        host = SpaceHost.start(new SpaceHostConfig("render", GridNetwork.loopback(tracker.address()), 0));
        assertThat(host.awaitRegistered(PATIENCE)).isTrue();
        space = (JavaSpace05) items(tracker)[0].service;
        admin = (JavaSpaceAdmin) ((Administrable) space).getAdmin();
    }

    @AfterEach
    void stop() {
        host.close();
        tracker.close();
    }

    private static ServiceItem[] items(TrackerServer tracker, Entry... attributes) throws Exception {
        ServiceTemplate template = new ServiceTemplate(null, new Class<?>[] {JavaSpace05.class}, attributes);
        return new LookupLocator("jini://" + tracker.address()).getRegistrar().lookup(template, 10).items;
    }

    private static LookupLocator locator(TrackerServer tracker) {
        return new LookupLocator(tracker.address().host(), tracker.address().port());
    }

    private static void awaitItems(TrackerServer tracker, int count, Entry... attributes) {
        await().atMost(PATIENCE).until(() -> items(tracker, attributes).length == count);
    }

    private static Object copy(Object object) throws Exception {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(object);
        }
        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            return in.readObject();
        }
    }

    @Test
    void getAdmin_anyTwoOfASpace_areEqualAndSurviveSerialization() throws Exception {
        assertThat(admin.space()).isEqualTo(space);
        assertThat(((Administrable) items(tracker)[0].service).getAdmin())
                .isEqualTo(admin)
                .hasSameHashCodeAs(admin);
        JavaSpaceAdmin copy = (JavaSpaceAdmin) copy(admin);
        assertThat(copy).isEqualTo(admin).isNotEqualTo(space);
        assertThat(copy.getLookupLocators()).containsExactly(locator(tracker));
        RemoteSpace stranger = new RemoteSpace(
                new SpaceAddress(host.address().host(), host.address().port(), java.util.UUID.randomUUID(), "render"));
        assertThat(stranger.getAdmin()).isNotEqualTo(admin);
    }

    @Test
    void joinAdmin_proxyMadeFromAnAddress_findsTheHost() throws Exception {
        JavaSpaceAdmin found = (JavaSpaceAdmin) new RemoteSpace(host.address()).getAdmin();
        assertThat(found).isEqualTo(admin);
        assertThat(found.getLookupLocators()).containsExactly(locator(tracker));
    }

    /** This happens after another host has become the leader of the space. */
    @Test
    void joinAdmin_hostThatTheProxyKnowsIsGone_callsTheOneThatServes() throws Exception {
        SpaceAddress address = host.address();
        var known = new RemoteSpace(address, HostCalls.at(address.host(), 1, address.spaceId()));
        assertThat(((JavaSpaceAdmin) known.getAdmin()).getLookupLocators()).containsExactly(locator(tracker));
    }

    @Test
    void lookupAttributes_addedChangedAndRemoved_areWhatTrackersShow() throws Exception {
        admin.addLookupAttributes(new Entry[] {new Comment("busy"), new Location("1", "2", "3")});
        awaitItems(tracker, 1, new Name("render"), new Comment("busy"));
        assertThat(admin.getLookupAttributes()).contains(new Comment("busy"), new Name("render"));
        admin.modifyLookupAttributes(
                new Entry[] {new Comment("busy"), new Location()}, new Entry[] {new Comment("idle"), null});
        awaitItems(tracker, 1, new Comment("idle"));
        awaitItems(tracker, 0, new Location());
        assertThat(admin.getLookupAttributes()).contains(new Comment("idle")).doesNotContain(new Comment("busy"));
    }

    @Test
    void lookupAttributes_thoseThatTheGridRestsOn_areRefused() throws Exception {
        assertThatThrownBy(() -> admin.modifyLookupAttributes(new Entry[] {new Peer()}, new Entry[] {null}))
                .isInstanceOf(SecurityException.class);
        assertThatThrownBy(() -> admin.addLookupAttributes(new Entry[] {new Peer()}))
                .isInstanceOf(SecurityException.class);
        assertThat(Arrays.stream(admin.getLookupAttributes()).filter(Peer.class::isInstance))
                .hasSize(1);
    }

    @Test
    void lookupAttributes_ofAProgramsOwnClass_areFoundAndNeverMadeObjectsElsewhere() throws Exception {
        int before = Sign.Colour.READ.get();
        admin.addLookupAttributes(new Entry[] {new Sign("exit", 3), new Sign("way", 4)});
        admin.modifyLookupAttributes(
                new Entry[] {new Sign("exit", null), new Sign("way", null)}, new Entry[] {new Sign(null, 5), null});
        var found = new ServiceTemplate(null, null, new Entry[] {new Sign("exit", 5)});
        ServiceRegistrar registrar = locator(tracker).getRegistrar();
        await().atMost(PATIENCE).until(() -> registrar.getServiceTypes(found, "org.gridspace") != null);
        assertThat(Sign.Colour.READ).hasValue(before);
        assertThat(admin.getLookupAttributes()).contains(new Sign("exit", 5)).doesNotContain(new Sign("way", 4));
        awaitItems(tracker, 0, new Sign("way", null));
    }

    @Test
    void lookupAttributes_thatTheServiceControls_areRefused() {
        assertThatThrownBy(() -> admin.addLookupAttributes(new Entry[] {new net.jini.lookup.entry.ServiceInfo()}))
                .isInstanceOf(SecurityException.class);
    }

    @Test
    void lookupLocators_addedAndRemoved_registerThereAndLeave() throws Exception {
        try (TrackerServer second = TrackerServer.start(TrackerConfig.loopback())) {
            admin.addLookupLocators(new LookupLocator[] {locator(second)});
            assertThat(admin.getLookupLocators()).containsExactly(locator(tracker), locator(second));
            awaitItems(second, 1);
            admin.removeLookupLocators(new LookupLocator[] {locator(tracker)});
            awaitItems(tracker, 0);
            admin.setLookupLocators(new LookupLocator[] {locator(tracker)});
            awaitItems(tracker, 1);
            awaitItems(second, 0);
            assertThat(admin.getLookupLocators()).containsExactly(locator(tracker));
        }
    }

    @Test
    void lookupLocators_beyondThisMachine_areRefusedAndNothingChanges() throws Exception {
        assertThatThrownBy(() -> admin.addLookupLocators(new LookupLocator[] {new LookupLocator("192.0.2.1", 4160)}))
                .isInstanceOf(SecurityException.class)
                .hasMessageContaining("192.0.2.1");
        assertThat(admin.getLookupLocators()).containsExactly(locator(tracker));
    }

    @Test
    void lookupGroups_addedAndRemoved_registerByMulticastAndLeave() throws Exception {
        String group = "admin-" + ProcessHandle.current().pid() + "-" + System.nanoTime();
        TrackerConfig config = new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, List.of(group), false);
        try (TrackerServer multicast = TrackerServer.start(config)) {
            assertThat(admin.getLookupGroups()).isEmpty();
            admin.addLookupGroups(new String[] {group, group + "-none"});
            awaitItems(multicast, 1);
            admin.removeLookupGroups(new String[] {group});
            assertThat(admin.getLookupGroups()).containsExactly(group + "-none");
            awaitItems(multicast, 0);
            awaitItems(tracker, 1);
        }
    }

    @Test
    void lookupGroups_all_canOnlyBeReplaced() throws Exception {
        admin.setLookupGroups(null);
        assertThat(admin.getLookupGroups()).isNull();
        assertThatThrownBy(() -> admin.addLookupGroups(new String[] {"a"}))
                .isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> admin.removeLookupGroups(new String[] {"a"}))
                .isInstanceOf(UnsupportedOperationException.class);
        admin.setLookupGroups(new String[0]);
        assertThat(admin.getLookupGroups()).isEmpty();
        awaitItems(tracker, 1);
    }

    @Test
    void destroy_space_leavesTheTrackerAndEndsItsClients() throws Exception {
        space.write(new Name("kept by nobody"), null, 60_000);
        CompletableFuture<Object> blocked = CompletableFuture.supplyAsync(() -> {
            try {
                return space.take(new Comment("never"), null, Long.MAX_VALUE);
            } catch (Exception e) {
                return e;
            }
        });
        admin.destroy();
        assertThat(blocked.get(20, TimeUnit.SECONDS)).isInstanceOf(RemoteException.class);
        host.awaitClosed();
        assertThat(items(tracker)).isEmpty();
        assertThatThrownBy(() -> space.readIfExists(null, null, 0)).isInstanceOf(RemoteException.class);
        assertThatThrownBy(admin::getLookupGroups).isInstanceOf(RemoteException.class);
    }
}
