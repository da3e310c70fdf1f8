package org.gridspace.tracker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.jini.admin.DestroyAdmin;
import java.nio.file.Path;
import java.rmi.RemoteException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import net.jini.admin.Administrable;
import net.jini.admin.JoinAdmin;
import net.jini.core.discovery.LookupLocator;
import net.jini.core.entry.Entry;
import net.jini.core.lookup.ServiceRegistrar;
import net.jini.core.lookup.ServiceTemplate;
import net.jini.lookup.DiscoveryAdmin;
import net.jini.lookup.entry.Comment;
import org.gridspace.discovery.GridMember;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.Peer;
import org.gridspace.testkit.PortReservations;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a tracker can be administered like any Jini lookup service. */
class TrackerAdminTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @TempDir
    private Path temp;

    private TrackerConfig config;
    private TrackerServer tracker;
    private ServiceRegistrar registrar;
    private Object admin;

    @BeforeEach
    void start() throws Exception {
        config =
                new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, temp.resolve("data"), List.of(Members.ownGroup()), false);
        begin();
    }

    private void begin() throws Exception {
        tracker = TrackerServer.start(config);
        registrar = registrarAt(tracker);
        admin = ((Administrable) registrar).getAdmin();
    }

    @AfterEach
    void stop() {
        tracker.close();
    }

    private static ServiceRegistrar registrarAt(TrackerServer tracker) throws Exception {
        return locator(tracker).getRegistrar();
    }

    private static LookupLocator locator(TrackerServer tracker) {
        return new LookupLocator(tracker.address().host(), tracker.address().port());
    }

    private static int trackersIn(ServiceRegistrar registrar, Entry... attributes) throws RemoteException {
        var template = new ServiceTemplate(null, new Class<?>[] {ServiceRegistrar.class}, attributes);
        return registrar.lookup(template, 10).totalMatches;
    }

    @Test
    void memberGroups_changed_areWhatItSays() throws Exception {
        String more = Members.ownGroup();
        ((DiscoveryAdmin) admin).addMemberGroups(new String[] {more});
        assertThat(registrar.getGroups()).containsExactly(config.groups().get(0), more);
    }

    @Test
    void unicastPort_changed_isWhereItAnswers() throws Exception {
        LookupLocator before = locator(tracker);
        int port = PortReservations.reserve();
        ((DiscoveryAdmin) admin).setUnicastPort(port);
        assertThat(tracker.address().port()).isEqualTo(port);
        assertThat(registrarAt(tracker)).isEqualTo(registrar);
        assertThat(registrar.getLocator().getPort()).isEqualTo(port);
        assertThatThrownBy(() -> before.getRegistrar(1_000)).isInstanceOf(java.net.ConnectException.class);
    }

    @Test
    void lookupLocators_addedAndRemoved_registerItThereWithItsAttributes() throws Exception {
        var join = (JoinAdmin) admin;
        try (TrackerServer other = TrackerServer.start(TrackerConfig.loopback())) {
            ServiceRegistrar there = registrarAt(other);
            join.addLookupAttributes(new Entry[] {new Comment("on the shelf")});
            join.addLookupLocators(new LookupLocator[] {locator(other)});
            await().atMost(PATIENCE).until(() -> trackersIn(there, new Comment("on the shelf")) == 1);
            assertThat(join.getLookupLocators()).containsExactly(locator(other));
            // Reggie cancels only a lease that it has received. A later change shows that it has.
            join.addLookupAttributes(new Entry[] {new Comment("leaving")});
            await().atMost(PATIENCE).until(() -> trackersIn(there, new Comment("leaving")) == 1);
            await().atMost(PATIENCE).until(TrackerAdminTest::isJoinManagerIdle);
            join.removeLookupLocators(new LookupLocator[] {locator(other)});
            await().atMost(PATIENCE).until(() -> trackersIn(there) == 1);
        }
        assertThat(join.getLookupGroups()).isEmpty();
    }

    /**
     * When a task of River's JoinManager ends, it removes the first task of the list. After a removal of the locator, that would be the
     * cancellation, and the registration would stay until its lease ends.
     */
    private static boolean isJoinManagerIdle() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Stream::of)
                .noneMatch(frame -> frame.getClassName().endsWith("JoinManager$ProxyRegTask"));
    }

    @Test
    void joinAdmin_whatMustNotBe_isRefused() throws Exception {
        var join = (JoinAdmin) admin;
        assertThatThrownBy(() -> join.addLookupLocators(new LookupLocator[] {new LookupLocator("192.0.2.1", 4160)}))
                .isInstanceOf(SecurityException.class)
                .hasMessageContaining("192.0.2.1");
        assertThatThrownBy(() -> join.modifyLookupAttributes(new Entry[] {new Peer()}, new Entry[] {null}))
                .isInstanceOf(SecurityException.class);
        assertThat(trackersIn(registrar, new Peer())).isEqualTo(1);
    }

    @Test
    void destroy_keptTracker_endsAndForgets() throws Exception {
        try (GridMember member = Members.space("render", tracker.address())) {
            assertThat(member.awaitRegistered(PATIENCE)).isTrue();
        }
        registrar.register(new net.jini.core.lookup.ServiceItem(null, "kept", null), 600_000);
        ((DestroyAdmin) admin).destroy();
        tracker.awaitClosed();
        assertThatThrownBy(registrar::getGroups).isInstanceOf(RemoteException.class);
        begin();
        assertThat(registrar.lookup(new ServiceTemplate(null, new Class<?>[] {String.class}, null)))
                .isNull();
    }
}
