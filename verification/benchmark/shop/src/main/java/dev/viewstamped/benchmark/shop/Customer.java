package dev.viewstamped.benchmark.shop;

import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * One closed-loop client of the shop. Each job returns whether its answers were right.
 */
final class Customer implements AutoCloseable {

	/** With 32 clients, there are 256 keys. */
	private static final int REUSED_KEYS = 8;

	private final Browser browser;

	private final int number;

	private final String name = UUID.randomUUID().toString().substring(0, 8) + "@example.com";

	private String csrfToken;

	private int items;

	private long locks;

	private long permits;

	private boolean productAdded;

	Customer(int number, int avoidedInstance) {
		this.browser = new Browser(number, avoidedInstance);
		this.number = number;
	}

	boolean read() throws IOException {
		return ensureLogin() && this.browser.send("GET", "/cart", "").equals(this.name + " " + this.items);
	}

	boolean change() throws IOException {
		return ensureLogin()
				&& this.browser.send("POST", "/cart", this.csrfToken).equals(this.name + " " + ++this.items);
	}

	boolean logInAndOut() throws IOException {
		boolean loggedIn = ensureLogin();
		String token = this.csrfToken;
		this.csrfToken = null;
		return loggedIn && this.browser.send("POST", "/logout", token).equals("/login?logout");
	}

	private boolean ensureLogin() throws IOException {
		if (this.csrfToken != null) {
			return true;
		}
		String target = this.browser.send("POST", "/login?password=secret&username=" + this.name,
				this.browser.send("GET", "/login", ""));
		String[] home = this.browser.send("GET", "/", "").split(" ");
		this.csrfToken = home[1];
		this.items = 0;
		return target.equals("/") && home[0].equals(this.name);
	}

	boolean readCachedProduct() throws IOException {
		String path = "/api/products/" + this.number;
		this.productAdded = this.productAdded || this.browser.send("POST", path, "").equals("added");
		return this.browser.send("GET", path, "").equals("product-" + this.number);
	}

	boolean lockNewKey(String bean) throws IOException {
		return lock(bean, this.name + this.locks++, this.number + 1);
	}

	/** The key is random, so that any instance may have held it last. */
	boolean lockReusedKey(String bean) throws IOException {
		return lock(bean, this.name + ThreadLocalRandom.current().nextInt(REUSED_KEYS), this.number + 1);
	}

	boolean lockSharedKey(String bean) throws IOException {
		return lock(bean, "shared", 0);
	}

	private boolean lock(String bean, String key, int slot) throws IOException {
		return Boolean.parseBoolean(this.browser.send("POST", "/api/locks/" + bean + "/" + key + "/" + slot, ""));
	}

	/** Each caller asks for twice its burst, and must get exactly the burst. */
	boolean acquirePermit() throws IOException {
		long request = this.permits++;
		String caller = this.name + request / (2 * RateLimit.BURST);
		boolean granted = Boolean.parseBoolean(this.browser.send("POST", "/api/permits/" + caller, ""));
		return granted == (request % (2 * RateLimit.BURST) < RateLimit.BURST);
	}

	@Override
	public void close() throws IOException {
		this.browser.close();
	}

}
