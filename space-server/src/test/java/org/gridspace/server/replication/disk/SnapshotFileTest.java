package org.gridspace.server.replication.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.service.Engines;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A snapshot becomes an engine while it's checked. */
class SnapshotFileTest {
    private static final ImageReader ENGINES = Engines.standard(Polling.DEFAULT)::restore;

    @TempDir
    private Path folder;

    private byte[] image;
    private SnapshotFile snapshot;

    @BeforeEach
    void write() throws IOException {
        try (InputStream hex = SpaceEngine.class.getResourceAsStream("image-2.txt")) {
            image = HexFormat.of().parseHex(new String(hex.readAllBytes(), StandardCharsets.UTF_8).replace("\n", ""));
        }
        snapshot = SnapshotFile.write(folder, 1, 7, out -> out.write(image));
    }

    @Test
    void check_whole_givesTheEngineOfItsImage() throws IOException {
        var again = new ByteArrayOutputStream();
        snapshot.check(ENGINES).engine().image().writeTo(again);

        assertThat(again.toByteArray()).isEqualTo(image);
    }

    @Test
    void check_flippedOrCutAnywhere_saysThatItIsDamaged() throws IOException {
        byte[] whole = Files.readAllBytes(snapshot.path());
        for (int at = 0; at < whole.length; at++) {
            byte[] flipped = whole.clone();
            flipped[at] ^= (byte) (1 << at % Byte.SIZE);
            for (byte[] damaged : new byte[][] {flipped, Arrays.copyOf(whole, at)}) {
                Files.write(snapshot.path(), damaged);
                assertThatThrownBy(() -> snapshot.check(ENGINES))
                        .as("at %d", at)
                        .isInstanceOf(StorageDamaged.class);
            }
        }
    }

    @Test
    void check_wholeButNoImage_givesNoEngine() throws IOException {
        SnapshotFile other = SnapshotFile.write(folder, 1, 8, out -> out.write(new byte[100]));

        assertThat(other.check(ENGINES)).isEqualTo(new WholeSnapshot(other, null));
    }
}
