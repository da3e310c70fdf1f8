package org.gridspace.cli.system.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.gridspace.cli.system.KeyFolders;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Machines;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Role;
import org.gridspace.testkit.Browser;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/**
 * Follows one member's browser through a day in a secured grid with three replicas. All processes run in a network namespace, in which the
 * console has a host name, and the browser trusts the grid's certificate authority. libfaketime advances the console's clock.
 */
class SecuredConsoleIT {
    private static final Duration LONG = Duration.ofMinutes(3);
    private static final String ADDRESS = "10.9.0.1";
    private static final HostPort TRACKER = new HostPort(ADDRESS, 4160);
    private static final String CONSOLE = "https://desk.lab.test:8470";

    private final Machines machines = new Machines();
    private final List<Launched> all = new ArrayList<>();
    private final Map<String, Launched> hosts = new HashMap<>();

    @TempDir
    private Path folder;

    private List<String> machine;
    private Browser browser;

    @AfterEach
    void stop() {
        if (browser != null) {
            browser.close();
        }
        all.forEach(Launched::close);
        machines.close();
    }

    @Test
    @Timeout(900)
    void browser_overHttps_outlastsAChangeOfLeader_andIsToldWhenItsLoginEnds() throws Exception {
        Optional<Path> faketime = faketimeLibrary();
        assumeTrue(
                faketime.isPresent() && System.getProperty("user.name").equals("root"), "requires faketime and root");
        startGrid(faketime.get());

        browser.open(CONSOLE + "/#/shop");
        assertThat(browser.await("main", "not logged in").getText()).contains("gridspace console --link");
        logIn();
        browser.await(".foot", "Live");

        changeLeader();
        editAnEntry();

        setConsoleClock(13);
        browser.await("main", "Your login has expired");
        assertThat(browser.await("body", "").getText()).doesNotContain("not responding", "Logged in as", "hello");

        logIn();
        browser.await(".foot button", "Log out").click();
        assertThat(browser.await("main", "not logged in").getText()).doesNotContain("expired");
    }

    private void logIn() throws InterruptedException {
        String link = run("ada", "console --link");
        assertThat(link).startsWith(CONSOLE);
        browser.driver().get(link + "&/shop");
        browser.await(".foot", "Logged in as ada");
    }

    private void changeLeader() throws Exception {
        String leader = browser.await(".host.leads b", "").getText();
        browser.driver().executeScript("""
                window.texts = new Set();
                new MutationObserver(() => document.body.innerText.split('\\n').forEach(line => texts.add(line)))
                    .observe(document.body, {subtree: true, childList: true, characterData: true});
                """);

        hosts.get(leader).kill();

        browser.until(
                "another leader",
                () -> browser.driver().findElements(By.cssSelector(".host.leads b")).stream()
                        .anyMatch(host -> !host.getText().equals(leader)));
        browser.await("main:not(.stale) .problem", "has not responded");
        assertThat((String) browser.driver().executeScript("return [...texts].join(' ')"))
                .doesNotContain("not logged in", "may not read", "console is not responding", "No entries of your own");
    }

    private void editAnEntry() {
        browser.await(".nav", "Entries").click();
        browser.await(".line", "hello").click();
        browser.await("aside button", "Edit…").click();
        browser.await("dialog textarea", "").sendKeys(" again");
        browser.await("dialog button", "Save").click();
        browser.await(".line", "hello again");
        browser.await("aside .story", "written by ada in the console");
    }

    private void startGrid(Path faketime) throws Exception {
        var keys = new KeyFolders(folder);
        keys.found();
        keys.join("ada", Set.of(Role.USER), TRACKER);
        machine = machineThatTrustsTheGrid();
        Machines.bridge(machine, "lan", ADDRESS);
        browser = Browser.startOn(machine, folder);
        start(machine, "admin", "tracker --http 0 --host " + ADDRESS).awaitReady();
        for (String name : List.of("second", "third", "shop")) {
            keys.join(name, Set.of(Role.HOST), TRACKER);
            String options = " --host " + ADDRESS + " --data " + folder.resolve(name + "-data");
            hosts.put(
                    name,
                    start(machine, name, "space " + name + options + (name.equals("shop") ? " --replicas 3" : "")));
            hosts.get(name).awaitReady();
        }
        setConsoleClock(0);
        var withClock = new ArrayList<>(machine);
        withClock.addAll(List.of(
                "env",
                "LD_PRELOAD=" + faketime,
                "FAKETIME_TIMESTAMP_FILE=" + folder.resolve("clock"),
                "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0",
                "GRIDSPACE_DIR=" + folder.resolve("state")));
        start(withClock, "admin", "console --host desk.lab.test --tracker " + TRACKER)
                .awaitReady();
        run("ada", "write shop Message text=string:hello");
        await().atMost(LONG)
                .until(() -> run("admin", "replicas shop --tracker " + TRACKER).matches("(?s)(.*follows){2}.*"));
    }

    private List<String> machineThatTrustsTheGrid() throws Exception {
        byte[] authority = Objects.requireNonNull(
                        Identity.load(folder.resolve("admin")).credentials())
                .authority()
                .getEncoded();
        Files.writeString(
                folder.resolve("grid.json"),
                "{\"CACertificates\": [\"" + Base64.getEncoder().encodeToString(authority) + "\"]}");
        Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n" + ADDRESS + " desk.lab.test\n");
        return machines.add("""
                cd "$0"
                mount --bind hosts /etc/hosts
                mkdir -p chromium/policies/managed
                cp grid.json chromium/policies/managed
                if [ -d /etc/chromium ]; then cp -R /etc/chromium/. chromium && mount --bind chromium /etc/chromium; fi""", folder.toString());
    }

    private static Optional<Path> faketimeLibrary() throws IOException {
        try (Stream<Path> folders = Files.list(Path.of("/usr/lib"))) {
            return folders.map(each -> each.resolve("faketime/libfaketimeMT.so.1"))
                    .filter(Files::exists)
                    .findFirst();
        }
    }

    private void setConsoleClock(int hoursAhead) throws IOException {
        Path next = Files.writeString(folder.resolve("next"), "+" + hoursAhead + "h\n");
        Files.move(next, folder.resolve("clock"), StandardCopyOption.ATOMIC_MOVE);
    }

    private Launched start(List<String> on, String member, String line) {
        all.add(Launched.asMember(folder.resolve(member), on, line.split(" ")));
        return all.getLast();
    }

    private String run(String member, String line) throws InterruptedException {
        Launched command = start(machine, member, line);
        assertThat(command.awaitExit(LONG)).as("%s: %s", line, command.err()).isZero();
        return String.join("\n", command.out());
    }
}
