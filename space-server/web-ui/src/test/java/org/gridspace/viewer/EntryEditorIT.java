package org.gridspace.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.testkit.Browser;
import org.gridspace.viewer.http.ConsoleServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** Tests the repair of an entry in a real browser. */
class EntryEditorIT {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Query<Order> ORDERS = Query.of(Order.class);

    private Browser chromium;
    private SpaceServer server;
    private RemoteSpace remote;
    private ConsoleServer console;

    enum State {
        OPEN,
        PAID
    }

    record Order(
            int amount,
            String customer,
            Instant due,
            String id,
            List<String> items,
            String note,
            Integer priority,
            State state) {
        Order(int amount, String note, State state) {
            this(amount, "<b>ada</b>", Instant.ofEpochSecond(9_000_000), "A\r\n7", List.of("bolt"), note, null, state);
        }
    }

    @BeforeEach
    void start() throws Exception {
        chromium = Browser.start();
        server = SpaceServer.start(
                new SpaceServerConfig("shop", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        remote = new RemoteSpace(server.address(), null, Identity.ANONYMOUS);
        console = ConsoleServer.start("127.0.0.1", 0, new ServedSpace(server), Identity.ANONYMOUS);
    }

    @AfterEach
    void end() throws Exception {
        if (chromium != null) {
            chromium.close();
        }
        if (console != null) {
            console.close();
            remote.client().close();
            server.close();
        }
    }

    private void type(String field, String text) {
        chromium.driver().findElement(By.name(field)).sendKeys(Keys.chord(Keys.CONTROL, "a"), text);
    }

    @Test
    void deadEntry_isEditedAndRetried_andTheTableOffersEveryColumn() throws Exception {
        TypedSpace space = remote.typed();
        space.write(new Order(-40, "", State.OPEN), TypedSpace.FOREVER);
        space.claim(ORDERS, Retry.attempts(1), LONG).orElseThrow().reject("negative amount");
        chromium.driver().manage().window().setSize(Browser.DESK);
        chromium.open(console.unlockedUri().toString());
        chromium.await(".foot", "Editing enabled");
        chromium.open(console.uri() + "/#/shop/entries");

        chromium.await(".line", "1970").click();
        chromium.await("aside button", "Edit…").click();
        chromium.await("dialog", "This entry is dead");
        type("amount", "forty");
        type("state", "PAID");
        chromium.driver()
                .findElement(By.cssSelector("[aria-label='note is null']"))
                .click();
        chromium.await("dialog button", "Save and retry").click();
        chromium.await("dialog [role=alert]", "field 'amount'");
        assertThat(chromium.violations()).isEmpty();
        type("amount", "40");
        chromium.await("dialog button", "Save and retry").click();

        chromium.await("aside h2", "Order 2");
        assertThat(space.contents(ORDERS)).containsExactly(new Order(40, null, State.PAID));
        chromium.await("summary", "of 8 columns are hidden").click();
        chromium.await("details button", "Show all").click();
        chromium.until(
                "the last column",
                () -> chromium.driver()
                        .findElement(By.cssSelector(".line"))
                        .getDomProperty("textContent")
                        .contains("PAID"));
        assertThat(chromium.overflowPixels()).isZero();
        assertThat(chromium.violations()).isEmpty();
    }
}
