package dev.viewstamped.autoconfigure;

import dev.viewstamped.autoconfigure.VrWebSocketAutoConfiguration.TomcatConfiguration;
import dev.viewstamped.internal.io.transport.ReservedThreadsProtocol;
import org.junit.jupiter.api.Test;

import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link VrWebSocketAutoConfiguration}.
 */
class VrWebSocketAutoConfigurationTests {

	private final TomcatServletWebServerFactory factory = new TomcatServletWebServerFactory();

	@Test
	void tomcatHasThreadsInReserve() {
		TomcatConfiguration.vrTomcatCustomizer().customize(this.factory);
		assertThat(this.factory.getProtocol()).isEqualTo(ReservedThreadsProtocol.class.getName());
	}

	@Test
	void tomcatThatHasChangedKeepsItsPlainConnector() {
		TomcatConfiguration.setProtocol(this.factory, () -> {
			throw new NoSuchMethodError("planted");
		});
		assertThat(this.factory.getProtocol()).isEqualTo(TomcatServletWebServerFactory.DEFAULT_PROTOCOL);
	}

}
