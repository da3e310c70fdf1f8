package org.gridspace.webui;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.job.ControlEntry;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.testkit.Browser;
import org.gridspace.webui.http.ConsoleServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** Diagnoses and repairs an order on which a service fails, and follows it to its shipment, in a real browser. */
class PoisonEntryIT {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final String MARKUP = "<img src=x onerror=document.title='owned'>";

    private final Queue<Order> shipped = new ConcurrentLinkedQueue<>();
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
        Order(String id, int amount, String note, State state) {
            this(amount, MARKUP + "\r\n", Instant.ofEpochSecond(9_000_000), id, List.of("bolt"), note, null, state);
        }
    }

    record Shipment(String order) {}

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

    private List<Shipment> ship(Order order) {
        if (order.amount() < 0) {
            throw new IllegalArgumentException("negative amount for " + MARKUP);
        }
        shipped.add(order);
        return List.of(new Shipment(order.id()));
    }

    private void assertReadable() throws Exception {
        assertThat(chromium.driver().findElements(By.cssSelector("main img"))).isEmpty();
        assertThat(chromium.violations()).isEmpty();
        chromium.driver().manage().window().setSize(Browser.PHONE);
        chromium.until("a page that fits a phone", () -> chromium.overflowPixels() == 0);
        chromium.driver().manage().window().setSize(Browser.DESK);
    }

    @Test
    void poisonEntry_ofARunningService_isDiagnosedEditedRetriedAndFollowedToItsResult() throws Exception {
        TypedSpace space = remote.typed();
        space.writeAfter(new Order("A-1006", 5, "", State.OPEN), Duration.ofHours(1), TypedSpace.FOREVER);
        space.write(new Order("A-1007", -40, "", State.OPEN), TypedSpace.FOREVER);
        space.write(new Order("A-1008", 5, "", State.PAID), TypedSpace.FOREVER);
        Retry retry = Retry.attempts(3).backoff(Duration.ofMillis(1), Duration.ofMillis(1));
        try (EntryConsumer service = space.consume(Query.of(Order.class), retry, 1, this::ship)) {
            diagnose();
            showAllColumns();
            editAndRetry();

            assertThat(space.read(Query.of(Shipment.class).where("order").is("A-1007"), LONG))
                    .isPresent();
            assertThat(shipped).hasSize(2).endsWith(new Order("A-1007", 40, null, State.PAID));
            follow();
            search();
            listWaits();
        }
    }

    private void diagnose() throws Exception {
        chromium.open(console.unlockedUri().toString());
        chromium.await(".verdict h2", "Order #2 is dead");
        chromium.await(".verdict", "negative amount for " + MARKUP);
        assertReadable();

        chromium.await(".verdict a", "See the dead entries").click();
        chromium.await(".group", "negative amount");
        assertReadable();

        chromium.await(".group a", "#2").click();
        chromium.await("aside .value", "-40");
        chromium.await("aside .value", "\"\"");
        chromium.await("aside .story li", "failed 3 times, last with");
        assertReadable();
    }

    private void showAllColumns() {
        chromium.await("summary", "of 8 columns are hidden").click();
        chromium.await("details button", "Show all").click();
        chromium.until("the year of the date, and the last column", () -> {
            String line = chromium.driver().findElement(By.cssSelector(".line")).getDomProperty("textContent");
            return line.contains("1970") && line.contains("\"\"") && line.contains("OPEN");
        });
    }

    private void editAndRetry() throws Exception {
        chromium.await("aside button", "Edit…").click();
        chromium.await("dialog", "This entry is dead");
        type("amount", "forty");
        type("state", "PAID");
        chromium.driver()
                .findElement(By.cssSelector("[aria-label='note is null']"))
                .click();
        chromium.await("dialog button", "Save and retry").click();
        chromium.await("dialog [role=alert]", "field 'amount'");
        assertReadable();

        type("amount", "40");
        chromium.await("dialog button", "Save and retry").click();
    }

    /** The service takes the replacement at once, so only the history still knows it. */
    private void follow() throws Exception {
        chromium.await("aside .story li", "written in the console, replacing Order 2");
        chromium.await("aside .story li", "which wrote Shipment");
        chromium.await(".line", "delayed");
        assertReadable();

        chromium.await("aside .story a", "Shipment").click();
        chromium.await("aside .story li", "from Order");
        chromium.await("aside .value", "A-1007");
        assertReadable();

        chromium.await("aside .story a", "Order").click();
        chromium.await("aside .value", MARKUP);
        chromium.driver().navigate().refresh();
        chromium.await(".line", "delayed"); // the table is not empty, although no order follows the chosen one
    }

    private void listWaits() throws Exception {
        remote.client().take(new ControlEntry(), Long.MAX_VALUE);
        chromium.await(".nav", "Waits").click();
        chromium.await(".list h2 + .wait", "ControlEntry");
        chromium.await(".wait:first-child", "Order");
    }

    private void search() throws Exception {
        chromium.await(".class", "Order");
        chromium.driver().findElement(By.cssSelector(".ask")).click();
        chromium.await("[role=combobox]", "").sendKeys("order id=A-1007" + Keys.ENTER);

        chromium.await(".chip", "A-1007");
        assertThat(chromium.await("article", "replaced by Order").getText()).contains("failed 3 times", "dead", MARKUP);
        chromium.await(".reach", "reaches back to the creation of the space");
        assertThat(chromium.driver().findElements(By.tagName("article"))).hasSize(2);
        assertReadable();
    }
}
