package org.gridspace.cli;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.ref.Reference;
import java.nio.file.Path;
import java.rmi.RemoteException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import net.jini.admin.JoinAdmin;
import net.jini.core.discovery.LookupLocator;
import net.jini.core.event.RemoteEvent;
import net.jini.core.event.RemoteEventListener;
import net.jini.core.lease.Lease;
import net.jini.core.lookup.ServiceItem;
import net.jini.core.lookup.ServiceRegistrar;
import net.jini.core.lookup.ServiceTemplate;
import net.jini.core.transaction.Transaction;
import net.jini.core.transaction.TransactionFactory;
import net.jini.export.Exporter;
import net.jini.lookup.entry.Name;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.outcome.FailureReport;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceControl;
import org.gridspace.client.SpaceTransactions;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.HostProxy;
import org.gridspace.discovery.JeriExport;
import org.gridspace.discovery.JeriReference;
import org.gridspace.discovery.TrackerChoice;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.grid.Grid;
import org.gridspace.jeri.SilenceLimit;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.server.host.BackupDownloader;
import org.gridspace.task.sync.GridAtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs two secured grids and several of their members in this process. The process has no default credentials, so every
 * connection that fell back to them would be rejected.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SeveralMembersTest {
    private static final Duration TIMEOUT = SecuredGrid.TIMEOUT;
    private static final long LEASE = 600_000;

    private SecuredGrid lab;
    private SecuredGrid office;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        lab = new SecuredGrid("lab", folder);
        office = new SecuredGrid("office", folder);
    }

    @AfterAll
    void stop() throws Exception {
        lab.close();
        office.close();
    }

    private static RemoteSpace space(Grid grid) {
        return (RemoteSpace) grid.space();
    }

    @Test
    void connect_toTwoGrids_keepsTheirEntriesApart() throws Exception {
        Grid first = lab.connect(lab.issue("ada", Role.USER));
        Grid second = office.connect(office.issue("ada", Role.USER));

        first.space().write(new Name("for the lab"), null, LEASE);
        second.space().write(new Name("for the office"), null, LEASE);

        assertThat(first.space().take(new Name("for the office"), null, 0)).isNull();
        assertThat(second.space().take(new Name("for the lab"), null, 0)).isNull();
        assertThat(first.space().take(new Name("for the lab"), null, 0)).isNotNull();
        assertThat(second.space().take(new Name("for the office"), null, 0)).isNotNull();
    }

    @Test
    void connect_withoutAnAddress_usesTheRecordedTrackerAndStaysEncrypted() throws Exception {
        Grid grid = office.opened(Grid.connect(SecuredGrid.options(office.issue("bea", Role.USER))
                .insecureNetwork(true)
                .build()));

        assertThat(space(grid).client().credentials().member())
                .extracting(Member::grid, Member::name)
                .containsExactly("office", "bea");
    }

    @Test
    void connect_withOtherOrNoCredentials_isDeniedWhileAMemberIsConnected(@TempDir Path empty) throws Exception {
        RemoteSpace members = space(lab.connect(lab.issue("cem", Role.USER)));
        Path foreign = office.issue("cem", Role.USER);

        assertThatThrownBy(() -> lab.connect(foreign)).isInstanceOf(PolicyDenied.class);
        assertThatThrownBy(() -> lab.connect(empty))
                .isInstanceOf(PolicyDenied.class)
                .hasMessageContaining(empty.toString(), "no credentials");
        for (RemoteSpace other :
                List.of(new RemoteSpace(members.address(), null, Identity.load(foreign)), copy(members))) {
            assertThatThrownBy(() -> other.read(null, null, 0)).isInstanceOf(RemoteException.class);
        }
    }

    private static RemoteSpace copy(RemoteSpace space) throws Exception {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(space);
        }
        return (RemoteSpace) new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
    }

    @Test
    void destroy_withoutTheRightToAdminister_isDenied() throws Exception {
        Identity user = Identity.load(lab.issue("uma", Role.USER));
        RemoteSpace space = lab.host("precious");
        try (GridDiscovery discovery = GridDiscovery.open(lab.network(user))) {
            discovery.awaitTracker(TIMEOUT);
            String leader = BackupDownloader.among(
                            discovery.members(), space.address().spaceId())
                    .orElseThrow();

            Throwable failure = catchThrowable(
                    JeriReference.to(leader, SpaceControl.class, user, SilenceLimit.SLOW_CALLS)::destroy);

            assertThat(FailureReport.of(failure).exitCode()).isEqualTo(ExitCode.DENIED);
            assertThat(FailureReport.of(failure).line()).contains("uma", "administer");
        }
        assertThat(space.readIfExists(null, null, 0)).isNull();
    }

    @Test
    void twoMembers_ofOneGrid_haveTheirOwnRights() throws Exception {
        RemoteSpace admin = space(lab.connect(lab.issue("root", Role.ADMIN)));
        RemoteSpace user = space(lab.connect(lab.issue("dan", Role.USER)));

        assertThat(((JoinAdmin) admin.getAdmin()).getLookupLocators()).hasSize(1);
        assertThatThrownBy(() -> ((JoinAdmin) user.getAdmin()).getLookupLocators())
                .hasMessageContaining("dan", "administer");
        assertThat(admin.client().queries().access("").get()).isNotEmpty();
        assertThatThrownBy(() -> user.client().queries().access("dan all main").get())
                .hasMessageContaining("dan", "administer");
    }

    @Test
    void twoMembers_ofOneGrid_shareNoSessionLockOrLease() throws Exception {
        Path evesCredentials = lab.issue("eve", Role.USER);
        Grid eve = lab.connect(evesCredentials);
        Grid fay = lab.connect(lab.issue("fay", Role.USER));
        Lease lease = eve.space().write(new Name("leased"), null, LEASE);

        assertThat(space(eve).client())
                .isNotSameAs(space(fay).client())
                .isSameAs(space(lab.connect(evesCredentials)).client());
        assertThat(lease.canBatch(fay.space().write(new Name("other"), null, LEASE)))
                .isFalse();
        assertThat(eve.lock("door").tryLock()).isTrue();
        assertThat(fay.lock("door").tryLock()).isFalse();
        eve.lock("door").unlock();

        space(eve).client().close();
        lease.cancel(); // reconnects as the same member
        lab.closing(space(eve).client());
        assertThat(fay.space().read(new Name("leased"), null, 0)).isNull();
    }

    @Test
    void sharedObject_thatAnotherMemberOpenedFirst_isUsedWithOnesOwnRights() throws Exception {
        RemoteSpace admin = lab.host("counting");
        GridAtomicLong first =
                lab.connect(lab.issue("hal", Role.USER), "counting").atomicLong("visits");
        GridAtomicLong second =
                lab.connect(lab.issue("ida", Role.USER), "counting").atomicLong("visits");
        assertThat(first.incrementAndGet()).isEqualTo(1);

        admin.client()
                .queries()
                .access("role admin everything *\nida everything *\nhal read *")
                .get();

        assertThatThrownBy(first::incrementAndGet).hasMessageContaining("hal");
        assertThat(second.incrementAndGet()).isEqualTo(2);
    }

    @Test
    void transaction_acrossTwoSpaces_isCommittedWithTheHostsCredentials() throws Exception {
        RemoteSpace managing = lab.host("managing");
        RemoteSpace joining = lab.host("joining");
        Transaction transaction =
                TransactionFactory.create(new SpaceTransactions(managing.address(), lab.admin()), LEASE).transaction;

        managing.write(new Name("both"), transaction, LEASE);
        joining.write(new Name("both"), transaction, LEASE);
        transaction.commit(TIMEOUT.toMillis());

        assertThat(managing.take(new Name("both"), null, 0)).isNotNull();
        assertThat(joining.take(new Name("both"), null, 0)).isNotNull();
    }

    @Test
    void tracker_andTheLeasesThatItReturns_useTheCredentialsOfEachSide() throws Exception {
        Identity member = Identity.load(office.issue("gus", Role.USER));
        TrackerChoice search = TrackerChoice.none(GridNetwork.LOOPBACK, false, member);
        office.closing(search::terminate);
        search.addLocators(new LookupLocator[] {
            new LookupLocator(GridNetwork.LOOPBACK, office.tracker().port())
        });
        ServiceRegistrar registrar = await().atMost(TIMEOUT).until(search::getRegistrars, found -> found.length > 0)[0];
        var event = new CompletableFuture<RemoteEvent>();
        RemoteEventListener listener = event::complete;
        Exporter exporter = JeriExport.forNudges(GridNetwork.LOOPBACK, "notify", member);
        office.closing(() -> exporter.unexport(true));
        Name[] name = {new Name("printer")};
        var printers = new ServiceTemplate(null, null, name);

        registrar.notify(
                printers,
                ServiceRegistrar.TRANSITION_NOMATCH_MATCH,
                (RemoteEventListener) exporter.export(listener),
                null,
                LEASE);
        Lease lease = registrar
                .register(new ServiceItem(null, new HostProxy(UUID.randomUUID(), "printer"), name), LEASE)
                .getLease();
        event.get(TIMEOUT.toSeconds(), SECONDS);
        Reference.reachabilityFence(listener);
        lease.cancel();

        assertThat(registrar.lookup(printers, 0).totalMatches).isZero();
    }
}
