package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HelpTextTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "tracker",
                "space",
                "worker",
                "demo",
                "run",
                "new",
                "console",
                "dead",
                "why",
                "history",
                "stats",
                "transactions",
                "watch",
                "count",
                "remove",
                "queues",
                "peers",
                "doctor",
                "replicas",
                "backup",
                "destroy",
                "ls",
                "read",
                "take",
                "write",
                "policy",
                "policy explain",
                "verify",
                "verify outages",
                "verify soak",
                "verify processes",
                "help"
            })
    void help_atEightyColumns_flows(String command) {
        List<String> lines =
                Ran.gridspace((command + " --help").split(" ")).out().lines().toList();
        assertThat(lines).allMatch(line -> line.length() <= 80);
        for (int i = 1; i < lines.size(); i++) {
            String before = lines.get(i - 1).stripTrailing();
            String line = lines.get(i);
            boolean goesOn =
                    before.matches(".*[a-z,]") && line.matches(" *[a-z(].*") && !line.matches(" {0,3}\\S+  +.*");
            if (goesOn && indent(before) <= indent(line)) {
                assertThat(before.length() + 1 + line.strip().split(" ")[0].length())
                        .as("%s: '%s' could go on with '%s'", command, before, line)
                        .isGreaterThanOrEqualTo(80);
            }
        }
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }
}
