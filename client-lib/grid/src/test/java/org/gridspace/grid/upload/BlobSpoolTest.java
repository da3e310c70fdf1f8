package org.gridspace.grid.upload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlobSpoolTest {
    @TempDir
    private Path folder;

    private static byte[] content(int seed) {
        var random = new Random(seed);
        byte[] bytes = new byte[random.nextInt(200_000)];
        random.nextBytes(bytes);
        return bytes;
    }

    @Test
    void copies_thatComeAndGo_keepTheirContentInBoundedSpace() throws IOException {
        try (var spool = new BlobSpool(folder)) {
            Deque<BlobSpool.Copy> kept = new ArrayDeque<>();
            for (int i = 0; i < 200; i++) {
                byte[] bytes = content(i);
                kept.add(spool.copy(out -> out.write(bytes), Long.MAX_VALUE));
                if (i >= 4) {
                    var read = new ByteArrayOutputStream();
                    kept.element().to(read);
                    kept.remove().delete();
                    assertThat(read.toByteArray()).isEqualTo(content(i - 4));
                }
                assertThat(spool.bytes()).isLessThanOrEqualTo(5 << 18);
            }
            assertThat(folder).isEmptyDirectory();
        }
    }

    @Test
    void copy_beyondTheLimitOrWithoutAFolder_keepsNothing() throws IOException {
        try (var spool = new BlobSpool(folder);
                var homeless = new BlobSpool(folder.resolve("missing"))) {
            assertThat(spool.copy(out -> out.write(new byte[200_000]), 100_000)).isNull();
            assertThat(spool.bytes()).isZero();
            assertThat(homeless.copy(out -> out.write(1), Long.MAX_VALUE)).isNull();
        }
    }

    @Test
    void copyToDiskOrMemory_withoutAFolder_keepsSmallContentInBoundedMemory() throws IOException {
        try (var spool = new BlobSpool(folder.resolve("missing"))) {
            assertThat(spool.copyToDiskOrMemory(out -> out.write(new byte[5 << 20])))
                    .isNull();
            BlobSpool.Copy last = null;
            for (int i = 0; i < 4; i++) {
                last = spool.copyToDiskOrMemory(out -> out.write(new byte[4 << 20]));
                assertThat(last).isNotNull();
            }
            assertThat(spool.copyToDiskOrMemory(out -> out.write(1))).isNull();

            last.delete();
            var read = new ByteArrayOutputStream();
            spool.copyToDiskOrMemory(out -> out.write(content(1))).to(read);
            assertThat(read.toByteArray()).isEqualTo(content(1));
        }
    }

    @Test
    void copy_contentThatFails_passesTheFailureOn() {
        try (var spool = new BlobSpool(folder)) {
            assertThatThrownBy(() -> spool.copy(out -> Files.copy(folder.resolve("absent"), out), Long.MAX_VALUE))
                    .hasMessageContaining("absent");
        }
    }
}
