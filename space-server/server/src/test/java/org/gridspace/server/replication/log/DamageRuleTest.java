package org.gridspace.server.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.gridspace.server.replication.log.DamageRule.Action;
import org.gridspace.server.replication.log.DamageRule.Finding;
import org.gridspace.server.replication.log.DamageRule.Occasion;
import org.gridspace.server.replication.log.DamageRule.Role;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DamageRuleTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "any", textBlock = """
            # occasion | finding    | role            | by default       | with --accept-loss
            COMMAND | NO_LOSS       | any             | WAIT             | WAIT
            COMMAND | OVERDUE       | any             | GIVE_UP          | GIVE_UP
            COMMAND | OUTDATED      | any             | REBUILD          | REBUILD
            COMMAND | LOST          | ALONE_REPLAYING | COMPARE_AS_EMPTY | COMPARE_AS_EMPTY
            COMMAND | LOST          | ALONE_SERVING   | STOP             | STOP
            COMMAND | LOST          | LEADER          | COMPARE_AS_EMPTY | COMPARE_AS_EMPTY
            COMMAND | LOST          | FOLLOWER        | COMPARE_AS_EMPTY | COMPARE_AS_EMPTY
            START   | NO_LOSS       | any             | SERVE            | SERVE
            START   | LOST          | any             | REFUSE           | SERVE
            START   | REPORTED_LOST | any             | REFUSE           | SERVE
            CHECK   | NO_LOSS       | any             | WAIT             | WAIT
            CHECK   | LOST          | ALONE_REPLAYING | WAIT             | WAIT
            CHECK   | LOST          | ALONE_SERVING   | STOP             | STOP
            CHECK   | LOST          | LEADER          | REPORT           | REMOVE
            CHECK   | LOST          | FOLLOWER        | REPORT           | REPORT
            CHECK   | REPORTED_LOST | ALONE_REPLAYING | WAIT             | WAIT
            CHECK   | REPORTED_LOST | ALONE_SERVING   | WAIT             | WAIT
            CHECK   | REPORTED_LOST | LEADER          | WAIT             | REMOVE
            CHECK   | REPORTED_LOST | FOLLOWER        | WAIT             | WAIT
            """)
    void decide_eachSituation_givesItsAction(
            Occasion occasion, Finding finding, Role role, Action byDefault, Action ifAccepted) {
        assertThat(role == null ? Stream.of(Role.values()) : Stream.of(role)).allSatisfy(each -> {
            assertThat(DamageRule.decide(occasion, finding, each, false)).isEqualTo(byDefault);
            assertThat(DamageRule.decide(occasion, finding, each, true)).isEqualTo(ifAccepted);
        });
    }
}
