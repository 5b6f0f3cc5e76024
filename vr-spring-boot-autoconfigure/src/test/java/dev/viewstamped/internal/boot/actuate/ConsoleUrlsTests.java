package dev.viewstamped.internal.boot.actuate;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

class ConsoleUrlsTests {

	private final MockEnvironment environment = new MockEnvironment();

	@Test
	void consoleOnTheApplicationsPortHasItsSchemeAndPaths() {
		this.environment.withProperty("server.ssl.bundle", "web").withProperty("server.servlet.context-path", "/shop");
		assertThat(urlOfSecond("a:1", "a:2")).isEqualTo("https://a:2/shop/vr-console/");
	}

	@Test
	void fixedManagementPortAppliesOnlyToMembersOnHostsOfTheirOwn() {
		this.environment.withProperty("management.server.port", "9000")
			.withProperty("management.server.base-path", "/manage");
		assertThat(urlOfSecond("a:1", "b:1")).isEqualTo("http://b:9000/manage/vr-console/");
		assertThat(urlOfSecond("a:1", "a:2")).isNull();
		this.environment.setProperty("management.server.address", "127.0.0.1");
		assertThat(urlOfSecond("a:1", "b:1")).isNull();
	}

	@Test
	void noUrlForARandomManagementPort() {
		this.environment.setProperty("management.server.port", "0");
		assertThat(urlOfSecond("a:1", "b:1")).isNull();
	}

	@Test
	void noUrlForMembersThatMayBeBehindAProxy() {
		assertThat(
				new ConsoleUrls(this.environment, () -> List.of("wss://a:443/first")).of(0, "a:443", List.of("a:443")))
			.isNull();
	}

	private @Nullable String urlOfSecond(String... addresses) {
		return new ConsoleUrls(this.environment, () -> List.of(addresses)).of(1, addresses[1], List.of(addresses));
	}

}
