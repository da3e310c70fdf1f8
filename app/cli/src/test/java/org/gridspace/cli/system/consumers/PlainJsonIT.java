package org.gridspace.cli.system.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.gridspace.client.Query;
import org.junit.jupiter.api.Test;

/** Runs {@code write --stdin} and {@code consume} as processes, on classes that JSON without types has started. */
class PlainJsonIT extends ShopWithCommands {
    record Shipment(long order, List<Long> parts) {}

    private void load(String lines) throws IOException, InterruptedException {
        var writer = launch(List.of(), "write", "Order", "--stdin");
        try (var in = writer.process().getOutputStream()) {
            in.write(lines.getBytes(StandardCharsets.UTF_8));
        }
        assertThat(writer.awaitExit(LONG)).isZero();
    }

    @Test
    void consume_groupedByAFieldOfALaterLine_keepsGroupsAndStartsTheClassOfItsResults() throws Exception {
        load("{\"id\":1}");
        load("""
                {"id":2,"customer":"ada","fails":true}
                {"id":3,"customer":"ada"}
                {"id":4,"customer":"bob"}
                """);
        String filter = "if .fields.fails then error else {class: $c, fields: {order: .fields.id, parts: [1]}} end";
        String result = Shipment.class.getName();

        var consumer = launch(
                List.of(),
                "consume",
                "Order",
                "--one-at-a-time=customer",
                "--attempts=1",
                "-j1",
                "--",
                "jq",
                "--arg",
                "c",
                result,
                filter);

        await().atMost(LONG).until(() -> String.join("\n", consumer.err()).contains("is a new class"));
        await().atMost(LONG).until(() -> space.count(Query.of(Shipment.class)).total() == 2);
        assertThat(space.contents(Query.of(Shipment.class)))
                .containsExactly(new Shipment(1, List.of(1L)), new Shipment(4, List.of(1L)));
    }
}
