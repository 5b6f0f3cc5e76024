package dev.viewstamped.autoconfigure;

import dev.viewstamped.autoconfigure.VrWebSocketAutoConfiguration.TomcatConfiguration;
import dev.viewstamped.internal.transport.tomcat.GracefulProtocol;
import org.junit.jupiter.api.Test;

import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link VrWebSocketAutoConfiguration}.
 */
class VrWebSocketAutoConfigurationTests {

	private final TomcatServletWebServerFactory factory = new TomcatServletWebServerFactory();

	@Test
	void defaultProtocolIsReplaced() {
		TomcatConfiguration.vrTomcatCustomizer().customize(this.factory);
		assertThat(this.factory.getProtocol()).isEqualTo(GracefulProtocol.class.getName());
	}

	@Test
	void protocolThatTheApplicationChoseIsKept() {
		this.factory.setProtocol("com.example.CustomProtocol");
		TomcatConfiguration.vrTomcatCustomizer().customize(this.factory);
		assertThat(this.factory.getProtocol()).isEqualTo("com.example.CustomProtocol");
	}

	@Test
	void incompatibleTomcatKeepsDefaultProtocol() {
		TomcatConfiguration.setProtocol(this.factory, () -> {
			throw new NoSuchMethodError("planted");
		});
		assertThat(this.factory.getProtocol()).isEqualTo(TomcatServletWebServerFactory.DEFAULT_PROTOCOL);
	}

}
