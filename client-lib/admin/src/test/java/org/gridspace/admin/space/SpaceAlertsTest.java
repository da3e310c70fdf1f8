package org.gridspace.admin.space;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.session.HoldingClient;
import org.gridspace.admin.wait.TransactionSummary;
import org.gridspace.client.RequestRefused;
import org.junit.jupiter.api.Test;

class SpaceAlertsTest {
    private static TransactionSummary claim(String program, boolean isConnected, long entry) {
        var holder = new HoldingClient(program, "7", "elm", "", isConnected);
        return new TransactionSummary(String.valueOf(entry), holder, 0, 6_000, "", entry, "Order");
    }

    @Test
    void orphans_manyClaimsOfOneClient_shareOneAlert() {
        List<Finding> alerts = SpaceAlerts.orphans(List.of(
                claim("Shipping", false, 1),
                claim("Billing", false, 2),
                claim("Shipping", false, 3),
                claim("Mailing", true, 4)));

        assertThat(alerts).hasSize(2);
        assertThat(alerts.get(0).title()).startsWith("Shipping").endsWith("still hold Order #1 and further entries.");
        assertThat(alerts.get(1).title()).startsWith("Billing").endsWith("its transaction still holds Order #2.");
    }

    @Test
    void poll_thatIsRefused_isNoOutage() {
        var refusal = new ExecutionException(new RequestRefused("upgrade the hosts first"));

        assertThat(SpaceAlerts.refused("shop", refusal)).get().asString().contains("upgrade the hosts first");
        assertThat(SpaceAlerts.refused("shop", new TimeoutException())).isEmpty();
    }
}
