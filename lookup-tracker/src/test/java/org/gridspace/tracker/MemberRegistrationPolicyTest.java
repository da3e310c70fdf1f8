package org.gridspace.tracker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.rmi.RemoteException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import net.jini.core.discovery.LookupLocator;
import net.jini.core.entry.Entry;
import net.jini.core.lookup.ServiceID;
import net.jini.core.lookup.ServiceItem;
import net.jini.core.lookup.ServiceRegistrar;
import net.jini.core.lookup.ServiceRegistration;
import net.jini.core.lookup.ServiceTemplate;
import net.jini.lookup.entry.Name;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.HostProxy;
import org.gridspace.discovery.LenderRules;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.Peer;
import org.gridspace.discovery.Registrations;
import org.gridspace.discovery.TrackerChoice;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.keys.ServiceIds;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what the members of a secured grid may register with a tracker, through real connections. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MemberRegistrationPolicyTest {
    private static final long LEASE_MILLIS = 300_000;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private Path folder;
    private CertificateAuthority authority;
    private TrackerServer tracker;
    private Caller host;
    private int members;

    /** A member and its proxy for the tracker. */
    private record Caller(Member member, ServiceRegistrar registrar) {
        ServiceRegistration register(UUID id, Object proxy, Entry... attributes) throws RemoteException {
            return registrar.register(
                    new ServiceItem(id == null ? null : serviceId(id), proxy, attributes), LEASE_MILLIS);
        }

        ServiceRegistration announce(String kind, UUID id) throws RemoteException {
            return register(id, "a proxy", peer(kind, id, member.name()));
        }

        UUID newId() {
            return ServiceIds.newId(member);
        }
    }

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        folder = directory;
        authority = CertificateAuthority.create(
                new CredentialsDirectory(folder.resolve("admin")),
                new Member("lab", "admin", Set.of(Role.ADMIN), "admin"),
                Clock.systemUTC());
        startTracker();
    }

    private void startTracker() throws Exception {
        tracker = TrackerServer.start(new TrackerConfig(
                GridNetwork.LOOPBACK,
                0,
                0,
                folder.resolve("data"),
                List.of(Members.ownGroup()),
                false,
                Identity.of(authority.own())));
        open.push(tracker);
        host = join(Role.HOST);
    }

    @AfterAll
    void stop() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private Caller join(Role role) throws Exception {
        String name = role + "-" + ++members;
        var member = new Member("lab", name, Set.of(role), name);
        var place = new HostPort(tracker.address().host(), tracker.address().port());
        authority.exportCredentials(member, new CredentialsDirectory(folder.resolve(name)), place);
        TrackerChoice search = TrackerChoice.none(GridNetwork.LOOPBACK, false, Identity.load(folder.resolve(name)));
        open.push(search::terminate);
        search.addLocators(new LookupLocator[] {new LookupLocator(place.host(), place.port())});
        return new Caller(member, await().until(search::getRegistrars, found -> found.length > 0)[0]);
    }

    private static ServiceID serviceId(UUID id) {
        return new ServiceID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    private static Peer peer(String kind, UUID id, String name) {
        return new FoundMember(new MemberInfo(kind, name, id, "127.0.0.1:1", Map.of()), Instant.EPOCH).peer();
    }

    private List<String> listedAs(UUID id) throws RemoteException {
        return Registrations.of(host.registrar).stream()
                .map(FoundMember::info)
                .filter(info -> info.id().equals(id))
                .map(info -> info.kind() + " " + info.name())
                .toList();
    }

    private static void assertDenied(ThrowingCallable call, String reason) {
        assertThatThrownBy(call).isInstanceOf(PolicyDenied.class).hasMessageContaining(reason);
    }

    @ParameterizedTest
    @EnumSource(names = {"LENDER", "WORKER", "USER"})
    void register_asASpaceHostOrTracker_requiresTheHostRole(Role role) throws Exception {
        Caller caller = join(role);
        var space = new RemoteSpace(new SpaceAddress("127.0.0.1", 1, UUID.randomUUID(), "render"));

        for (String kind : List.of(MemberInfo.SPACE, MemberInfo.HOST, MemberInfo.TRACKER)) {
            assertDenied(() -> caller.announce(kind, caller.newId()), "host role");
        }
        assertDenied(() -> caller.register(caller.newId(), space, new Name("render")), "host role");
        assertDenied(() -> caller.register(caller.newId(), caller.registrar), "host role");
    }

    @ParameterizedTest
    @EnumSource(names = {"LENDER", "WORKER", "USER"})
    void register_inPlaceOfAnotherMember_isDenied(Role role) throws Exception {
        Caller caller = join(role);
        UUID id = UUID.randomUUID();
        host.announce(MemberInfo.SPACE, id);
        host.register(null, "the proxy of a printer", new Name("printer"));

        assertDenied(() -> caller.announce(MemberInfo.WORKER, id), "another member");
        assertDenied(() -> caller.register(caller.newId(), "a proxy", peer(MemberInfo.WORKER, id, "x")), "differs");
        assertDenied(() -> caller.register(null, "the proxy of a printer"), "another member");
        assertThat(listedAs(id)).containsExactly("space " + host.member.name());
    }

    @ParameterizedTest
    @EnumSource(names = {"LENDER", "WORKER"})
    void attributes_changedIntoThoseOfASpace_areDenied(Role role) throws Exception {
        Caller caller = join(role);
        UUID id = caller.newId();
        ServiceRegistration own = caller.announce(MemberInfo.WORKER, id);
        Entry[] space = {peer(MemberInfo.SPACE, id, "render")};

        assertDenied(() -> own.addAttributes(space), caller.member.name());
        assertDenied(() -> own.setAttributes(space), caller.member.name());
        assertDenied(() -> own.modifyAttributes(new Entry[] {new Peer()}, space), caller.member.name());
        assertThat(listedAs(id)).containsExactly("worker " + caller.member.name());
    }

    @Test
    void user_withAJiniServiceOfItsOwn_registersChangesAndCancelsIt() throws Exception {
        Caller user = join(Role.USER);
        UUID id = UUID.randomUUID();
        var byName = new ServiceTemplate(null, null, new Entry[] {new Name("scanner")});

        user.register(id, "the first proxy");
        ServiceRegistration again = user.register(id, "the second proxy");
        again.addAttributes(new Entry[] {new Name("scanner")});
        assertThat(host.registrar.lookup(byName)).isEqualTo("the second proxy");

        again.getLease().cancel();
        assertThat(host.registrar.lookup(byName)).isNull();
    }

    @Test
    void register_anIdThatAnotherMemberTookFirst_succeedsForItsOwnerAndForAHost() throws Exception {
        Caller user = join(Role.USER);
        Caller worker = join(Role.WORKER);
        UUID workerId = worker.newId();
        UUID spaceId = UUID.randomUUID();
        user.announce(MemberInfo.WORKER, workerId);
        user.announce(MemberInfo.WORKER, spaceId);

        worker.announce(MemberInfo.WORKER, workerId);
        host.announce(MemberInfo.SPACE, spaceId);

        assertThat(listedAs(workerId)).containsExactly("worker " + worker.member.name());
        assertThat(listedAs(spaceId)).containsExactly("space " + host.member.name());
    }

    @Test
    void register_afterARestart_replacesARecoveredWorkerButNoRecoveredSpace() throws Exception {
        UUID spaceId = UUID.randomUUID();
        UUID workerId = UUID.randomUUID();
        host.announce(MemberInfo.SPACE, spaceId);
        host.announce(MemberInfo.WORKER, workerId);
        stop();
        startTracker();
        Caller worker = join(Role.WORKER);
        Caller lender = join(Role.LENDER);

        assertDenied(() -> worker.announce(MemberInfo.WORKER, spaceId), "another member");
        assertDenied(() -> lender.announce(MemberInfo.WORKER, workerId), "only its own workers");
        worker.announce(MemberInfo.WORKER, workerId);

        assertThat(listedAs(workerId)).containsExactly("worker " + worker.member.name());
    }

    @Test
    void lender_registersOnlyItsOwnWorkers_andNoObjectOfItsOwn() throws Exception {
        Caller lender = join(Role.LENDER);
        UUID id = lender.newId();

        assertDenied(() -> lender.announce(MemberInfo.WORKER, UUID.randomUUID()), "only its own workers");
        assertDenied(() -> lender.announce(MemberInfo.CONSOLE, id), "only its own workers");
        assertDenied(() -> lender.register(id, "a proxy", new Name("render")), "only its own workers");
        assertDenied(
                () -> lender.register(id, "a proxy", peer(MemberInfo.WORKER, id, "x".repeat(20_000))),
                "only its own workers");
        lender.register(id, "a proxy", new Name("render"), peer(MemberInfo.WORKER, id, "w"));

        ServiceItem stored = host.registrar.lookup(new ServiceTemplate(serviceId(id), null, null), 1).items[0];
        assertThat(stored.service).isInstanceOf(HostProxy.class);
        assertThat(stored.attributeSets).singleElement().isInstanceOf(Peer.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"LENDER", "WORKER"})
    void register_withTrackersAndAnOwner_keepsThemExceptFromALender(Role role) throws Exception {
        Caller caller = join(role);
        UUID id = caller.newId();
        Map<String, String> attributes = Map.of("trackers", "127.0.0.1:1", "slots", "4", "whose", "admin admin");
        var info = new MemberInfo(MemberInfo.WORKER, "w", id, "127.0.0.1:1", attributes);

        caller.register(id, "a proxy", new FoundMember(info, Instant.EPOCH).peer());

        assertThat(Registrations.of(host.registrar))
                .filteredOn(member -> member.info().id().equals(id))
                .extracting(member -> member.info().attributes())
                .containsExactly(
                        role == Role.LENDER
                                ? Map.of(
                                        "slots",
                                        "4",
                                        "whose",
                                        (caller.member().owner() + " ")
                                                .repeat(2)
                                                .strip())
                                : attributes);
    }

    @Test
    void lender_atItsLimit_registersAnotherWorkerOnlyAfterOneHasLeft() throws Exception {
        Caller lender = join(Role.LENDER);
        ServiceRegistration first = lender.announce(MemberInfo.WORKER, lender.newId());
        for (int i = 1; i < LenderRules.MAX_WORKERS; i++) {
            lender.announce(MemberInfo.WORKER, lender.newId());
        }
        UUID another = lender.newId();

        assertDenied(() -> lender.announce(MemberInfo.WORKER, another), "limit");
        first.getLease().cancel();
        lender.announce(MemberInfo.WORKER, another);

        assertThat(listedAs(another)).hasSize(1);
    }
}
