package org.gridspace.sandbox.runtime.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildLockTest {
    @TempDir
    private Path directory;

    private final AtomicInteger made = new AtomicInteger();

    private void make(CountDownLatch others) throws IOException {
        Path image = directory.resolve("images/image");
        BuildLock.buildIfAbsent(directory.resolve("images/image.lock"), () -> Files.exists(image), () -> {
            made.incrementAndGet();
            try {
                assertThat(others.await(30, TimeUnit.SECONDS)).isTrue();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            Files.createFile(image);
        });
    }

    @Test
    void make_manyAtOnce_isDoneByOne() throws Exception {
        var others = new CountDownLatch(4);
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            List<Future<?>> all = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                all.add(threads.submit(() -> {
                    others.countDown();
                    make(others);
                    return null;
                }));
            }
            for (Future<?> one : all) {
                one.get(30, TimeUnit.SECONDS);
            }
        } finally {
            threads.shutdownNow();
        }
        assertThat(made).hasValue(1);
    }

    @Test
    void make_thatFails_isTriedByTheNext() throws Exception {
        Path lock = directory.resolve("lock");
        assertThatThrownBy(() -> BuildLock.buildIfAbsent(lock, () -> false, () -> {
                    throw new IOException("no jlink");
                }))
                .hasMessage("no jlink");

        BuildLock.buildIfAbsent(lock, () -> false, made::incrementAndGet);

        assertThat(made).hasValue(1);
    }

    @Test
    void make_whereNothingCanBeLocked_isDoneAllTheSame() throws Exception {
        BuildLock.buildIfAbsent(Files.createDirectory(directory.resolve("folder")), () -> false, made::incrementAndGet);

        assertThat(made).hasValue(1);
    }
}
