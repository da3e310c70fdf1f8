package org.gridspace.grid.upload;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InputFolderTest {
    @TempDir
    private Path home;

    private Path data;

    @BeforeEach
    void createFolders() throws IOException {
        home = home.toRealPath();
        data = home.resolve("data");
        for (String name : List.of(
                "data/public.txt",
                "data/array/.zarray",
                "data/.git/config",
                "data/copy/member.pem",
                "data/copy/owner",
                "data/.env",
                ".ssh/config",
                "own/local",
                "id_rsa")) {
            Files.createDirectories(home.resolve(name).getParent());
            Files.writeString(home.resolve(name), "mock");
        }
        var gray = new byte[64];
        Arrays.fill(gray, (byte) 0xce); // begins like a keystore
        Files.write(data.resolve("array/0.0"), gray);
        Files.writeString(data.resolve("notes.txt"), "-----BEGIN PRIVATE KEY-----\r\nmock", StandardCharsets.UTF_16);
        Files.createSymbolicLink(data.resolve("hosts"), home.resolve(".ssh/config"));
        Files.createSymbolicLink(data.resolve("more"), home.resolve("own"));
        Files.createSymbolicLink(data.resolve("plain.txt"), home.resolve("id_rsa"));
    }

    private InputFolder list(Path root, boolean areWorkersTrusted) throws IOException {
        return new InputFolder(root, new PrivateFolders(List.of(home.resolve("own")), home, home), areWorkersTrusted);
    }

    private static List<String> sent(InputFolder folder) throws IOException {
        var bytes = new ByteArrayOutputStream();
        folder.to(bytes);
        List<String> names = new ArrayList<>();
        try (var zip = new ZipInputStream(new ByteArrayInputStream(bytes.toByteArray()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                names.add(entry.getName());
            }
        }
        return names;
    }

    @Test
    void input_forAnyWorker_hasOnlyTheDataAndNamesTheRest() throws IOException {
        InputFolder folder = list(data, false);

        assertThat(sent(folder)).containsExactly("array/", "array/.zarray", "array/0.0", "public.txt");
        assertThat(folder.omissions("data").orElseThrow())
                .contains(
                        ".git, copy, hosts, more",
                        ".env, notes.txt, plain.txt",
                        "trustedWorkersOnly",
                        "input of its own");
    }

    @Test
    void input_forTrustedWorkers_hasItsSecretFilesButNoPrivateFolder() throws IOException {
        assertThat(sent(list(data, true)))
                .containsExactly(
                        ".env", "array/", "array/.zarray", "array/0.0", "notes.txt", "plain.txt", "public.txt");
    }

    @Test
    void hiddenFolder_asAnInputOfItsOwn_isSentWithoutAWarning() throws IOException {
        InputFolder folder = list(data.resolve(".git"), false);

        assertThat(sent(folder)).containsExactly("config");
        assertThat(folder.omissions("history")).isEmpty();
    }
}
