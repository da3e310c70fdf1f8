package org.gridspace.cli.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.acme.Thumbnails;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.gridspace.admin.space.SingleSpaceDirectory;
import org.gridspace.client.RemoteSpace;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.keys.Identity;
import org.gridspace.testkit.Browser;
import org.gridspace.testkit.SmallClassPath;
import org.gridspace.webui.http.ConsoleServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Reads in a browser where the hanging element of a mapping is. */
@ExtendWith(SmallClassPath.class)
class StragglerStackIT {
    private static final String CARD = ".stragglers";

    @Test
    void inProcess_hangingElement_isNamedWithItsStack() throws Exception {
        assertNamedWithStack(Grid.inProcess());
    }

    @Test
    void inSandbox_hangingElement_isNamedWithItsStack() throws Exception {
        assertNamedWithStack(Grid.local(2));
    }

    private static void assertNamedWithStack(Grid grid) throws Exception {
        List<String> files = IntStream.range(0, 60)
                .mapToObj(i -> i == 39 ? "<b>broken.jpg" : i + ".jpg")
                .toList();
        try (grid;
                GridExecutor pool = grid.executor("thumbnails");
                Browser browser = Browser.start();
                ConsoleServer console = consoleOf(grid)) {
            try {
                DaemonThreads.start(
                        "mapping",
                        new FutureTask<>(
                                () -> pool.map(files, Thumbnails::scale).toList()));
                browser.open(console.uri() + "/#jobs/" + pool.jobId());
                browser.await(CARD, "gridspace stack");

                browser.open(console.unlockedUri() + "&jobs/" + pool.jobId());
                browser.await(CARD, "element 39 (<b>broken.jpg)");
                browser.await(CARD + " .listing b", "com.acme.Thumbnails.decode(");

                assertThat(browser.await(CARD, "CountDownLatch.await").getText())
                        .contains("Thumbnails.scale(")
                        .doesNotContain("MapBatch");
                browser.await(".output", "No output");
            } finally {
                pool.shutdownNow();
            }
        }
    }

    private static ConsoleServer consoleOf(Grid grid) throws Exception {
        var spaces = new SingleSpaceDirectory(((RemoteSpace) grid.space()).address(), Identity.ANONYMOUS, List::of);
        return ConsoleServer.start(GridNetwork.LOOPBACK, 0, spaces, Identity.ANONYMOUS);
    }
}
