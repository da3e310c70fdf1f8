package org.gridspace.grid;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.gridspace.client.piece.FolderStream;
import org.gridspace.disk.PlaceState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenPartTest {
    @TempDir
    Path folder;

    private static List<String> files(byte[] jar) throws IOException {
        List<String> names = new ArrayList<>();
        try (var zip = new ZipInputStream(new ByteArrayInputStream(jar))) {
            for (ZipEntry each = zip.getNextEntry(); each != null; each = zip.getNextEntry()) {
                if (!each.isDirectory()) {
                    names.add(each.getName());
                }
            }
        }
        return names;
    }

    private static byte[] open(Path place) throws IOException {
        var bytes = new ByteArrayOutputStream();
        OpenPart.write(place, bytes);
        return bytes.toByteArray();
    }

    private void divide(Path place) throws IOException {
        assertThat(OpenPart.secrets(place)).containsOnlyKeys("config/application.yml", "server.P12");
        assertThat(files(open(place))).containsExactly("com/acme/Main.class", "config/texts.properties");
    }

    @Test
    void place_withWhatLooksLikeSecrets_isDivided() throws Exception {
        Path program = folder.resolve("classes");
        for (String name :
                List.of("com/acme/Main.class", "config/application.yml", "config/texts.properties", "server.P12")) {
            Path file = program.resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, name);
        }
        divide(program);

        var all = OpenPart.secrets(program);
        all.put("com/acme/Main.class", new byte[0]);
        all.put("config/texts.properties", new byte[0]);
        divide(Files.write(folder.resolve("program.jar"), OpenPart.jar(all)));
    }

    @Test
    void write_ofTheSameFiles_givesTheSameBytes() throws Exception {
        Path program = Files.createDirectory(folder.resolve("classes"));
        Files.writeString(program.resolve("a"), "1");
        byte[] first = open(program);
        Files.setLastModifiedTime(program.resolve("a"), java.nio.file.attribute.FileTime.fromMillis(5_000_000));

        assertThat(open(program)).isEqualTo(first);
    }

    @Test
    void folder_withASocketAndALinkToNothing_travelsWithoutThem() throws Exception {
        Files.writeString(folder.resolve("Main.class"), "code");
        Files.createSymbolicLink(folder.resolve(".#Main.java"), Path.of("an editor's lock"));
        try (var socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(folder.resolve("socket")));
            var whole = new ByteArrayOutputStream();
            FolderStream.write(folder, whole);

            assertThat(files(whole.toByteArray())).containsExactly("Main.class");
            assertThat(files(open(folder))).containsExactly("Main.class");
            assertThat(PlaceState.of(folder).bytes()).isEqualTo(4);
        }
    }
}
