package org.gridspace.code;

import static org.assertj.core.api.Assertions.assertThat;

import org.gridspace.graph.ValueComparison;
import org.gridspace.task.GridFile;
import org.gridspace.task.file.FileContent;
import org.junit.jupiter.api.Test;

class FileComparisonTest {
    @Test
    void areSame_filesThatDifferOnlyInTheirPermissions_agree() {
        FileContent content = GridFile.write("a", out -> out.write(1)).content();

        assertThat(ValueComparison.areSame(content, content.withMode("rw-------")))
                .isTrue();
    }
}
