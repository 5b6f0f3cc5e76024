package dev.viewstamped.internal.transport.tomcat;

import java.util.ArrayList;
import java.util.List;

import jakarta.servlet.ServletInputStream;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.http.WebConnection;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TomcatUpgrade}.
 */
class TomcatUpgradeTests {

	@Test
	void connectionThatTomcatDoesNotReleaseIsNotTakenOver() {
		List<Throwable> reasons = new ArrayList<>();
		TomcatUpgrade upgrade = new TomcatUpgrade();
		upgrade.onTakeover((socket) -> {
			throw new AssertionError("taken");
		}, reasons::add);
		upgrade.init(new WebConnection() {
			@Override
			public ServletInputStream getInputStream() {
				throw new AssertionError("read");
			}

			@Override
			public ServletOutputStream getOutputStream() {
				throw new AssertionError("written");
			}

			@Override
			public void close() {
			}
		});
		assertThat(reasons).singleElement().asString().contains("Tomcat did not provide a socket");
		assertThat(upgrade.hasAsyncIO()).isFalse();
	}

}
