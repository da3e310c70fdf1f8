package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.gridspace.client.Query;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.LocalOptions;
import org.gridspace.grid.Workers;
import org.gridspace.task.GridFile;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the answer to an ordinary mistake names the offending value and a remedy. */
class MistakesTest {
    private static final Path MISSING = Path.of("/nowhere/missing");

    public record Order(int count) {}

    /** In a row, {@code ~} stands for a directory with the files {@code text} and {@code typo.policy}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            jobs --frobnicate               | --frobnicate  | gridspace jobs --help
            run --traker 127.0.0.1:1 A.java | --traker      | did you mean '--tracker'
            keys init                       | GRID          | gridspace keys init --help
            logs job x                      | TASK: 'x'     | integer
            tracker --port 99999999999      | 99999999999   | too large
            ls --tracker 127.0.0.1:99999    | 99999         | 0 to 65535
            ls --tracker http://localhost:1 | http://       | without a scheme
            worker --memory 4               | 4 bytes       | such as 4g
            worker --memory lots            | --memory      | such as 512m
            worker --hold 10ms              | 10 ms         | at least 1 second
            worker --policy ~               | is a directory | add the file's name
            policy explain ~/missing        | ~/missing     | check the path
            policy explain ~/typo.policy    | FilePermision | java.io.FilePermission
            access s ~                      | is a directory | name the file
            access s ~/missing              | ~/missing     | check the path
            access s ~/text/below           | ~/text/below  | check the path
            """)
    void command_mistake_namesTheValueAndARemedy(String line, String value, String remedy, @TempDir Path folder)
            throws IOException {
        Files.writeString(folder.resolve("text"), "hello");
        Files.writeString(folder.resolve("typo.policy"), "grant { permission java.io.FilePermision \"/x\"; };");

        Ran ran = Ran.gridspace(line.replace("~", folder.toString()).split(" "));

        assertThat(ran.exitCode()).isNotZero();
        assertThat(ran.errorLines())
                .singleElement()
                .asString()
                .contains(value.replace("~", folder.toString()), remedy)
                .doesNotContain("Exception", "null");
    }

    private static Arguments mistake(String value, String remedy, BiConsumer<Grid, GridExecutor> call) {
        return Arguments.of(value, remedy, call);
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                mistake("address", "must not be null", (grid, pool) -> Grid.connect((String) null)),
                mistake("99999", "0 to 65535", (grid, pool) -> Grid.connect("jini://127.0.0.1:99999")),
                mistake("task", "must not be null", (grid, pool) -> pool.submit((Callable<?>) null)),
                mistake("function", "must not be null", (grid, pool) -> pool.map(List.of(1), null)),
                mistake(
                        "bytes",
                        "must not be null",
                        (grid, pool) -> JobOptions.builder().resource("a", null)),
                mistake(
                        "Xmx1g",
                        "hyphen",
                        (grid, pool) ->
                                LocalOptions.builder().jvmOptions("Xmx1g").build()),
                mistake(
                        "missing",
                        "check the path",
                        (grid, pool) -> Workers.command("sh").policy(MISSING)),
                mistake("missing", "check the path", (grid, pool) -> GridFile.of(MISSING)),
                mistake(
                        "printer",
                        "call lock()",
                        (grid, pool) -> grid.lock("printer").unlock()),
                mistake(
                        "Order.count",
                        "the field's type",
                        (grid, pool) -> Query.of(Order.class).where("count").is("1")),
                mistake("0 ms", "positive", (grid, pool) -> grid.typedSpace().write(new Order(1), Duration.ZERO)),
                mistake(
                        "listener",
                        "must not be null",
                        (grid, pool) -> grid.typedSpace().watch(Query.of(Order.class), null)),
                mistake("job sums", "before the executor or its grid is closed", (grid, pool) -> {
                    pool.close();
                    pool.submit(() -> 1);
                }));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("mistakes")
    void api_mistake_namesTheValueAndARemedy(String value, String remedy, BiConsumer<Grid, GridExecutor> call) {
        try (Grid grid = Grid.inProcess();
                GridExecutor pool = grid.executor("sums")) {
            assertThatThrownBy(() -> call.accept(grid, pool)).hasMessageContainingAll(value, remedy);
        }
    }
}
