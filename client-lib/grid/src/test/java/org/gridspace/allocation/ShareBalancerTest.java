package org.gridspace.allocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.gridspace.allocation.ModelGrid.large;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.gridspace.allocation.ModelGrid.Worker;
import org.gridspace.discovery.SpaceDemand.Want;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that owners get the shares that they would get if every worker served every space. */
class ShareBalancerTest {
    private final ModelGrid grid = new ModelGrid();

    /** Returns the shares of half a minute that begins three seconds from now. */
    private Map<String, Double> shares() {
        grid.run(3);
        return grid.run(30);
    }

    private void assertEqualShares(Map<String, Double> shares, int owners) {
        double each = grid.workers.stream().mapToDouble(worker -> worker.slots).sum() / owners;
        assertThat(shares).hasSize(owners);
        shares.forEach((owner, slots) -> assertThat(slots).as(owner).isCloseTo(each, withinPercentage(10)));
    }

    @ParameterizedTest
    @CsvSource({"200, 3", "200, 5", "200, 10", "200, 30", "200, 100", "1000, 10", "1000, 30"})
    void owners_withOneSpaceEach_getEqualShares(int workers, int owners) {
        grid.addWorkers(workers);
        grid.addOwners(owners);
        assertEqualShares(shares(), owners);
        assertThat(grid.workers).allMatch(worker -> worker.calls.size() <= 4);
    }

    @ParameterizedTest
    @CsvSource({"10", "30"})
    void shares_onceBalanced_moveNoWorker(int owners) {
        grid.addWorkers(200);
        grid.addOwners(owners);
        grid.run(10);
        int before = grid.connections;
        grid.run(120);
        assertThat(grid.connections).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"10", "30"})
    void workers_ofDifferentSizes_areCountedByTheirSlots(int owners) {
        grid.addWorkers(197, worker -> worker.slots = 1 << grid.random.nextInt(5));
        grid.addWorkers(3, worker -> worker.slots = 64);
        grid.addOwners(owners);
        assertEqualShares(shares(), owners);
    }

    @ParameterizedTest
    @CsvSource({"2", "5", "9"})
    void owners_ofWhomSomeShareASpace_getEqualShares(int sharing) {
        grid.addWorkers(200);
        grid.addSpace(
                IntStream.range(0, sharing).mapToObj(i -> large("guest-" + i)).toArray(Want[]::new));
        grid.addOwners(10 - sharing);
        assertEqualShares(shares(), 10);
    }

    @Test
    void owner_withManySpaces_getsOneShare_andEachSpaceIsServed() {
        grid.addWorkers(200);
        List<UUID> many = IntStream.range(0, 40)
                .mapToObj(i -> grid.addSpace(large("eve")))
                .toList();
        grid.addOwners(9);
        assertEqualShares(shares(), 10);
        assertThat(many).allMatch(space -> !grid.calledTo(space).isEmpty());
    }

    @Test
    void nodes_thatAlsoServeTheirOwnSpace_giveEqualShares() {
        grid.addOwners(10).forEach(space -> grid.addWorkers(1, worker -> worker.home = space));
        assertEqualShares(shares(), 10);
        assertThat(grid.workers).noneMatch(worker -> worker.calls.contains(worker.home));
    }

    @ParameterizedTest
    @CsvSource({"1, 10", "5, 40", "8, 40", "12, 10"})
    void spaces_withTooFewWorkersForAll_takeTurns(int workers, int owners) {
        grid.addWorkers(workers);
        List<UUID> spaces = grid.addOwners(owners);
        Map<UUID, Long> servedAt = new HashMap<>();
        Map<String, Double> shares = new HashMap<>();
        for (int second = 0; second < 600; second++) {
            grid.workers.forEach(worker -> worker.calls.forEach(space -> servedAt.put(space, grid.now)));
            assertThat(spaces).allMatch(space -> grid.now - servedAt.getOrDefault(space, 0L) <= 90_000);
            grid.run(1).forEach((owner, slots) -> shares.merge(owner, slots / 600, Double::sum));
        }
        assertEqualShares(shares, owners);
        assertThat(grid.connections / workers).as("connections in ten minutes").isLessThan(150);
    }

    @Test
    void newOwner_onAWorkerWithoutRoom_isServedAtOnce() {
        List<Worker> only = grid.addWorkers(1);
        grid.addOwners(4);
        grid.run(5);
        assertThat(grid.calledTo(grid.addSpace(large("new")))).isEqualTo(only);
    }

    @Test
    void weight_onAllWorkers_multipliesTheShare() {
        grid.addWorkers(200, worker -> worker.weights = Map.of("owner-0", 3));
        grid.addOwners(10);
        shares().forEach((owner, slots) -> assertThat(slots)
                .as(owner)
                .isCloseTo(800.0 / 12 * (owner.equals("owner-0") ? 3 : 1), withinPercentage(10)));
    }

    @Test
    void debt_ofOneWorker_takesThatWorkerToTheCreditor_andMovesNoOther() {
        grid.addWorkers(200);
        List<UUID> spaces = grid.addOwners(10);
        grid.run(5);
        Worker debtor = grid.workers.stream()
                .filter(worker -> !worker.calls.contains(spaces.get(0)))
                .findFirst()
                .orElseThrow();
        int before = grid.connections;

        debtor.change(its -> its.weights = Map.of("owner-0", 1_000_000));
        grid.run(30);

        assertThat(debtor.calls).contains(spaces.get(0));
        assertThat(grid.connections - before).isLessThan(3);
    }

    @ParameterizedTest
    @CsvSource({"1, 512, 1", "1, 16, 1", "2, 16, 1", "32, 16, 1", "500, 512, 1", "32, 512, 1000000"})
    void falseClaims_ofOneMember_doNotDivertTheOtherWorkers(int workers, int slots, int weight) {
        grid.addWorkers(200);
        grid.addWorkers(workers, worker -> {
            worker.member = "eve";
            worker.slots = 0;
            worker.falseSlots = slots;
            worker.weights = weight == 1 ? Map.of() : Map.of("owner-0", weight);
        });
        grid.addOwners(10);
        assertEqualShares(shares(), 10);
    }

    @Test
    void space_thatHalfOfTheWorkersCannotReach_getsItsShareOfTheOthers() {
        grid.addWorkers(200);
        UUID remote = grid.addOwners(10).get(0);
        grid.workers.subList(0, 100).forEach(worker -> worker.change(its -> its.idle = Set.of(remote)));
        grid.run(20);
        Map<String, Double> shares = grid.run(10);
        assertThat(shares.get("owner-0")).isBetween(36.0, 88.0);
        assertThat(shares.get("owner-1")).isBetween(72.0, 93.0);
    }
}
