package org.gridspace.worker.take;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.gridspace.allocation.WorkerStatus;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.SpaceCalls.Listing;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.discovery.WorkerNeeds;
import org.junit.jupiter.api.Test;

class CallMergerTest {
    private static final WorkerStatus STATUS =
            new WorkerStatus(new UUID(1, 1), Map.of(), Map.of(), null, false, Set.of());

    private final CallMerger merger = new CallMerger(null, STATUS, 1);

    private static FoundMember space(int number, Map<String, String> attributes) {
        return new FoundMember(
                new MemberInfo(MemberInfo.SPACE, "space", new UUID(0, number), "host:1", attributes), Instant.EPOCH);
    }

    private static List<FoundMember> busySpaces(int from, int to) {
        var demand = new SpaceDemand(true, List.of(new SpaceDemand.Want(WorkerNeeds.ANY, 1_024, 1_024)));
        return IntStream.range(from, to)
                .mapToObj(number -> space(number, Map.of(SpaceDemand.ATTRIBUTE, demand.text())))
                .toList();
    }

    @Test
    void listedSpaces_areServedIfTheyHaveDemandOrDoNotSay() {
        FoundMember busy = busySpaces(0, 1).get(0);
        FoundMember idle = space(1, Map.of(SpaceDemand.ATTRIBUTE, SpaceDemand.NONE.text()));
        FoundMember old = space(2, Map.of());
        merger.update(new Listing(List.of(), false, List.of(busy, idle, old), true), 0);
        assertThat(merger.spaces(0)).containsExactlyInAnyOrder(busy, old);
        merger.update(new Listing(List.of(), false, List.of(), true), 0);
        assertThat(merger.spaces(0)).isEmpty();
    }

    @Test
    void manyListedSpaces_areServedFourAtATime() {
        merger.update(new Listing(List.of(), false, busySpaces(0, 20), true), 0);
        assertThat(merger.spaces(0)).hasSize(4);
    }

    @Test
    void callOfALostTracker_withoutGossip_holdsWhileTheSpaceIsDown() {
        List<FoundMember> called = busySpaces(0, 1);
        merger.update(new Listing(called, true, List.of(), true), 0);
        merger.update(new Listing(called, false, List.of(), false), 1_000);
        merger.update(STATUS.withLoad(false, Set.of(called.get(0).info().id())));
        assertThat(merger.spaces(600_000)).isEqualTo(called);
    }

    @Test
    void callsOfALostTracker_holdWhileTheyLeadToTasks_andGossipAddsToThemAfterAWhile() {
        List<FoundMember> called = busySpaces(0, 4);
        merger.update(new Listing(called, true, List.of(), true), 0);
        merger.update(new Listing(called, false, busySpaces(4, 5), true), 1_000);
        assertThat(merger.spaces(20_000)).isEqualTo(called);
        assertThat(merger.spaces(40_000)).isEqualTo(busySpaces(0, 5));

        merger.update(STATUS.withLoad(false, Set.of(called.get(0).info().id())));
        assertThat(merger.spaces(41_000)).isEqualTo(busySpaces(1, 5));
    }
}
