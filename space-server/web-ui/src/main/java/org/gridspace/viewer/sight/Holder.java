package org.gridspace.viewer.sight;

import org.gridspace.client.session.ClientName;
import org.gridspace.insight.Answer;
import org.gridspace.viewer.words.Amounts;
import org.jspecify.annotations.Nullable;

/**
 * The client that keeps something from others. Immutable.
 *
 * @param name its program; never empty
 * @param process the number of its process; empty if it hasn't said
 * @param machine the machine on which it runs, or else the address from which it was connected; maybe empty
 * @param life the last sign of life, in words
 * @param connected whether it's connected now
 */
public record Holder(String name, String process, String machine, String life, boolean connected) {
    /** What is known of a client, null for nothing, at a moment of the space's clock. */
    static Holder of(Answer.@Nullable Client client, long now) {
        if (client == null || client.name().isEmpty() && !client.connected()) {
            String life = client == null ? "gone" : life(client, now);
            return new Holder("a client that has left", "", "", life, false);
        }
        var said = ClientName.Said.in(client.name());
        String program = said.program().isEmpty() ? "client " + client.client() : said.program();
        String machine = said.machine().isEmpty() ? client.address() : said.machine();
        return new Holder(program, said.process(), machine, life(client, now), client.connected());
    }

    private static String life(Answer.Client client, long now) {
        if (client.connected()) {
            return "connected";
        } else if (client.untilMillis() == 0) {
            return "gone";
        }
        return client.untilMillis() > now
                ? "cut off; if nothing is heard of it, its session ends in " + Amounts.time(client.untilMillis() - now)
                : "gone for " + Amounts.time(now - client.untilMillis());
    }

    /** {@code packer, process 4711 on pike}. */
    public String says() {
        return name + (process.isEmpty() ? "" : ", process " + process) + (machine.isEmpty() ? "" : " on " + machine);
    }
}
