package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gridspace.client.Query;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code write --stdin --confirm} against a space in this process. */
class WriteConfirmationTest extends JsonCommandFixture {
    private static final String ORDER = Order.class.getName();

    record Order(long id) {}

    record Customer(String name) {}

    @BeforeAll
    void defineClasses() throws Exception {
        space.read(Query.of(Order.class), Duration.ZERO);
        space.read(Query.of(Customer.class), Duration.ZERO);
    }

    @SuppressWarnings("checkstyle:RegexpSinglelineJava")
    private int confirm(InputStream in, Writer out, Writer err, String className) {
        InputStream before = System.in;
        System.setIn(in);
        try (var buffered = new PrintWriter(new BufferedWriter(out))) {
            String[] words = {"write", "--tracker=" + tracker.address(), "shop", className, "--stdin", "--confirm"};
            return GridspaceCommand.execute(buffered, new PrintWriter(err, true), words);
        } finally {
            System.setIn(before);
        }
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, 0", "UTF-8, 1", "UTF-8, 2", "UTF-16LE, 1", "UTF-16BE, 2"})
    void confirm_producerThatWaitsForEachLine_isAnsweredOnceTheEntryIsStored(String encoding, int lineEnd)
            throws Exception {
        CompletableFuture<Integer> exitCode;
        var out = new PipedWriter();
        var answers = new BufferedReader(new PipedReader(out));
        try (var lines = new PipedOutputStream()) {
            var in = new PipedInputStream(lines);
            exitCode = CompletableFuture.supplyAsync(
                    () -> confirm(in, out, Writer.nullWriter(), Customer.class.getName()));
            lines.write(encoding.equals("UTF-8") ? new byte[0] : "\uFEFF".getBytes(Charset.forName(encoding)));
            for (int count = 1; count <= 3; count++) {
                lines.write(("{}" + List.of("", "\n", "\r\n").get(lineEnd)).getBytes(Charset.forName(encoding)));
                lines.flush();

                assertThat(answers.readLine()).isEqualTo("{\"line\":%d,\"written\":true}", lineEnd == 0 ? 1 : count);
                assertThat(space.contents(Query.of(Customer.class))).hasSize(count);
            }
        }
        assertThat(exitCode.get()).isZero();
    }

    @Test
    void confirm_skippedEntryAndBadLine_confirmsTheEarlierLinesOnly() {
        String once = "{\"class\":\"" + ORDER + "\",\"fields\":{\"id\":1},\"once\":\"confirmed\"}\n";

        Ran ran = load(once + "\n" + once + "{\"id\":2}\noops\n{\"id\":3}\n", "shop", ORDER, "--confirm");

        assertThat(ran.exitCode()).isEqualTo(1);
        assertThat(ran.out()).isEqualTo("""
                {"line":1,"written":true}
                {"line":3,"written":false}
                {"line":4,"written":true}
                """);
        assertThat(ran.err()).contains("line 5: ");
    }

    @Test
    void confirm_severalBatches_printsOneLinePerEntryAndNoSummary() {
        Ran ran = load("{\"id\":1}\n".repeat(2_500), "shop", ORDER, "--confirm");

        assertThat(ran.exitCode()).isZero();
        assertThat(ran.out().lines())
                .containsExactlyElementsOf(IntStream.rangeClosed(1, 2_500)
                        .mapToObj("{\"line\":%d,\"written\":true}"::formatted)
                        .toList());
    }

    @Test
    void confirm_closedOutput_endsTheCommand() {
        var in = new ByteArrayInputStream("{\"id\":1}\n".repeat(2_500).getBytes(StandardCharsets.UTF_8));
        var err = new StringWriter();

        assertThat(confirm(in, new PipedWriter(), err, ORDER)).isEqualTo(1);
        assertThat(err.toString()).contains("cannot print", "1,000 entries were written");
    }

    @Test
    void confirm_withoutStdin_isAUsageError() {
        assertThat(run("write", "shop", ORDER, "id=1", "--confirm").exitCode()).isEqualTo(2);
    }
}
