package dev.lockstep.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/** The machine's Chromium, which shows the console of the test server. */
public final class Browser implements AutoCloseable {
    /** A name of this machine that only this browser knows. */
    static final String OTHER_NAME = "queue.test";
    private static final int PHONE = 360;
    private static final Duration LIMIT = Duration.ofSeconds(60);
    /** Otherwise each page that is opened starts a process, which doubles its cost. Chromium ignores features that it does not know. */
    private static final List<String> FEW_PROCESSES = List.of("--disable-extensions", "--disable-site-isolation-trials", "--in-process-gpu",
        "--disable-component-extensions-with-background-pages", "--disable-component-update", "--disable-software-rasterizer",
        "--enable-features=NetworkServiceInProcess2",
        "--disable-features=BackForwardCache,ProactivelySwapBrowsingInstance,RenderDocument,SpareRendererForSitePerProcess,"
            + "WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI,WebUIReloadButton,OptimizationHints,Translate");
    private static final String AXE = resource("/axe.min.js");

    private final ChromeDriver driver;
    private final String address;

    private Browser(ChromeDriver driver, String address) {
        this.driver = driver;
        this.address = address;
        driver.manage().timeouts().scriptTimeout(LIMIT);
    }

    /** Whether the tests run: if the machine has Chromium and its driver, or if {@code -Dbrowser.required=true} demands them. */
    public static boolean isWanted() {
        return Boolean.getBoolean("browser.required") || driver().isPresent() && chromium().isPresent();
    }

    private static Optional<Path> driver() {
        return program("chromedriver");
    }

    private static Optional<Path> chromium() {
        return Stream.of("chromium", "chromium-browser", "google-chrome").flatMap(name -> program(name).stream()).findFirst();
    }

    private static Optional<Path> program(String name) {
        return Arrays.stream(System.getenv("PATH").split(":")).map(folder -> Path.of(folder, name)).filter(Files::isExecutable).findFirst();
    }

    public static Browser start(int port) {
        ChromeOptions options = new ChromeOptions();
        options.setBinary(chromium().orElseThrow(() -> new IllegalStateException("there is no chromium on the PATH")).toFile());
        // root may not use the sandbox, and containers have little shared memory
        options.addArguments("--headless=new", "--no-sandbox", "--disable-dev-shm-usage", "--disable-gpu");
        options.addArguments(FEW_PROCESSES);
        options.addArguments("--host-resolver-rules=MAP " + OTHER_NAME + " 127.0.0.1");
        ChromeDriverService service = new ChromeDriverService.Builder()
            .usingDriverExecutable(driver().orElseThrow(() -> new IllegalStateException("there is no chromedriver on the PATH")).toFile()).build();
        return new Browser(new ChromeDriver(service, options), "http://localhost:" + port + "/");
    }

    /** Opens a page, such as {@code #/queues}, and waits for its data. */
    public void open(String page) {
        visit(address + page);
        awaitPage();
    }

    /** Opens a whole address. */
    void visit(String url) {
        leave();
        driver.get(url);
    }

    /** Before a test deletes what the page shows: the browser would complain about its next refresh. */
    void leave() {
        driver.get("about:blank");
    }

    void awaitPage() {
        await("main h1:not(.loading)");
    }

    /** Waits for an element while the page refreshes its figures. */
    public WebElement await(String selector) {
        return Awaitility.await(selector).atMost(LIMIT).pollInterval(Duration.ofMillis(100))
            .until(() -> all(selector), found -> !found.isEmpty()).get(0);
    }

    /** Waits until an element contains a text. */
    public void awaitText(String selector, String text) {
        Awaitility.await(selector + " with " + text).atMost(LIMIT).pollInterval(Duration.ofMillis(100))
            .until(() -> ((String) run("return [...document.querySelectorAll(arguments[0])].map(e => e.textContent).join('\\n')", selector)).contains(text));
    }

    public List<WebElement> all(String selector) {
        return driver.findElements(By.cssSelector(selector));
    }

    /** Presses the button whose text begins like this. */
    void press(String text) {
        Awaitility.await(text).atMost(LIMIT).pollInterval(Duration.ofMillis(100)).until(() -> (Boolean) run(
            "const b = [...(document.querySelector('dialog[open]') ?? document).querySelectorAll('button')].find(b => !b.disabled && b.textContent.trim().startsWith(arguments[0]));"
            + " b?.click(); return !!b", text));
    }

