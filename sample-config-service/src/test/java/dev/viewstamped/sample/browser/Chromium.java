package dev.viewstamped.sample.browser;

import java.io.File;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;

import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/**
 * A headless Chromium process, started from the programs on the {@code PATH}. Nothing is
 * downloaded, and the browser can resolve no host but this machine.
 */
final class Chromium implements AutoCloseable {

	/** Selenium warns that it has no DevTools bindings, which these tests do not use. */
	private static final Logger seleniumLogger = Logger.getLogger("org.openqa.selenium");

	private final ChromeDriver driver;

	Chromium() {
		seleniumLogger.setLevel(Level.SEVERE);
		ChromeOptions options = new ChromeOptions().setBinary(find("chromium").orElseThrow())
			.addArguments("--headless", "--disable-gpu", "--disable-dev-shm-usage", "--disable-extensions",
					"--disable-background-networking", "--disable-component-update", "--no-proxy-server",
					"--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1", "--hide-scrollbars",
					"--lang=en-US");
		if ("root".equals(System.getProperty("user.name"))) {
			// Chromium refuses to start its sandbox as root
			options.addArguments("--no-sandbox");
		}
		options.setCapability("goog:loggingPrefs", Map.of("browser", "SEVERE"));
		this.driver = new ChromeDriver(
				new ChromeDriverService.Builder().usingDriverExecutable(find("chromedriver").orElseThrow()).build(),
				options);
	}

	static boolean isInstalled() {
		return find("chromium").isPresent() && find("chromedriver").isPresent();
	}

	private static Optional<File> find(String program) {
		return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
			.map((directory) -> new File(directory, program))
			.filter(File::canExecute)
			.findFirst();
	}

	ChromeDriver driver() {
		return this.driver;
	}

	@Override
	public void close() {
		this.driver.quit();
	}

}
