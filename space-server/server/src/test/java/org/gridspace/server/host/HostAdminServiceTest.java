package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.client.SpaceControl;
import org.gridspace.keys.Identity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests repeated admin requests to destroy a space. */
class HostAdminServiceTest {
    private final AtomicInteger ends = new AtomicInteger();
    private final CountDownLatch ending = new CountDownLatch(1);
    private final CountDownLatch mayEnd = new CountDownLatch(1);
    private HostAdminService control;
    private SpaceControl stub;

    @BeforeEach
    void export() throws Exception {
        HostAdminService.Exported exported = HostAdminService.export("127.0.0.1", Identity.ANONYMOUS);
        control = exported.control();
        stub = exported.stub();
        control.activate(stub, this::end);
    }

    @AfterEach
    void close() {
        mayEnd.countDown();
        control.close();
    }

    private void end() {
        ends.incrementAndGet();
        ending.countDown();
        try {
            mayEnd.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void destroy_whileTheSpaceEnds_returnsAndEndsItOnce() throws Exception {
        stub.destroy();
        ending.await();
        stub.destroy();
        assertThat(ends).hasValue(1);
    }
}
