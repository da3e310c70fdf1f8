package org.gridspace.child;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.security.Permissions;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.gridspace.child.AccessAdvisor.Use;
import org.gridspace.travel.WarningReceiver;
import org.junit.jupiter.api.Test;

/** Tests the advice of a process without OS isolation, whose home folder is its own temporary folder. */
class AccessAdvisorTest {
    private final Path file =
            Path.of(System.getProperty("java.io.tmpdir"), UUID.randomUUID().toString());
    private final List<String> warnings = new ArrayList<>();
    private final AccessAdvisor advisor = new AccessAdvisor(WarningReceiver.showing(warnings::add), new Permissions());

    @Test
    void file_thatIsMissingInTheReplacedHome_isReported() {
        advisor.onUse(file, Use.UNKNOWN);
        advisor.onUse(file, Use.READ);
        advisor.onTaskEnd();

        assertThat(warnings).singleElement().asString().contains(file.toString(), "user.home");
    }

    @Test
    void file_thatTheTaskWritesAndDeletes_isNotReported() {
        advisor.onUse(file, Use.READ);
        advisor.onUse(file, Use.WRITE);
        advisor.onUse(file, Use.READ);
        advisor.onTaskEnd();

        assertThat(warnings).isEmpty();
    }
}
