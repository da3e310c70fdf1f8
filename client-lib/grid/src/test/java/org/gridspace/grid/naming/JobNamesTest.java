package org.gridspace.grid.naming;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.gridspace.job.JobDetails;
import org.gridspace.job.JobDetailsEntry;
import org.junit.jupiter.api.Test;

class JobNamesTest {
    private static final UUID JOB = UUID.randomUUID();
    private static final JobNames NAMES =
            new JobNames(3, Map.of(6, "element 137"), List.of(List.of(), List.of("a", "b")), Set.of(2));

    @Test
    void entry_isReadAsNamesButNotAsDetails() {
        assertThat(JobNames.of(NAMES.toEntry(JOB, 1))).contains(NAMES);
        assertThat(JobDetails.of(NAMES.toEntry(JOB, 1))).isEmpty();
    }

    @Test
    void of_truncatedEntry_isEmpty() {
        JobDetailsEntry entry = NAMES.toEntry(JOB, 1);
        while (entry.data.length > 0) {
            entry.data = Arrays.copyOf(entry.data, entry.data.length - 1);
            assertThat(JobNames.of(entry)).isEmpty();
        }
    }

    @Test
    void of_labelWithEscapeCharacters_isCleaned() {
        var hostile = new JobNames(0, Map.of(0, "\u001b[2J"), List.of(), Set.of());

        assertThat(JobNames.of(hostile.toEntry(JOB, 1)).orElseThrow().ofTask(0)).isEqualTo("?[2J");
    }
}
