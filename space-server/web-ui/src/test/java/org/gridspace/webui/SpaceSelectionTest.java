package org.gridspace.webui;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.admin.grid.GridMonitor;
import org.gridspace.admin.grid.GridOverview;
import org.gridspace.admin.job.GridWorker;
import org.gridspace.admin.job.JobAdvisor;
import org.gridspace.admin.space.SpaceDirectory;
import org.gridspace.client.SpaceClient;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.NodeCard;
import org.gridspace.discovery.SpaceDemand;
import org.junit.jupiter.api.Test;

class SpaceSelectionTest {
    private static final int NODES = 1_000;

    private final List<FoundMember> spaces = new ArrayList<>();
    private final Set<String> contacted = ConcurrentHashMap.newKeySet();

    /** Records to which spaces the console tries to connect. */
    private final class Directory implements SpaceDirectory {
        @Override
        public List<String> names() {
            return spaces.stream().map(space -> space.info().name()).toList();
        }

        @Override
        public Set<String> unwatched() {
            return SpaceSelection.unwatched(spaces);
        }

        @Override
        public SpaceClient connect(String name) throws IOException {
            contacted.add(name);
            throw new IOException("no answer");
        }

        @Override
        public List<GridWorker> workers() {
            return List.of();
        }

        @Override
        public String commandOptions() {
            return "";
        }

        @Override
        public void close() {}
    }

    private void add(String name, Map<String, String> attributes) {
        spaces.add(new FoundMember(
                new MemberInfo(MemberInfo.SPACE, name, UUID.randomUUID(), "here:1", attributes), Instant.EPOCH));
    }

    @Test
    void view_ofAThousandIdleNodes_listsAllButConnectsOnlyToThoseThatMatter() {
        String idle = SpaceDemand.NONE.text();
        for (int i = 0; i < NODES; i++) {
            add("node" + i, Map.of(NodeCard.ATTRIBUTE, "node" + i, SpaceDemand.ATTRIBUTE, idle));
        }
        add(
                "with jobs",
                Map.of(NodeCard.ATTRIBUTE, "x", SpaceDemand.ATTRIBUTE, new SpaceDemand(true, List.of()).text()));
        add("previous release", Map.of(NodeCard.ATTRIBUTE, "y"));
        add("standalone", Map.of(SpaceDemand.ATTRIBUTE, idle));
        assertThat(SpaceSelection.idle(spaces)).hasSize(NODES).allMatch(name -> name.startsWith("node"));

        try (var monitor = new GridMonitor(new Directory(), JobAdvisor.NONE, Duration.ofMinutes(2))) {
            GridOverview view = monitor.view();

            assertThat(contacted)
                    .hasSize(SpaceSelection.MAX_IDLE_NODES + 3)
                    .contains("with jobs", "previous release", "standalone");
            assertThat(view.spaces())
                    .hasSameSizeAs(spaces)
                    .filteredOn(space -> !contacted.contains(space.name()))
                    .allMatch(space -> space.entries() == GridOverview.Space.NOT_POLLED);
        }
    }
}
