package org.gridspace.examples.primes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.gridspace.examples.ExampleArguments;
import org.gridspace.examples.ProgressListener;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.TestLender;
import org.gridspace.junit.GridTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrimesTest {
    private static final Grid GRID = Grid.inProcess();
    private static final GridExecutor POOL = GRID.executor("primes");

    @AfterAll
    static void stop() {
        GRID.close();
    }

    @GridTest
    void countInRanges_onLendersThatLieAndVanish_isRight(Grid grid) throws Exception {
        TestLender.join(grid, "eve").lie(Long.class, count -> count + 1);
        TestLender.join(grid, "ann");
        TestLender bob = TestLender.join(grid, "bob");
        GridExecutor pool = grid.executor(
                "primes", JobOptions.builder().quorum(2).checkAll().build());

        long count = Primes.countInRanges(pool, 1_000_003, 500_001, (_, _) -> {
            bob.vanish();
            bob.reappear();
        });

        assertThat(count).isEqualTo(78_499); // the limit is a prime, and alone in its range
    }

    @GridTest
    void example_withAQuorum_resumesFromItsCache(Grid grid, @TempDir Path folder) throws Exception {
        List<TestLender> lenders = List.of(TestLender.join(grid, "ann"), TestLender.join(grid, "bob"));
        Path cache = Files.createDirectory(folder.resolve("first"));
        assertThat(runWithQuorum(grid, cache)).isEqualTo("primes<=1000000: 78498");

        lenders.forEach(TestLender::vanish);
        Path moved = Files.move(cache, folder.resolve("second")); // a process never reuses what it has stored itself

        assertThat(runWithQuorum(grid, moved)).isEqualTo("primes<=1000000: 78498");
    }

    private static String runWithQuorum(Grid grid, Path cache) throws Exception {
        var arguments = ExampleArguments.of(Map.of("limit", "1e6", "quorum", "2"));
        var out = new StringWriter();
        System.setProperty("gridspace.cache.directory", cache.toString());
        try {
            new PrimesExample().run(grid, arguments, new PrintWriter(out), ProgressListener.none());
        } finally {
            System.clearProperty("gridspace.cache.directory");
        }
        return out.toString().strip();
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "1, 0",
        "2, 1",
        "3, 2",
        "4, 2",
        "5, 3",
        "10, 4",
        "13, 6",
        "16, 6",
        "17, 7",
        "100, 25",
        "1000, 168",
        "10000, 1229",
        "100000, 9592",
        "1000000, 78498",
        "10000000, 664579",
        "100000000, 5761455"
    })
    void count_limit_isWhatTheTablesSay(long limit, long expected) throws Exception {
        assertThat(Primes.count(POOL, limit, ProgressListener.none())).isEqualTo(expected);
    }

    @Test
    void count_everySmallInterval_agreesWithTheJdk() {
        for (long from = 0; from < 150; from++) {
            long expected = 0;
            for (long to = from; to < 150; to++) {
                assertThat(count(from, to)).as("[%d, %d)", from, to).isEqualTo(expected);
                expected += isPrime(to) ? 1 : 0;
            }
        }
    }

    @Test
    void count_aroundSegmentsAndSquares_agreesWithTheJdk() {
        for (long middle : new long[] {17 * 17, 19 * 19, 1 << 19, 1 << 20, 128 * 15015, 1_000_003L * 1_000_003L}) {
            for (long from = middle - 3; from <= middle + 3; from++) {
                long expected = LongStream.range(from, from + 200)
                        .filter(PrimesTest::isPrime)
                        .count();
                assertThat(count(from, from + 200)).as("from %d", from).isEqualTo(expected);
            }
        }
    }

    @Test
    void count_halvesOfAnInterval_addUp() {
        long from = 999_999_000_000L;
        long to = from + 3_000_000;

        long whole = count(from, to);

        assertThat(count(from, from + 1_234_567) + count(from + 1_234_567, to)).isEqualTo(whole);
    }

    @Test
    void count_atTheLargestLimit_works() {
        long expected = LongStream.rangeClosed(Primes.MAX_LIMIT - 200, Primes.MAX_LIMIT)
                .filter(PrimesTest::isPrime)
                .count();

        assertThat(count(Primes.MAX_LIMIT - 200, Primes.MAX_LIMIT + 1)).isEqualTo(expected);
    }

    @Test
    void count_limitOutOfBounds_isRefused() {
        assertThatThrownBy(() -> Primes.count(POOL, -1, ProgressListener.none()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("limit must be from 0 to 1000000000000000, not -1");
    }

    @Test
    void count_progress_goesFromNothingToAll() throws Exception {
        List<String> steps = new ArrayList<>();

        Primes.count(POOL, 3 << 20, (done, total) -> steps.add(done + "/" + total));

        assertThat(steps).isSorted().startsWith("0/4").endsWith("4/4");
    }

    private static boolean isPrime(long number) {
        return BigInteger.valueOf(number).isProbablePrime(30);
    }

    private static long count(long from, long to) {
        return Sieve.count(from, to, BasePrimes.upTo(BasePrimes.integerSqrt(Math.max(0, to - 1))));
    }
}
