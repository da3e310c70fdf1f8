package org.gridspace.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicReference;
import org.apache.logging.log4j.LogManager;
import org.junit.jupiter.api.Test;

class RaftErrorFilterTest {
    /**
     * Logs an exception as the Raft library does, and returns what the thread's uncaught exception handler receives.
     */
    private static Throwable toldOf(Throwable caught) throws InterruptedException {
        var told = new AtomicReference<Throwable>();
        var thread = new Thread(() -> LogManager.getLogger("org.apache.ratis.server.impl.StateMachineUpdater")
                .error("caught", caught));
        thread.setUncaughtExceptionHandler((where, thrown) -> told.set(thrown));
        RaftErrorFilter.install();
        thread.start();
        thread.join();
        return told.get();
    }

    @Test
    void error_caughtByTheRaftLibrary_isAsGoodAsUncaught() throws Exception {
        var error = new OutOfMemoryError("Java heap space");
        assertThat(toldOf(new IllegalStateException("wrapped", error))).isSameAs(error);
    }

    @Test
    void exception_caughtByTheRaftLibrary_isItsOwnBusiness() throws Exception {
        assertThat(toldOf(new IllegalStateException("closed"))).isNull();
    }
}
