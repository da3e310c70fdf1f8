package org.gridspace.cli.system.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gridspace.cli.SecuredGrid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Role;
import org.gridspace.task.GridFile;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests files under a policy that grants no scratch space. */
class StrictFilesIT {
    @Test
    void path_ofAnySize_needsNoScratchSpace(@TempDir Path keys) throws Exception {
        List<Long> sizes = List.of(0L, 10L, 1_000_000L);
        var secured = new SecuredGrid("strict", keys);
        try (AutoCloseable grid = secured::close;
                WorkerNode worker = WorkerNode.start(WorkerConfig.of(
                                secured.network(Identity.load(secured.issue("attic", Role.LENDER))),
                                SourceCheckout.file("policy/strict.policy"))
                        .withSlots(1))) {
            assertThat(worker.awaitRegistered(SecuredGrid.TIMEOUT)).isTrue();
            try (GridExecutor pool = secured.connect(secured.issue("jos-laptop", Role.USER, "jo"))
                    .executor("strict", JobOptions.builder().anyWorker().build())) {
                var files =
                        sizes.stream().map(size -> GridFile.write("f", out -> out.write(new byte[size.intValue()])));

                assertThat(pool.map(files, file -> Files.size(file.path())).toList())
                        .isEqualTo(sizes);
                assertThatThrownBy(pool.submit(() -> GridFile.tempFolder().toString())::get)
                        .hasStackTraceContaining("${gridspace.scratch}");
            }
        }
    }
}
