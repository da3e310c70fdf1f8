package org.gridspace.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.gridspace.server.replication.peers.FollowerStatus;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.TransferRoom;
import org.junit.jupiter.api.Test;

class DiskShortagesTest {
    private static final TransferRoom LACKING = new TransferRoom(60, 45);

    private final HostPeer host = new HostPeer(UUID.randomUUID().toString(), "h:1", "h:2");
    private final DiskShortages shortages = new DiskShortages();

    @Test
    void hostThatIsNoMember_isListedWithoutAVote() {
        shortages.record(host, LACKING, 0);

        assertThat(shortages.addTo(List.of(), 0)).containsExactly(new FollowerStatus(host, false, 0, 0, LACKING));
    }

    @Test
    void report_thatIsNotRepeated_expires() {
        var follower = new FollowerStatus(host, true, 70, 9);
        shortages.record(host, LACKING, 0);

        assertThat(shortages.addTo(List.of(follower), TimeUnit.SECONDS.toNanos(59)))
                .containsExactly(follower.with(LACKING));
        assertThat(shortages.addTo(List.of(follower), TimeUnit.SECONDS.toNanos(61)))
                .containsExactly(follower);
    }
}
