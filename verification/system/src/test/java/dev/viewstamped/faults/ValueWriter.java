package dev.viewstamped.faults;

import java.net.ConnectException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.harness.Browser;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Writes values under its own keys and tracks which versions each key may have. All
 * versions of a key have the same size, so the quota admits every overwrite. Not
 * thread-safe.
 */
final class ValueWriter {

	static final int STATE_FULL = 507;

	private final Browser browser = new Browser();

	private final List<Key> keys = new ArrayList<>();

	private final String name;

	private final Shape shape;

	private final Random random;

	private int version;

	private int overwrites;

	ValueWriter(String name, Shape shape, Random random) {
		this.name = name;
		this.shape = shape;
		this.random = random;
	}

	/**
	 * Write a new key.
	 */
	Response add(int replica) {
		Key key = new Key(this.name + "-" + this.version,
				this.random.nextInt(this.shape.minBytes(), this.shape.maxBytes() + 1));
		Response response = write(replica, key);
		if (!key.acknowledged.isEmpty() || !key.uncertain.isEmpty()) {
			this.keys.add(key);
		}
		return response;
	}

	/**
	 * Overwrite the next key, or write a new one if there is none.
	 */
	Response overwrite(int replica) {
		return this.keys.isEmpty() ? add(replica) : write(replica, this.keys.get(this.overwrites++ % this.keys.size()));
	}

	private Response write(int replica, Key key) {
		String stamp = "%08d".formatted(++this.version);
		Response response = this.browser.send(replica, "PUT",
				"/values/%s?entries=%d&echo=%b".formatted(key.name, this.shape.entries(), this.shape.echo()),
				key.value(stamp));
		if (response.status() == 200) {
			key.acknowledged = stamp;
		}
		else if (response.status() == 500 || (response.status() == Response.NONE && !isRefusedConnection(response))) {
			key.uncertain.add(stamp);
		}
		return response;
	}

	private static boolean isRefusedConnection(Response response) {
		return response.body().startsWith(ConnectException.class.getName());
	}

	/**
	 * Assert that each key has its last acknowledged value, or one whose outcome is
	 * unknown.
	 */
	void verify(int replica) {
		for (Key key : this.keys) {
			Response response = QuotaVerification.retry(() -> this.browser.get(replica, "/values/" + key.name));
			boolean expected = (response.status() == 404) ? key.acknowledged.isEmpty() : key.mayHave(response.body());
			assertThat(expected)
				.withFailMessage("Replica %d returned %d '%.40s' for %s, but the acknowledged version is '%s'", replica,
						response.status(), response.body(), key.name, key.acknowledged)
				.isTrue();
		}
	}

	void removeAll(int replica) {
		for (Key key : this.keys) {
			String path = "/values/%s?entries=%d".formatted(key.name, this.shape.entries());
			assertThat(QuotaVerification.retry(() -> this.browser.send(replica, "DELETE", path, null)).status())
				.as("status of the removal of %s", key.name)
				.isEqualTo(200);
		}
		this.keys.clear();
	}

	/**
	 * The shape of a writer's commands.
	 *
	 * @param minBytes the minimum value size
	 * @param maxBytes the maximum value size
	 * @param entries the number of entries in which a command stores its value
	 * @param echo whether a command returns its value
	 */
	record Shape(int minBytes, int maxBytes, int entries, boolean echo) {

	}

	private static final class Key {

		private final String name;

		private final int bytes;

		private final Set<String> uncertain = new HashSet<>();

		/** Empty until a write is acknowledged. */
		private String acknowledged = "";

		Key(String name, int bytes) {
			this.name = name;
			this.bytes = bytes;
		}

		String value(String stamp) {
			return stamp.repeat(Math.max(1, this.bytes / stamp.length()));
		}

		boolean mayHave(String value) {
			return (!this.acknowledged.isEmpty() && value.equals(value(this.acknowledged)))
					|| this.uncertain.stream().map(this::value).anyMatch(value::equals);
		}

	}

}
