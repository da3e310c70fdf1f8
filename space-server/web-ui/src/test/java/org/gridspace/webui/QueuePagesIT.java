package org.gridspace.webui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.EntryHandler;
import org.gridspace.client.PackedTemplate;
import org.gridspace.client.Query;
import org.gridspace.client.Reject;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.Schedule;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.TypedSpace;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.testkit.Browser;
import org.gridspace.webui.http.ConsoleServer;
import org.gridspace.wire.ClaimRequest.Throttle;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.Rectangle;
import org.openqa.selenium.WebElement;

/** Diagnoses services from the console's first page, in a real browser. Leaves pictures in {@code target/screenshots}. */
class QueuePagesIT {
    private static final Duration LONG = Duration.ofMinutes(3);
    private static final String MARKUP = "<img src=x onerror=document.title='owned'>";

    private final List<EntryConsumer> consumers = new ArrayList<>();
    private final ScheduledExecutorService checkout = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger orders = new AtomicInteger();
    private Browser chromium;
    private SpaceServer server;
    private RemoteSpace remote;
    private TypedSpace space;
    private ConsoleServer console;

    record Order(int id, String customer) {}

    record Paid(int id) {}

    record Shipment(int id) {}

    @BeforeEach
    void start() throws Exception {
        chromium = Browser.start();
        server = SpaceServer.start(
                new SpaceServerConfig("shop", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        remote = new RemoteSpace(server.address(), null, Identity.ANONYMOUS);
        remote.client().onlooker().introduceAs("checkout");
        space = remote.typed();
        console = ConsoleServer.start("127.0.0.1", 0, new ServedSpace(server), Identity.ANONYMOUS);
    }

    @AfterEach
    void end() throws Exception {
        checkout.shutdownNow();
        consumers.forEach(EntryConsumer::close);
        if (chromium != null) {
            chromium.close();
        }
        if (console != null) {
            console.close();
            remote.client().close();
            server.close();
        }
    }

    private <T> void consume(Query<T> query, EntryHandler<T> handler) {
        consumers.add(space.consume(query, Retry.attempts(1), 1, handler));
    }

    private void order(String customer) {
        space.write(new Order(orders.incrementAndGet(), customer), TypedSpace.FOREVER);
    }

    private List<WebElement> all(String selector) {
        return chromium.driver().findElements(By.cssSelector(selector));
    }

    /** Checks the page in both themes and at both widths. */
    private void assertReadable(String name) throws Exception {
        Path folder = Files.createDirectories(Path.of("target", "screenshots"));
        for (Dimension size : List.of(Browser.PHONE, Browser.DESK)) {
            chromium.driver().manage().window().setSize(size);
            chromium.until("a page that fits", () -> chromium.overflowPixels() == 0);
            for (String theme : List.of("dark", "light")) {
                chromium.driver().executeScript("document.documentElement.dataset.theme = arguments[0]", theme);
                assertThat(chromium.violations()).isEmpty();
                Files.write(
                        folder.resolve(name + "-" + size.width + "-" + theme + ".png"),
                        chromium.driver().getScreenshotAs(OutputType.BYTES));
            }
        }
        assertThat(all("main img")).isEmpty();
    }

    @Test
    @Timeout(420)
    void slowSecondStage_isTheGrowingBacklogAndTheBottleneck() throws Exception {
        consume(Query.of(Order.class), order -> List.of(new Paid(order.id())));
        consume(Query.of(Paid.class), paid -> {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(500));
            return List.of(new Shipment(paid.id()));
        });
        consumers.add(space.schedule("nightly", Schedule.cron("0 2 * * *", ZoneOffset.UTC), due -> new Paid(0)));
        var unused = checkout.scheduleAtFixedRate(() -> order("ada"), 0, 50, TimeUnit.MILLISECONDS);
        chromium.open(console.uri().toString());
        chromium.await(".verdict h2", "No problem found");
        chromium.await(".schedule", "next in");
        await().atMost(LONG).until(() -> orders.get() > 1_000);

        assertThat(chromium.await(".verdict", "The backlog of Paid is growing").getText())
                .containsPattern("About \\d+ slots or threads would keep up, instead of 1");
        assertThat(chromium.await(".pipeline .class", "bottleneck").getText()).startsWith("Paid");
        assertThat(all(".pipeline .rate")).hasSize(3);
        assertThat(all("main button")).as("a locked console offers no change").isEmpty();
        assertReadable("backlog");

        chromium.await(".pipeline .class", "bottleneck").click();
        chromium.until(
                "the entries of Paid", () -> chromium.driver().getCurrentUrl().endsWith("Paid"));
    }

    @Test
    void badRelease_isNamedPausedAndTriaged() throws Exception {
        consume(Query.of(Order.class), order -> {
            if (order.id() > 30) {
                throw new IllegalStateException("no tax rate for order " + order.id() + " of " + order.customer());
            } else if (order.id() == 1) {
                throw new Reject("negative amount");
            }
            return List.of(new Paid(order.id()));
        });
        while (orders.get() < 70) {
            order(MARKUP);
        }
        chromium.open(console.unlockedUri().toString());

        assertThat(chromium.await(".verdict[data-level=bad]", "41 are dead").getText())
                .contains("Order mostly fail", "no tax rate for order 70 of " + MARKUP);
        assertThat(all(".alert")).as("one alert for the class").isEmpty();
        assertReadable("release");

        chromium.await("[aria-label='Limit Order']", "").click();
        chromium.await("dialog input", "").sendKeys("5");
        chromium.await("dialog button", "Limit").click();
        chromium.await("dialog [role=alert]", "is no rate");
        chromium.await("dialog input", "").sendKeys("/s");
        chromium.await("dialog button", "Limit").click();
        chromium.await("td .tag", "limit 5/s");
        chromium.await("[aria-label='Pause Order']", "").click();
        chromium.await("dialog button", "Pause").click();
        chromium.await(".verdict h2", "Order is paused");

        chromium.await("td a.tag", "41").click();
        chromium.await(".group", "IllegalStateException at QueuePagesIT.java:");
        assertThat(chromium.await(".entry", "order 70 of").getText()).contains("#", "died", "id 70", MARKUP);
        assertThat(all("main .group")).hasSize(2);
        assertReadable("dead");
        chromium.await(".group button", "Retry…").click();
        chromium.await("dialog button", "Retry").click();
        chromium.await("[role=status]", "Retried 40 of 40");
    }

    @Test
    void customer_behindADeadOrder_isNamed() throws Exception {
        consume(Query.of(Order.class).oneAtATime("customer"), order -> {
            if (order.id() == 1) {
                throw new Reject("the address is empty");
            }
            return List.of(new Paid(order.id()));
        });
        List.of(MARKUP, "bob", MARKUP, MARKUP).forEach(this::order);
        SpaceClients.throttle(remote.client(), "shop." + MARKUP.replace('.', ' '), Throttle.Kind.LIMIT, 1, 1_000);
        chromium.open(console.uri().toString());

        assertThat(chromium.await(".verdict", "is blocked: 2 entries wait").getText())
                .contains("customer “<img", "Order #1", "the address is empty");
        chromium.await(".pipeline .class", "blocked, 1 dead");
        chromium.await("td b", "<img");
        assertReadable("blocked");
    }

    private static PackedEntry stage(int number) {
        var type = new EntryType(List.of(new EntryType.Level("shop.Stage" + number, List.of())));
        return new PackedEntry(type, PackedFields.pack(new byte[0][]));
    }

    /** Commits an entry of one class with an entry of another. */
    private void link(int from, int to) throws Exception {
        remote.client().writePacked(stage(from), Long.MAX_VALUE).get();
        Query<PackedEntry> query = SpaceClients.query(new PackedTemplate(stage(from)), PackedEntry.class, same -> same);
        space.claim(query, Retry.DEFAULT, LONG).orElseThrow().commit(List.of(stage(to)));
    }

    @Test
    void pipeline_withThirtyClassesAndCycles_hasNoOverlap() throws Exception {
        for (int stage = 1; stage < 30; stage++) {
            link((stage - 1) / 2 + (stage > 14 ? stage / 4 : 0), stage);
        }
        link(29, 0);
        link(4, 4);
        link(3, 1);
        chromium.open(console.uri().toString());
        chromium.until("all classes", () -> all(".pipeline .class").size() == 30);

        List<Rectangle> boxes =
                all(".pipeline .place").stream().map(WebElement::getRect).toList();
        for (Rectangle box : boxes) {
            assertThat(boxes)
                    .filteredOn(other -> Math.abs(other.x - box.x) < Math.min(box.width, other.width)
                            && Math.abs(other.y - box.y) < Math.min(box.height, other.height))
                    .hasSize(1);
        }
        assertReadable("thirty");
        chromium.driver().manage().window().setSize(new Dimension(Browser.DESK.width, 2_400));
        Files.write(
                Path.of("target", "screenshots", "thirty-whole.png"),
                chromium.driver().getScreenshotAs(OutputType.BYTES));
    }
}
