package org.gridspace.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnerSecretTest {
    @TempDir
    Path folder;

    @Test
    void load_withoutFile_makesOneThatOnlyItsOwnerCanRead() throws Exception {
        Path file = folder.resolve("home/.gridspace/local");

        OwnerSecret first = OwnerSecret.load(file);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(Files.size(file)).isEqualTo(32);
        assertThat(OwnerSecret.load(file)).isEqualTo(first);
        try (var files = Files.list(file.getParent())) {
            assertThat(files).containsExactly(file);
        }
    }

    @Test
    void load_byManyAtOnce_givesAllTheSameSecret() throws Exception {
        Path file = folder.resolve("local");
        var threads = Executors.newFixedThreadPool(8);
        try {
            Callable<OwnerSecret> load = () -> OwnerSecret.load(file);
            var secrets = new ArrayList<OwnerSecret>();
            for (Future<OwnerSecret> secret :
                    threads.invokeAll(List.of(load, load, load, load, load, load, load, load))) {
                secrets.add(secret.get());
            }
            assertThat(secrets).containsOnly(OwnerSecret.load(file));
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void load_readableByOthers_isRefused() throws Exception {
        Path file = folder.resolve("local");
        OwnerSecret.load(file);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        assertThatThrownBy(() -> OwnerSecret.load(file))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("readable by users other than its owner");
    }

    @Test
    void toString_always_saysNothingOfTheSecret() throws Exception {
        Path file = folder.resolve("local");
        OwnerSecret secret = OwnerSecret.load(file);

        String hex = HexFormat.of().formatHex(Files.readAllBytes(file));
        assertThat(hex).doesNotContain(secret.owner());
        assertThat(secret.toString()).isEqualTo("OwnerSecret[" + secret.owner() + "]");
    }

    @Test
    void seal_ofSomething_isOpenedByItsOwnerOnly() throws Exception {
        OwnerSecret owner = OwnerSecret.load(folder.resolve("one"));
        OwnerSecret other = OwnerSecret.load(folder.resolve("other"));
        byte[] sealed = owner.seal(new byte[] {1, 2, 3});

        assertThat(owner.open(sealed)).containsExactly(1, 2, 3);
        assertThat(owner.seal(new byte[] {1, 2, 3})).isEqualTo(sealed); // so its name in a space is the same too
        assertThatThrownBy(() -> other.open(sealed)).isInstanceOf(IllegalArgumentException.class);
        sealed[sealed.length - 1]++;
        assertThatThrownBy(() -> owner.open(sealed)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> owner.open(new byte[3])).isInstanceOf(IllegalArgumentException.class);
    }
}
