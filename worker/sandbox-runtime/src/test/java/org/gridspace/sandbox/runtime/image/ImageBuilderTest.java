package org.gridspace.sandbox.runtime.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageBuilderTest {
    @TempDir
    private Path directory;

    /** Workers that start at the same time on a new machine all build the same image. */
    @Test
    void publish_anotherHasMadeItMeanwhile_leavesHis() throws Exception {
        SandboxRuntimeClasses classes = SandboxRuntimeClasses.collect();
        Path home = directory.resolve("home");

        assertThat(ImageBuilder.publish(image("first", classes), home, Jdk.running(), classes))
                .isTrue();
        assertThat(ImageBuilder.publish(image("second", classes), home, Jdk.running(), classes))
                .isFalse();

        assertThat(home.resolve("first")).exists();
    }

    @Test
    void publish_somethingElseIsThere_saysSo() throws Exception {
        SandboxRuntimeClasses classes = SandboxRuntimeClasses.collect();
        Path home = Files.createDirectory(directory.resolve("home"));
        Files.createFile(home.resolve("notes"));

        assertThatThrownBy(() -> ImageBuilder.publish(image("first", classes), home, Jdk.running(), classes))
                .isInstanceOf(FileSystemException.class);
    }

    /** Nothing replaces an image whose files a power cut has truncated. */
    @Test
    void publish_beforeTheImageGetsItsName_forcesItsFilesToDisk() throws Exception {
        SandboxRuntimeClasses classes = SandboxRuntimeClasses.collect();
        Path image = image("first", classes);
        Path events = directory.resolve("events.jfr");
        try (var recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            ImageBuilder.publish(image, directory.resolve("home"), Jdk.running(), classes);
            recording.dump(events);
        }

        assertThat(RecordingFile.readAllEvents(events))
                .filteredOn(event -> event.hasField("path"))
                .extracting(event -> event.getString("path"))
                .contains(image + "/first", image + "/stamp");
    }

    @Test
    void writeJars_always_includesTheAnnotationsOfChangedFields() throws Exception {
        ImageBuilder.writeJars(directory, SandboxRuntimeClasses.collect());

        try (var jar = new ZipFile(directory.resolve(SandboxImage.CODEC).toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName))
                    .contains("org/gridspace/client/FormerName.class", "org/gridspace/client/RemovedFields.class");
        }
    }

    private Path image(String name, SandboxRuntimeClasses classes) throws IOException {
        Path image = Files.createDirectories(directory.resolve(name + "-made"));
        Files.createFile(image.resolve(name));
        Files.writeString(image.resolve("stamp"), ImageBuilder.stamp(Jdk.running(), classes));
        return image;
    }
}
