package dev.viewstamped.sample.browser;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

import org.springframework.core.io.ClassPathResource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The browser of one {@link BrowserTest test}. Controls are found by the name that a user
 * sees or hears, inside the open dialog if there is one. Methods wait for what they need.
 */
public final class Browser {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final Path SCREENSHOTS = Path.of("target", "screenshots");

	private static final int MAX_TAB_STOPS = 100;

	private static final List<String> COLOR_RULES = List.of("color-contrast", "link-in-text-block");

	private static final String FIND_CONTROL = """
			const [selector, name] = arguments;
			const scope = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document;
			return [...scope.querySelectorAll(selector)].find((control) => control.checkVisibility()
				&& !control.disabled && control.ariaDisabled !== 'true'
				&& (control.ariaLabel ?? (control.labels?.[0] ?? control).textContent).trim() === name);
			""";

	private static final String FIND_VIOLATIONS = """
			const [options, done] = arguments;
			const wide = document.documentElement.scrollWidth > document.documentElement.clientWidth;
			axe.run(document, { resultTypes: ['violations'], preload: false, ...options }).then(({ violations }) => done([
				...violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html} ${node.failureSummary}`)),
				...(wide ? ['The page is wider than the window'] : []),
			]), (error) => done([String(error)]));
			""";

	private final ChromeDriver driver;

	private final String firstTab;

	Browser(ChromeDriver driver) {
		this.driver = driver;
		this.firstTab = driver.getWindowHandle();
		show(Look.LIGHT);
	}

	/** Return the driver, for what this class does not offer. */
	public ChromeDriver driver() {
		return this.driver;
	}

	public void open(String url) {
		this.driver.get(url);
	}

	/** Open a URL in a new tab, and return the handle of that tab. */
	public String openTab(String url) {
		this.driver.switchTo().newWindow(WindowType.TAB);
		show(Look.LIGHT);
		open(url);
		return this.driver.getWindowHandle();
	}

	public void switchTo(String tab) {
		this.driver.switchTo().window(tab);
	}

	/** Return the visible text of all elements that match a CSS selector. */
	public String text(String selector) {
		return String.valueOf(script(
				"return [...document.querySelectorAll(arguments[0])].map((it) => it.innerText ?? it.textContent).join('\\n')",
				selector));
	}

	public void awaitText(String expected) {
		awaitText("body", expected);
	}

	public void awaitText(String selector, String expected) {
		await().untilAsserted(() -> assertThat(text(selector)).contains(expected));
	}

	public void awaitNoText(String selector, String unexpected) {
		await().untilAsserted(() -> assertThat(text(selector)).doesNotContain(unexpected));
	}

	/** Wait for the first element that matches a CSS selector. */
	public WebElement find(String selector) {
		return await().alias(selector)
			.until(() -> this.driver.findElements(By.cssSelector(selector)), (found) -> !found.isEmpty())
			.get(0);
	}

	/** Click the first enabled button or link that has the given name. */
	public void press(String name) {
		await().untilAsserted(() -> control("button, a, summary", name).click());
	}

	/**
	 * Click twice at the place of an element, as a double click does.
	 * @param between waits for what the first click causes
	 */
	public void doubleClick(WebElement element, Runnable between) {
		List<?> center = (List<?>) Objects.requireNonNull(script("""
				arguments[0].scrollIntoView({ block: 'nearest' });
				const { x, y, width, height } = arguments[0].getBoundingClientRect();
				return [x + width / 2, y + height / 2];
				""", element));
		click(center, 1);
		between.run();
		click(center, 2);
	}

	private void click(List<?> point, int count) {
		for (String type : List.of("mousePressed", "mouseReleased")) {
			this.driver.executeCdpCommand("Input.dispatchMouseEvent",
					Map.of("type", type, "x", point.get(0), "y", point.get(1), "button", "left", "clickCount", count));
		}
	}

	/** Wait for the form control that has the given label. */
	public WebElement field(String label) {
		return control("input, textarea, select", label);
	}

	/** Replace the text of the form control that has the given label. */
	public void fill(String label, String text) {
		field(label).sendKeys(Keys.chord(Keys.CONTROL, "a"), Keys.DELETE, text);
	}

	private WebElement control(String selector, String name) {
		return (WebElement) Objects.requireNonNull(await().alias("a control named '" + name + "'")
			.until(() -> script(FIND_CONTROL, selector, name), Objects::nonNull));
	}

	/** Send keys to whatever has the focus. */
	public void type(CharSequence... keys) {
		new Actions(this.driver).sendKeys(keys).perform();
	}