    /** Types into whatever has the focus. */
    void type(CharSequence keys) {
        driver.switchTo().activeElement().sendKeys(keys);
    }

    /** Types into the search, and chooses the first result once it has this text. Asks again if the search has run out of time. */
    void search(String text, String expected) {
        type("/");
        await("dialog[open] input");
        type(text);
        Awaitility.await(expected).atMost(LIMIT).pollInterval(Duration.ofMillis(100)).until(() -> (Boolean) run("""
            const dialog = document.querySelector('dialog[open]')
            if (dialog.querySelector('#found [aria-selected=true]')?.textContent.includes(arguments[0])) return true
            if (dialog.textContent.includes('ran out of time')) dialog.querySelector('input').dispatchEvent(new Event('input'))
            return false""", expected));
        type(Keys.ENTER);
    }

    /** Sets the input with this id. */
    public void fill(String field, String value) {
        run("const field = document.getElementById(arguments[0]); field.value = arguments[1];"
            + "['input', 'change'].forEach(event => field.dispatchEvent(new Event(event)))", field, value);
    }

    void saveDownloadsIn(Path folder) {
        driver.executeCdpCommand("Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", folder.toString()));
    }

    /** From now on, requests to these addresses fail, and no others. */
    void block(String... patterns) {
        driver.executeCdpCommand("Network.enable", Map.of());
        driver.executeCdpCommand("Network.setBlockedURLs", Map.of("urls", List.of(patterns)));
    }

    /** Sets the time zone of the pages that are opened from now on. The empty text means that of the machine. */
    void timeZone(String zone) {
        driver.executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", zone));
    }

    String hash() {
        return (String) run("return location.hash");
    }

    /** Runs a script in the page. */
    public Object run(String script, Object... arguments) {
        return driver.executeScript(script, arguments);
    }

    public void wide(String theme) {
        resize(1280, 860, theme);
    }

    public void phone(String theme) {
        resize(PHONE, 740, theme);
    }

    private void resize(int width, int height, String theme) {
        driver.executeCdpCommand("Emulation.setDeviceMetricsOverride", Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width == PHONE));
        driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", theme))));
    }

    /** How far the page can scroll sideways, in pixels. Not by innerWidth, which a phone lets grow with the page. */
    public long overflow() {
        return (Long) run("return document.documentElement.scrollWidth - document.documentElement.clientWidth");
    }

    /** What axe-core finds: the rule and the first element that breaks it. */
    List<?> accessibilityFaults() {
        return axe("{}");
    }

    /** What axe-core finds about colours, which is all that a theme changes. */
    List<?> contrastFaults() {
        return axe("{runOnly: ['color-contrast']}");
    }

    private List<?> axe(String options) {
        if ((Boolean) run("return !window.axe")) {
            run(AXE);
        }
        return (List<?>) driver.executeAsyncScript("const done = arguments[arguments.length - 1];"
            + "axe.run(" + options + ").then(r => done(r.violations.map(v => v.id + ': ' + v.nodes[0].html + ' ' + v.nodes[0].failureSummary)))");
    }

    /** What the browser complained about since the last call. */
    public List<String> complaints() {
        return driver.manage().logs().get("browser").getAll().stream().map(entry -> entry.getMessage()).toList();
    }

    /** Saves what is seen now in {@code target/console}, unless {@code -Dbrowser.pictures=false} says that nobody will look. */
    public void picture(String name) {
        if ("false".equals(System.getProperty("browser.pictures"))) {
            return;
        }
        try {
            Path file = Path.of(System.getProperty("test.project.directory"), "target", "console", name + ".png");
            Files.createDirectories(file.getParent());
            Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Checks the page on a phone, and saves its pictures in both themes. CI leaves the audit of accessibility to a few pages. */
    void look(String name) {
        picture(name + "-light");
        if (Tier.repeats()) {
            assertEquals(List.of(), accessibilityFaults(), name);
        }
        wide("dark");
        picture(name + "-dark");
        phone("dark");
        picture(name + "-phone");
        assertEquals(0, overflow(), name);
        wide("light");
    }

    private static String resource(String name) {
        try (InputStream stream = Browser.class.getResourceAsStream(name)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        driver.quit();
    }
}
