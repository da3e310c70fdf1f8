package org.gridspace.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import org.gridspace.discovery.SimulatedGossip.Node;
import org.junit.jupiter.api.Test;

class GossipSimulationTest {
    private static final long SEED = 62;

    private static SpaceDemand waiting(int slots) {
        return new SpaceDemand(true, List.of(new SpaceDemand.Want(WorkerNeeds.ANY, slots, slots)));
    }

    private static void assertAllKnowAll(SimulatedGossip grid) {
        Set<FoundMember> alive = Set.copyOf(grid.members());
        assertThat(grid.nodes)
                .filteredOn(node -> node.isAlive && !alive.equals(Set.copyOf(node.known())))
                .as("nodes with a wrong list after %d ms", grid.nowMillis)
                .isEmpty();
    }

    private static long knowing(SimulatedGossip grid, FoundMember record) {
        return grid.nodes.stream().filter(node -> node.known().contains(record)).count();
    }

    @Test
    void smallGrid_withWorkersBehindNat_learnsOfDemandInOneRoundAndOfDeathInHalfAMinute() {
        var grid = new SimulatedGossip(3, 5, SEED);
        grid.run(60);
        assertAllKnowAll(grid);

        grid.nodes.get(0).publish(waiting(4));
        grid.run(4);
        assertAllKnowAll(grid);

        grid.nodes.get(1).isAlive = false;
        grid.run(30);
        assertAllKnowAll(grid);
    }

    @Test
    void largeGrid_whileTheTrackerRestarts_staysQuietAndThenBeginsGradually() {
        var grid = new SimulatedGossip(200, 0, SEED);
        grid.run(10);
        assertThat(grid.nodes).allMatch(node -> node.calls == 0);

        grid.run(5);
        assertThat(grid.nodes.stream().mapToInt(node -> node.calls).sum()).isBetween(1, 2 * grid.nodes.size());
    }

    @Test
    void largeGrid_newDemand_reachesNearlyAllWithinSecondsEvenBeforeTheFirstRound() {
        var grid = new SimulatedGossip(200, 0, SEED);
        FoundMember busy = grid.nodes.get(199).publish(waiting(64));
        grid.run(2);

        assertThat(knowing(grid, busy)).isGreaterThan(170);
    }

    @Test
    void demand_heardJustBeforeTheTrackerIsFoundToBeLost_isPassedOnButOldDemandIsNot() {
        var plan = new GossipPlan(new Random(SEED), 0);
        plan.spread(GossipPlan.RELAYED, 0);
        plan.postpone(true, 2_000);
        assertThat(plan.isSpreading()).isTrue();

        plan.postpone(true, 60_000);
        assertThat(plan.isSpreading()).isFalse();
    }

    @Test
    void largeGrid_overTime_keepsEveryLivingMemberAndDropsADeadOne() {
        var grid = new SimulatedGossip(60, 0, SEED);
        grid.run(100);
        grid.nodes.get(0).isAlive = false;
        grid.run(91); // half a second for each of the 180 members
        for (int i = 0; i < 20; i++) {
            assertAllKnowAll(grid);
            grid.run(5);
        }
    }

    @Test
    void traffic_fromThirtyToOneHundredAndFiftyNodes_staysLevelPerNode() {
        var small = new SimulatedGossip(30, 0, SEED);
        var large = new SimulatedGossip(150, 0, SEED);
        small.run(60);
        large.run(60);

        assertThat(large.largestMessage).isEqualTo(MembershipTable.SAMPLE_SIZE);
        assertThat(recordsPerNode(large)).isLessThan(1.2 * recordsPerNode(small));
    }

    private static double recordsPerNode(SimulatedGossip grid) {
        return grid.nodes.stream().mapToLong(node -> node.records).average().orElseThrow();
    }

    @Test
    void demandThatKeepsRising_staysWithinTheBudgetOfEachNode() {
        var grid = new SimulatedGossip(30, 0, SEED);
        int seconds = 40;
        for (int i = 1; i <= seconds; i++) {
            grid.nodes.get(0).publish(waiting(i));
            grid.run(1);
        }

        assertThat(grid.nodes).allMatch(node -> node.calls <= GossipPlan.BURST + seconds * GossipPlan.CALLS_PER_SECOND);
    }

    @Test
    void onlyHost_ofManyWorkersBehindNat_isNotCalledByAllInEachRound() {
        var grid = new SimulatedGossip(1, 200, SEED);
        Node host = grid.nodes.get(0);
        grid.run(120);
        int before = host.answers;
        grid.run(60);

        assertThat(host.known()).hasSameSizeAs(grid.members());
        assertThat(host.answers - before).isLessThan(60 * GossipServer.EXCHANGES_PER_SECOND);
    }
}
