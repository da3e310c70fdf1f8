package org.gridspace.admin.session;

import org.gridspace.client.session.ClientName;
import org.gridspace.common.QuantityFormat;
import org.gridspace.insight.Answer;
import org.jspecify.annotations.Nullable;

/**
 * Describes the client that holds an entry or transaction. Immutable.
 *
 * @param name the name of its program; never empty
 * @param process its process ID, or empty if not reported
 * @param machine the machine on which it runs, or else the address from which it connected; may be empty
 * @param life its connection status as text
 * @param connected whether it is currently connected
 */
public record HoldingClient(String name, String process, String machine, String life, boolean connected) {
    /** Describes a client at the given space time. {@code client} is null if nothing is known about it. */
    public static HoldingClient of(Answer.@Nullable Client client, long now) {
        if (client == null || client.name().isEmpty() && !client.connected()) {
            String life = client == null ? "gone" : life(client, now);
            return new HoldingClient("a disconnected client", "", "", life, false);
        }
        var said = ClientName.Parsed.parse(client.name());
        String program = said.program().isEmpty() ? "client " + client.client() : said.program();
        String machine = said.machine().isEmpty() ? client.address() : said.machine();
        return new HoldingClient(program, said.process(), machine, life(client, now), client.connected());
    }

    private static String life(Answer.Client client, long now) {
        if (client.connected()) {
            return "connected";
        } else if (client.untilMillis() == 0) {
            return "gone";
        }
        return client.untilMillis() > now
                ? "disconnected; unless it reconnects, its session expires in "
                        + QuantityFormat.time(client.untilMillis() - now)
                : "gone for " + QuantityFormat.time(now - client.untilMillis());
    }

    /** Returns a description such as {@code packer, process 4711 on pike}. */
    public String description() {
        return name + (process.isEmpty() ? "" : ", process " + process) + (machine.isEmpty() ? "" : " on " + machine);
    }
}
