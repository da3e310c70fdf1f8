package org.gridspace.cli.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.gridspace.cli.system.KeyFolders;
import org.gridspace.client.Query;
import org.gridspace.client.Retry;
import org.gridspace.client.Schedule;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.TypedSpace;
import org.gridspace.keys.Identity;
import org.gridspace.testkit.Browser;
import org.gridspace.webui.http.ConsoleLoginLink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

/** Checks in a browser that a guest is offered just the changes that both the guest and the console may make. */
class PageRightsIT {
    private static final Duration DAY = Duration.ofDays(1);

    private Browser browser;
    private SpaceClient admin;
    private URI console;

    record Order(int id) {}

    @Test
    void guest_withSomeRights_isOfferedJustTheChangesThatSucceed(@TempDir Path folder) throws Exception {
        var keys = new KeyFolders(folder);
        keys.found();
        try (Browser started = Browser.start();
                var grid = new WatchedGrid(keys, "rights")) {
            browser = started;
            Identity guest = grid.join("ada");
            admin = grid.kept(SpaceClient.connect(grid.startSpace(), grid.admin));
            TypedSpace space = SpaceClients.typed(admin);
            space.write(new Order(1), TypedSpace.FOREVER);
            space.claim(Query.of(Order.class), Retry.DEFAULT, DAY).orElseThrow().retryIn(DAY, "down");
            grid.kept(space.schedule("yearly", Schedule.every(DAY.multipliedBy(365)), due -> new Order(2)));
            console = grid.startConsole(grid.join("desk")).uri();
            URI link = ConsoleLoginLink.from(
                            URI.create("https://" + console.getAuthority()),
                            Objects.requireNonNull(guest.credentials()))
                    .link();
            browser.open(link.toString());
            browser.await("main button", "Run now…");

            assertRefused("write", "everything", "ada");
            assertRefused("everything", "write", "desk");
            assertThat(offered("read", "everything")).isEmpty();
            assertThat(browser.await(".foot", "Read-only in docs").getText()).contains("Logged in as ada");
            assertThat(offered("read write", "everything")).containsExactly("Renew…", "Copy and write…");
            assertThat(offered("everything", "read write")).containsExactly("Renew…", "Copy and write…");
            assertThat(offered("read take", "everything"))
                    .containsExactly("Retry all now…", "Pause…", "Limit…", "Retry now…", "Give up…", "Remove…");

            browser.await("aside button", "Give up…").click();
            browser.await("dialog button", "Give up").click();
            browser.await("aside .hold b", "Dead");
            assertThat(changes()).containsExactly("Remove…");
            browser.await("aside button", "Remove…").click();
            WebElement confirmation = browser.await("dialog button", "Remove");
            assertThat(space.dead(Query.of(Order.class))).hasSize(1);
            confirmation.click();
            browser.await("aside", "no longer exists");
        }
    }

    private void grant(String guest, String ofConsole) throws Exception {
        admin.queries()
                .access("role admin everything *\nada " + guest + " *\ndesk " + ofConsole + " *\n")
                .get();
    }

    /** Checks that the space's page names the member who may not read, and shows neither an outage nor figures. */
    private void assertRefused(String guest, String ofConsole, String member) throws Exception {
        grant(guest, ofConsole);
        browser.open(console + "/#/docs");
        assertThat(browser.await("main", member + " (user) lacks the right").getText())
                .contains("You may not read the space docs");
        assertThat(browser.await("body", "").getText()).doesNotContain("not responding", "Order");
        String status = "return fetch('/api/spaces/' + arguments[0] + '/entries/1').then(answer => answer.status)";
        assertThat(browser.driver().executeScript(status, "docs")).isEqualTo(403L);
    }

    /** Returns the changes on the first page, the queue's page and the entry's panel, which stays open. */
    private List<String> offered(String guest, String ofConsole) throws Exception {
        grant(guest, ofConsole);
        browser.open(console.toString());
        browser.await(".schedule", "yearly");
        browser.until(
                "the rights",
                () -> browser.driver()
                        .executeScript("return performance.getEntries().some(each => each.name.endsWith('/rights'))"));
        var all = new ArrayList<String>(changes());
        browser.await("td a", "Order").click();
        WebElement entry = browser.await("[aria-label=Reasons] a", "#");
        all.addAll(changes());
        entry.click();
        browser.await("aside .hold b", "Delayed");
        all.addAll(changes());
        return all;
    }

    private List<String> changes() {
        return browser.driver().findElements(By.cssSelector("main button")).stream()
                .map(WebElement::getText)
                .filter(label -> label.endsWith("…"))
                .toList();
    }
}
