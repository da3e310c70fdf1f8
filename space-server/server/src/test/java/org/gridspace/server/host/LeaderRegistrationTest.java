package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.Marks;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.keys.Identity;
import org.gridspace.server.demand.DemandMonitor;
import org.gridspace.server.log.CommandLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaderRegistrationTest {
    private static final String HERE = GridNetwork.LOOPBACK;
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private HostAdminService.Exported control;
    private LeaderRegistration registration;

    @BeforeEach
    void make() throws Exception {
        GridNetwork noTracker = GridNetwork.loopback(new TrackerAddress(HERE, 1));
        control = HostAdminService.export(HERE, Identity.ANONYMOUS);
        registration = new LeaderRegistration(noTracker, "trio", Map.of(), control, () -> {}, Marks.none());
        registration.setAddress(new SpaceAddress(HERE, 4711, UUID.randomUUID(), "trio"));
    }

    @AfterEach
    void close() {
        registration.close();
        control.control().close();
    }

    /** Otherwise, a host that restarts as a follower would wait for a registration that only the leader makes. */
    @Test
    void awaitRegistered_anotherReplicaLeads_isOver() throws Exception {
        registration.members(
                List.of(new CommandLog.Member(HERE, 4711, false), new CommandLog.Member(HERE, 4712, true)));

        assertThat(registration.awaitRegistered(PATIENCE)).isTrue();
    }

    @Test
    void awaitRegistered_thisReplicaLeads_needsATracker() throws Exception {
        registration.members(
                List.of(new CommandLog.Member(HERE, 4711, true), new CommandLog.Member(HERE, 4712, false)));
        registration.opened();
        DemandMonitor.Subscriber demand = registration.demandSubscriber();
        demand.executor().execute(() -> demand.listener().accept(SpaceDemand.NONE));

        assertThat(registration.awaitRegistered(Duration.ofMillis(300))).isFalse();
    }

    /** The space must already be serving when it is reported as ready. */
    @Test
    void awaitLed_thisReplicaIsToLead_isOverWhenItServes() throws Exception {
        registration.members(List.of(new CommandLog.Member(HERE, 4711, true)));
        assertThat(registration.awaitLeader(Duration.ofMillis(300))).isFalse();

        registration.opened();
        assertThat(registration.awaitLeader(PATIENCE)).isTrue();
    }
}
