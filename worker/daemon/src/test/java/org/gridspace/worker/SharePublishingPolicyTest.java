package org.gridspace.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharePublishingPolicyTest {
    @Test
    void isDue_duringAndAfterWork_atTheStartEachMinuteAndAtTheEnd() {
        var policy = new SharePublishingPolicy(0);
        List<Integer> published = new ArrayList<>();
        for (int second = 3; second < 600; second += 3) {
            boolean isWorking = second <= 150;
            boolean getsCredit = second == 300;
            if (policy.isDue(isWorking || getsCredit, isWorking, second * 1_000L)) {
                published.add(second);
            }
        }
        assertThat(published).containsExactly(3, 63, 123, 153, 300);
    }
}
