package org.gridspace.worker.system.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.gridspace.worker.TestGrid.PATIENCE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.task.JobSpace;
import org.gridspace.worker.TestGrid;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests sending input files from the master's disk to a sandboxed task. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GridInputIT {
    private static final int LENGTH = (5 << 20) + 7;

    @TempDir
    private Path folder;

    private TestGrid testGrid;
    private Grid grid;

    @BeforeAll
    void start() throws Exception {
        testGrid = TestGrid.start();
        testGrid.startWorkers(1);
        grid = testGrid.connect();
    }

    @AfterAll
    void stop() throws Exception {
        grid.close();
        testGrid.close();
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    private static long sum(ByteBuffer bytes) {
        var sum = new CRC32();
        sum.update(bytes);
        return sum.getValue();
    }

    private static long mappedSum(String input) throws IOException {
        try (FileChannel file = FileChannel.open(JobSpace.current().input(input))) {
            return sum(file.map(FileChannel.MapMode.READ_ONLY, 0, file.size()));
        }
    }

    private static String names(String input) throws IOException {
        Path maps = JobSpace.current().input(input);
        try (var files = Files.walk(maps)) {
            List<String> names =
                    files.map(file -> maps.relativize(file).toString()).sorted().toList();
            return names + Files.readString(maps.resolve(names.get(names.size() - 1)));
        }
    }

    @Test
    void submit_largeCapturedObjects_areInTheTask() throws Exception {
        double[] heights = new Random(2).doubles(1_000_000).toArray();
        Map<Integer, String> names = new HashMap<>();
        for (int i = 0; i < 50_000; i++) {
            names.put(i, "name " + i);
        }
        try (GridExecutor pool = grid.executor("captured")) {
            Future<String> last = pool.submit(() -> heights[heights.length - 1] + names.get(names.size() - 1));
            assertThat(get(last)).isEqualTo(heights[heights.length - 1] + "name 49999");
        }
    }

    /** The default policy allows less than 48 MiB of direct memory. */
    @Test
    void submit_byteArrayLargerThanTheDirectMemory_isInTheTask() throws Exception {
        byte[] bytes = new byte[48 << 20];
        bytes[bytes.length - 1] = 7;
        try (GridExecutor pool = grid.executor("arrays")) {
            Supplier<byte[]> broadcast = pool.broadcast(bytes);
            assertThat(get(pool.submit(() -> broadcast.get()[(48 << 20) - 1]))).isEqualTo((byte) 7);
            assertThat(get(pool.submit(() -> bytes[bytes.length - 1]))).isEqualTo((byte) 7);
        }
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void submit_resultThatFitsIntoNoEntry_comesBack(String inFiles) throws Exception {
        int length = 10 << 20;
        System.setProperty("gridspace.local-results", inFiles);
        try (GridExecutor pool = grid.executor("results")) {
            assertThat(get(pool.submit(() -> random(length)))).isEqualTo(random(length));
        } finally {
            System.clearProperty("gridspace.local-results");
        }
    }

    @Test
    void submit_manySmallAndLargeResults_areNotMixedUp() throws Exception {
        int[] lengths = new Random(1).ints(60, 0, 600_000).toArray();
        try (GridExecutor pool = grid.executor("mixed results")) {
            List<Future<byte[]>> results = new ArrayList<>();
            for (int length : lengths) {
                results.add(pool.submit(() -> random(length)));
            }
            for (int i = 0; i < lengths.length; i++) {
                assertThat(get(results.get(i))).isEqualTo(random(lengths[i]));
            }
        }
    }

    @Test
    void input_fileAndFolder_areThereForEachTask() throws Exception {
        byte[] bytes = new byte[LENGTH];
        new Random(1).nextBytes(bytes);
        Path terrain = Files.write(folder.resolve("terrain.bin"), bytes);
        Path maps = Files.createDirectories(folder.resolve("maps"));
        Files.createDirectories(maps.resolve("north"));
        // If this process can use a non-ASCII file name, a sandbox must be able to use it too.
        String name = System.getProperty("sun.jnu.encoding").equals("UTF-8") ? "größe 地.txt" : "size.txt";
        Files.writeString(maps.resolve("north").resolve(name), "eins");
        JobOptions options = JobOptions.builder()
                .input("terrain", terrain)
                .input("maps", maps)
                .build();
        try (GridExecutor pool = grid.executor("inputs", options)) {
            List<Future<Long>> sums = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                sums.add(pool.submit(() -> mappedSum("terrain")));
            }
            for (Future<Long> each : sums) {
                assertThat(get(each)).isEqualTo(sum(ByteBuffer.wrap(bytes)));
            }
            assertThat(get(pool.submit(() -> names("maps")))).isEqualTo("[, north, north/" + name + "]eins");
            assertThatThrownBy(() -> get(pool.submit(() -> mappedSum("ocean"))))
                    .hasMessageContaining("input \"ocean\": the job has no input with this name");
        }
    }
}
