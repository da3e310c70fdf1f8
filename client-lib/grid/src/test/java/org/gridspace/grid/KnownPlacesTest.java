package org.gridspace.grid;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.gridspace.client.piece.StoredBytes;
import org.gridspace.grid.KnownPlaces.Sight;
import org.gridspace.vocabulary.PieceName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownPlacesTest {
    private static final StoredBytes STORED = new StoredBytes(3, PieceName.of(new byte[] {1, 2, 3}));

    @TempDir
    Path folder;

    private Path jar(Instant changed) throws Exception {
        Path jar = Files.writeString(folder.resolve("program.jar"), "123");
        return Files.setLastModifiedTime(jar, FileTime.from(changed));
    }

    @Test
    void find_ofAPlaceThatStaysTheSame_isWhatItWasCalled() throws Exception {
        URL jar = jar(Instant.now().minusSeconds(60)).toUri().toURL();
        var places = new KnownPlaces(folder.resolve("cache"));
        Sight sight = KnownPlaces.look(jar, "whole");

        assertThat(places.find(sight)).isNull();
        places.put(sight, STORED);
        assertThat(new KnownPlaces(folder.resolve("cache")).find(KnownPlaces.look(jar, "whole")))
                .isEqualTo(STORED);
        assertThat(places.find(KnownPlaces.look(jar, "open"))).isNull();

        jar(Instant.now().minusSeconds(50));
        assertThat(places.find(KnownPlaces.look(jar, "whole"))).isNull();
    }

    @Test
    void put_ofAPlaceThatMayChangeWithinTheSameTick_isForgotten() throws Exception {
        Sight sight = KnownPlaces.look(jar(Instant.now()).toUri().toURL(), "whole");
        var places = new KnownPlaces(folder.resolve("cache"));

        places.put(sight, STORED);

        assertThat(places.find(sight)).isNull();
    }

    @Test
    void look_atWhatOnlyALoaderCanRead_seesNothing() throws Exception {
        assertThat(KnownPlaces.look(new URL("http://127.0.0.1/program.jar"), "whole"))
                .isNull();
    }
}