	/** Press the tab key until the control that has the given name has the focus. */
	public void tabTo(String name) {
		WebElement target = control("button, a, summary, input, textarea, select", name);
		for (int i = 0; i < MAX_TAB_STOPS && !target.equals(this.driver.switchTo().activeElement()); i++) {
			type(Keys.TAB);
		}
		assertThat(this.driver.switchTo().activeElement()).as("the focus, on '%s'", name).isEqualTo(target);
	}

	public @Nullable Object script(String script, Object... arguments) {
		return this.driver.executeScript(script, arguments);
	}

	/** Return a condition that polls on this thread, as the driver requires. */
	public ConditionFactory await() {
		return Awaitility.await()
			.atMost(TIMEOUT)
			.pollInSameThread()
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(40))
			.ignoreException(StaleElementReferenceException.class);
	}

	/** Change the size of the window and the colour scheme that the system prefers. */
	public void show(Look look) {
		this.driver.executeCdpCommand("Emulation.setDeviceMetricsOverride",
				Map.of("width", look.width, "height", look.height, "deviceScaleFactor", 1, "mobile", false));
		this.driver.executeCdpCommand("Emulation.setEmulatedMedia",
				Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", look.colorScheme))));
	}

	/**
	 * Check that axe-core finds nothing in the current page in any {@link Look}, and that
	 * the page does not scroll sideways. With {@code -Dscreenshots}, also save a
	 * screenshot of each look.
	 * @param name the name of the page or dialog, for messages and file names
	 */
	public void checkAccessibility(String name) {
		if (Boolean.TRUE.equals(script("return !window.axe"))) {
			script(axeSource());
		}
		boolean thorough = Boolean.getBoolean("thorough") || Boolean.getBoolean("screenshots")
				|| System.getProperty("test") != null;
		for (Look look : thorough ? List.of(Look.PHONE, Look.DARK, Look.LIGHT) : List.of(Look.LIGHT)) {
			show(look);
			if (Boolean.getBoolean("screenshots")) {
				screenshot(name + "-" + look.name().toLowerCase(Locale.ROOT));
			}
			// The dark look differs from the light one only in its colours
			Map<String, Object> options = (look == Look.DARK) ? Map.of("runOnly", COLOR_RULES) : Map.of();
			assertThat((List<?>) this.driver.executeAsyncScript(FIND_VIOLATIONS, options))
				.as("accessibility violations of %s (%s)", name, look)
				.isEmpty();
		}
	}

	private static String axeSource() {
		try {
			return new ClassPathResource("axe.min.js").getContentAsString(StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Save the whole page as {@code target/screenshots/<name>.png}. */
	public Path screenshot(String name) {
		Object area = Objects.requireNonNull(
				script("""
						const height = document.querySelector('dialog[open]') ? innerHeight : document.documentElement.scrollHeight;
						return { x: 0, y: (height > innerHeight) ? 0 : scrollY, width: innerWidth, height, scale: 1 };
						"""));
		Object image = this.driver
			.executeCdpCommand("Page.captureScreenshot", Map.of("captureBeyondViewport", true, "clip", area))
			.get("data");
		try {
			return Files.write(Files.createDirectories(SCREENSHOTS).resolve(name + ".png"),
					Base64.getDecoder().decode(String.valueOf(image)));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Check that no page has logged an error, such as an uncaught exception or a
	 * violation of the content security policy. Failed requests are not errors, because
	 * the tests provoke them.
	 */
	void checkLog() {
		assertThat(this.driver.manage().logs().get(LogType.BROWSER).getAll()).map(LogEntry::getMessage)
			.filteredOn((message) -> !message.contains("Failed to load resource"))
			.as("errors in the browser's log")
			.isEmpty();
	}

	/** Leave one empty tab, without cookies, for the next test. */
	void reset() {
		for (String tab : this.driver.getWindowHandles()) {
			if (!tab.equals(this.firstTab)) {
				this.driver.switchTo().window(tab).close();
			}
		}
		switchTo(this.firstTab);
		open("about:blank");
		this.driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
	}

	/**
	 * A window size and a colour scheme.
	 */
	public enum Look {

		LIGHT(1280, 860, "light"), DARK(1280, 860, "dark"), PHONE(375, 740, "light");

		private final int width;

		private final int height;

		private final String colorScheme;

		Look(int width, int height, String colorScheme) {
			this.width = width;
			this.height = height;
			this.colorScheme = colorScheme;
		}

	}

}
