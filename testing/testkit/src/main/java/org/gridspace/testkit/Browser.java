package org.gridspace.testkit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.support.ui.WebDriverWait;

/** A headless Chromium for tests of the web console. */
public record Browser(ChromeDriver driver) implements AutoCloseable {
    /** The window size of a desktop computer. */
    public static final Dimension DESK = new Dimension(1280, 800);

    /** The window size of a phone. */
    public static final Dimension PHONE = new Dimension(500, 800);

    private static final Path BROWSER = Path.of("/usr/bin/chromium");
    private static final Path DRIVER = Path.of("/usr/bin/chromedriver");

    /** Starts the browser, or skips the calling test if it is not installed. */
    public static Browser start() {
        return start(new ChromeOptions().setBinary(BROWSER.toString()));
    }

    /**
     * Starts the browser on a simulated machine. Its driver stays on this one, and talks to it through a pipe.
     *
     * @param machine the command prefix that selects the machine
     * @param folder receives a script
     */
    public static Browser startOn(List<String> machine, Path folder) throws IOException {
        Path script = Files.writeString(
                folder.resolve("browser"),
                "#!/bin/sh\nexec " + String.join(" ", machine) + " " + BROWSER + " \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        return start(new ChromeOptions()
                .setBinary(script.toString())
                .addArguments("--remote-debugging-pipe", "--no-proxy-server"));
    }

    private static Browser start(ChromeOptions options) {
        assumeTrue(Files.isExecutable(BROWSER) && Files.isExecutable(DRIVER), "needs chromium and chromium-driver");
        options.addArguments(
                "--headless=new",
                "--window-size=" + DESK.width + "," + DESK.height,
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-dev-shm-usage");
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox");
        }
        var service = new ChromeDriverService.Builder()
                .usingDriverExecutable(DRIVER.toFile())
                .usingAnyFreePort()
                .withSilent(true)
                .build();
        return new Browser(new ChromeDriver(service, options));
    }

    /** Reloads a page, even if only the fragment of its address differs from that of the current page. */
    public void open(String address) {
        driver.get("about:blank");
        driver.get(address);
    }

    /** Sets the size of the page itself. A window has a frame, and cannot be as narrow as a phone. */
    public void resizePage(Dimension size) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", size.width, "height", size.height, "deviceScaleFactor", 1, "mobile", false));
    }

    /** Waits until an element with the text is displayed, and returns the first one. */
    public WebElement await(String selector, String text) {
        return until(
                selector + " with “" + text + "”",
                () -> driver.findElements(By.cssSelector(selector)).stream()
                        .filter(element ->
                                element.isDisplayed() && element.getText().contains(text))
                        .findFirst()
                        .orElse(null));
    }

    /** Waits until a condition returns neither null nor false, and returns its result. */
    public <T> T until(String what, Supplier<T> condition) {
        return new WebDriverWait(driver, Duration.ofSeconds(60), Duration.ofMillis(100))
                .ignoring(StaleElementReferenceException.class)
                .withMessage(() -> what + "; there is: "
                        + driver.findElement(By.tagName("body")).getText())
                .until(page -> condition.get());
    }

    /** Returns by how many pixels the content is wider than the window. */
    public long overflowPixels() {
        Object pixels = driver.executeScript("return Math.max(...[...document.querySelectorAll('html, .page')]"
                + ".map(each => each.scrollWidth - each.clientWidth))");
        return (Long) Objects.requireNonNull(pixels);
    }

    /** Returns the accessibility violations that axe-core finds. */
    public List<String> violations() throws IOException {
        try (InputStream axe = Browser.class.getResourceAsStream("/axe.min.js")) {
            driver.executeScript(new String(axe.readAllBytes(), StandardCharsets.UTF_8));
        }
        Object found = driver.executeAsyncScript(
                "const done = arguments[0]; axe.run().then(r => done(r.violations.flatMap(v => v.nodes.map(n => "
                        + "({rule: v.id, place: n.target.join(' '), why: n.failureSummary})))))");
        return ((List<?>) Objects.requireNonNull(found))
                .stream().map(String::valueOf).toList();
    }

    @Override
    public void close() {
        driver.quit();
    }
}
