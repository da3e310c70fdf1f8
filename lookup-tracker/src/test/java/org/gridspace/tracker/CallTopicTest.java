package org.gridspace.tracker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.gridspace.allocation.WorkerStatus;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.discovery.WorkerNeeds;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.junit.jupiter.api.Test;

class CallTopicTest {
    private static final UUID SPACE = new UUID(7, 7);

    private final MemberView view = new MemberView();
    private final CallTopic topic = new CallTopic(view, () -> this.now, 1);
    private long now;
    private int subscribers;
    private int messages;

    private final class Worker implements Subscriber {
        final Map<UUID, FoundMember> spaces = new HashMap<>();
        final Member member;

        Worker(Role role) {
            member = new Member("grid", "m" + subscribers, Set.of(role), "m" + subscribers);
        }

        @Override
        public Member member() {
            return member;
        }

        @Override
        public void put(FoundMember record) {
            messages++;
            spaces.put(record.info().id(), record);
        }

        @Override
        public void remove(UUID id) {
            messages++;
            spaces.remove(id);
        }
    }

    private List<Worker> subscribe(int count, Role role) {
        List<Worker> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            var worker = new Worker(role);
            var status = new WorkerStatus(new UUID(0, subscribers++), Map.of(), Map.of(), null, false, Set.of());
            topic.subscribe(worker, status.toParameters());
            all.add(worker);
        }
        topic.runDue();
        return all;
    }

    private static Map<String, String> waiting(int tasks) {
        List<SpaceDemand.Want> wants =
                tasks == 0 ? List.of() : List.of(new SpaceDemand.Want(WorkerNeeds.ANY, tasks, tasks));
        return Map.of(SpaceDemand.ATTRIBUTE, new SpaceDemand(true, wants).text());
    }

    private long register(String address, Map<String, String> attributes) {
        view.put(new FoundMember(new MemberInfo(MemberInfo.SPACE, "s", SPACE, address, attributes), Instant.EPOCH));
        return topic.runDue();
    }

    private static List<Worker> called(List<Worker> workers) {
        return workers.stream().filter(worker -> !worker.spaces.isEmpty()).toList();
    }

    @Test
    void smallDemand_fromStartToEnd_costsMessagesOnlyToTheCalledWorkers() {
        List<Worker> workers = subscribe(200, Role.WORKER);
        assertThat(register("a:1", waiting(0))).isEqualTo(Topic.NEVER);
        now += register("a:1", waiting(1));
        assertThat(called(workers)).hasSize(3);
        topic.runDue();
        assertThat(called(workers)).hasSize(6);
        register("a:1", waiting(2));
        assertThat(register("a:1", waiting(0))).isEqualTo(Topic.NEVER);

        assertThat(called(workers)).isEmpty();
        assertThat(messages).isEqualTo(12);
    }

    @Test
    void space_thatMovesAndThenLeaves_isUpdatedAndRemoved() {
        Worker worker = subscribe(1, Role.WORKER).get(0);
        register("a:1", waiting(1));
        register("b:2", waiting(1));
        assertThat(worker.spaces.get(SPACE).info().address()).isEqualTo("b:2");
        view.remove(SPACE);
        topic.runDue();
        assertThat(worker.spaces).isEmpty();
    }

    @Test
    void spaceWithoutTheAttribute_untilItIsUpgraded_goesToEveryWorker() {
        List<Worker> workers = subscribe(10, Role.WORKER);
        register("a:1", waiting(1));
        register("a:1", Map.of());
        workers.addAll(subscribe(10, Role.LENDER));
        assertThat(workers)
                .allMatch(worker -> worker.spaces.get(SPACE).info().attributes().isEmpty());

        register("a:1", waiting(0));
        assertThat(called(workers)).isEmpty();
    }

    @Test
    void lendersAndUsers_howeverMany_takeNoCallFromWorkers() {
        List<Worker> others = subscribe(100, Role.LENDER);
        others.addAll(subscribe(100, Role.USER));
        List<Worker> workers = subscribe(10, Role.WORKER);
        register("a:1", waiting(1));
        assertThat(called(workers)).hasSize(3);
        assertThat(called(others)).hasSize(3);
    }

    @Test
    void lender_withTooManySubscriptions_isRefusedUntilOneEnds() {
        Map<String, String> status = Map.of("id", SPACE.toString());
        List<Worker> same =
                Stream.generate(() -> new Worker(Role.LENDER)).limit(66).toList();
        same.subList(0, 64).forEach(worker -> topic.subscribe(worker, status));
        assertThatIllegalArgumentException().isThrownBy(() -> topic.subscribe(same.get(64), status));
        topic.unsubscribe(same.get(64));

        topic.unsubscribe(same.get(0));
        assertThatNoException().isThrownBy(() -> topic.subscribe(same.get(65), status));
    }

    @Test
    void calledWorker_thatDisconnects_isReplaced() {
        List<Worker> workers = subscribe(10, Role.WORKER);
        register("a:1", waiting(1));
        Worker dead = called(workers).get(0);
        workers.remove(dead);
        topic.unsubscribe(dead);
        topic.runDue();
        assertThat(called(workers)).hasSize(3);
    }
}
