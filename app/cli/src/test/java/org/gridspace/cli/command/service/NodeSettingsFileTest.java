package org.gridspace.cli.command.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.gridspace.cli.node.NodeConfig;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.peer.PeerSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeSettingsFileTest {
    @TempDir
    private Path folder;

    private NodeConfig read(byte[] bytes, Map<String, List<String>> given) throws IOException {
        return new NodeSettingsFile(Files.write(folder.resolve("node.conf"), bytes), true, given).read();
    }

    private NodeConfig read(String text) throws IOException {
        return read(text.getBytes(UTF_8), Map.of());
    }

    private static WorkerConfig worker(NodeConfig plan) {
        return Objects.requireNonNull(plan.worker()).apply(GridNetwork.loopback());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void read_asPeopleWriteAndSaveIt_givesTheSamePlan(Charset charset) throws IOException {
        NodeConfig clean = read(
                "slots = 3\ntracker = a:1\ntracker = b\nspace = my space\nwhen = idle\nhours = 19:30-07:00\non-battery = true\n");
        NodeConfig saved = read(
                "\ufeff# mine\r\n  SLOTS=3 # few\r\n\r\ntracker: a:1, b\r\nspace = \"my space\"\r\nWhen = Idle\r\nhours = 19:30-07:00\r\non_battery = Yes"
                        .getBytes(charset),
                Map.of());

        assertThat(clean.trackers()).containsExactly(new TrackerAddress("a", 1), new TrackerAddress("b", 4160));
        assertThat(worker(clean).slots()).isEqualTo(3);
        assertThat(saved).usingRecursiveComparison().ignoringFields("worker").isEqualTo(clean);
        assertThat(worker(saved)).as("or the worker would start anew").isEqualTo(worker(clean));
    }

    @Test
    void read_latin1_namesTheFileAndTheRemedy() {
        assertThatThrownBy(() -> read("space = Zürich".getBytes(ISO_8859_1), Map.of()))
                .hasMessageContainingAll("node.conf", "save it as UTF-8");
    }

    @Test
    void read_optionOnTheCommandLine_goesFirst() throws IOException {
        assertThat(worker(read("slots = 3".getBytes(UTF_8), Map.of("--slots", List.of("5"))))
                        .slots())
                .isEqualTo(5);
    }

    @Test
    void read_relativePath_isFromWhereTheFileIs() throws IOException {
        assertThatThrownBy(() -> read("policy = mine.policy"))
                .hasMessageContaining("node.conf:1: policy file not found");
        Path mine = Files.createFile(folder.resolve("mine.policy"));

        assertThat(worker(read("policy = mine.policy")).policy()).isEqualTo(mine);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            slot = 2         | unknown setting 'slot'; did you mean 'slots'?
            heap = 4         | heap must be at least 64m
            heap = plenty    | heap: 'plenty' is not a size; write one such as 512m or 2 GB
            slots = many     | slots: 'many' is not an integer
            slots = 0        | a worker must have 1 to 512 slots, not 0
            slots 2          | expected NAME = VALUE, such as slots = 2
            slots =          | slots has an empty or invalid value
            memory = 1g      | memory is already set on line 1
            work = perhaps   | work must be yes or no, not perhaps
            idle-after = 5m  | idle-after and idle-load require when idle
            replicas = 3     | replicas 3 requires data DIR
            relay-rate = 1k  | relay-rate: the rate of a relay must be at least 64k per second
            upload = yes     | upload yes: must be none, lan or all
            upload-rate = 0  | upload-rate 0: must be at least 64kb, or unlimited; to upload nothing, use upload none
            """)
    void read_wrongLine_isNamed(String line, String words) {
        assertThatThrownBy(() -> read("memory = 2g\n" + line + "\nlabel = gpu"))
                .isInstanceOf(CommandFailedException.class)
                .hasMessage(folder.resolve("node.conf") + ":2: " + words);
    }

    @Test
    void read_uploadSettings_reachTheWorker() throws IOException {
        assertThat(worker(read("slots = 1")).lending().uploads()).isEqualTo(PeerSettings.DEFAULT);
        assertThat(worker(read("upload = All\nupload-rate = 20m")).lending().uploads())
                .isEqualTo(new PeerSettings(PeerSettings.Upload.ALL, 20 << 20));
    }

    @Test
    void read_tooLarge_isRefused() {
        assertThatThrownBy(() -> read("#".repeat(70_000))).hasMessageContaining("more than 64 KiB");
    }

    @Test
    void read_sizesAndDurationsWithUnits_areAccepted() throws IOException {
        NodeConfig config = read("memory = 2 GB\nlog-size = 512mb\nhold = 90s\nreplace-after = 1h30m\n");

        assertThat(worker(config).memory()).isEqualTo(2L << 30);
        assertThat(worker(config).hold()).hasSeconds(90);
        assertThat(config.logBytes()).isEqualTo(512L << 20);
    }

    @Test
    void read_bareNumbersOfAnEarlierRelease_meanMilliseconds() throws IOException {
        assertThat(worker(read("hold = 20000\nwhen = idle\nidle-after = 90000")))
                .isEqualTo(worker(read("hold = 20s\nwhen = idle\nidle-after = 90s")));
    }
}
