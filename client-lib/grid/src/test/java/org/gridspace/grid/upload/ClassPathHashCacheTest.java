package org.gridspace.grid.upload;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.grid.upload.ClassPathHashCache.Fingerprint;
import org.gridspace.travel.WithheldNames;
import org.gridspace.vocabulary.ChunkHash;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassPathHashCacheTest {
    private static final UploadedClassPathEntry STORED = new UploadedClassPathEntry(
            new BlobReference(3, ChunkHash.of(new byte[] {1, 2, 3})),
            null,
            WithheldNames.of(List.of("db.properties")),
            WithheldNames.NONE);

    @TempDir
    Path folder;

    private Path jar(Instant changed) throws Exception {
        Path jar = Files.writeString(folder.resolve("program.jar"), "123");
        return Files.setLastModifiedTime(jar, FileTime.from(changed));
    }

    @Test
    void find_ofAPlaceThatStaysTheSame_isWhatItWasCalled() throws Exception {
        URL jar = jar(Instant.now().minusSeconds(60)).toUri().toURL();
        var places = new ClassPathHashCache(folder.resolve("cache"));
        Fingerprint sight = ClassPathHashCache.fingerprint(jar, "whole");

        assertThat(places.find(sight)).isNull();
        places.put(sight, STORED);
        assertThat(new ClassPathHashCache(folder.resolve("cache")).find(ClassPathHashCache.fingerprint(jar, "whole")))
                .extracting(UploadedClassPathEntry::encode)
                .isEqualTo(STORED.encode());
        assertThat(places.find(ClassPathHashCache.fingerprint(jar, "open"))).isNull();

        jar(Instant.now().minusSeconds(50));
        assertThat(places.find(ClassPathHashCache.fingerprint(jar, "whole"))).isNull();
    }

    @Test
    void put_ofAPlaceThatMayChangeWithinTheSameTick_isForgotten() throws Exception {
        Fingerprint sight =
                ClassPathHashCache.fingerprint(jar(Instant.now()).toUri().toURL(), "whole");
        var places = new ClassPathHashCache(folder.resolve("cache"));

        places.put(sight, STORED);

        assertThat(places.find(sight)).isNull();
    }

    @Test
    void fingerprint_ofANestedJar_followsTheOuterJar() throws Exception {
        var nested = new URL("jar:" + jar(Instant.now().minusSeconds(60)).toUri() + "!/BOOT-INF/lib/a.jar!/");
        Fingerprint before = ClassPathHashCache.fingerprint(nested, "whole");

        assertThat(before).isNotNull().isEqualTo(ClassPathHashCache.fingerprint(nested, "whole"));
        jar(Instant.now().minusSeconds(50));
        assertThat(ClassPathHashCache.fingerprint(nested, "whole")).isNotEqualTo(before);
    }

    @Test
    void look_atWhatOnlyALoaderCanRead_seesNothing() throws Exception {
        assertThat(ClassPathHashCache.fingerprint(new URL("http://127.0.0.1/program.jar"), "whole"))
                .isNull();
    }
}
