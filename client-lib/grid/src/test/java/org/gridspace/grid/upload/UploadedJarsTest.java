package org.gridspace.grid.upload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.UUID;
import org.gridspace.code.BlobStore;
import org.gridspace.code.TaskPacker;
import org.gridspace.task.GridCallable;
import org.junit.jupiter.api.Test;

class UploadedJarsTest {
    private static int factor = 7;

    @Test
    void classNames_ofAJob_areThoseThatItsCodeNames() {
        GridCallable<Integer> task = () -> 6 * factor;
        var shelf = new UploadedJars();
        factor++;
        shelf.register(new TaskPacker(true)
                .pack(task, task.getClass(), Map.of(), BlobStore.NONE)
                .code());
        assertThat(shelf.classNames())
                .contains(UploadedJarsTest.class.getName(), "org.assertj.core.api.Assertions")
                .doesNotContain("org.assertj.core.api.SoftAssertions", UUID.class.getName());
    }
}
