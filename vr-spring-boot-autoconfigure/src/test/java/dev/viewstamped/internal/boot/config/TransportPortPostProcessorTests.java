package dev.viewstamped.internal.boot.config;

import dev.viewstamped.internal.spi.StartupException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.web.MockServletContext;
import org.springframework.web.context.support.GenericWebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class TransportPortPostProcessorTests {

	@ParameterizedTest
	@CsvSource({ "vr.members=a:1, 7640, true", "vr.join=a:1, 7640, true", "vr.discovery.dns=a, 7640, true",
			"vr.discovery.dns=, 8080, false", "vr.transport.port=8080, 8080, true",
			"vr.mode=client vr.members=a:1, 8080, false", "vr.mode=client vr.transport.port=7000, 7000, true" })
	void portWithoutAWebServer(String properties, int number, boolean own) {
		assertThat(port(new GenericApplicationContext(), properties)).isEqualTo(new TransportPort(number, own));
	}

	@ParameterizedTest
	@CsvSource({ "vr.members=a:1, 8080, false", "vr.transport.port=8080, 8080, false",
			"vr.transport.port=7000, 7000, true" })
	void portOfAServletApplication(String properties, int number, boolean own) {
		assertThat(port(new GenericWebApplicationContext(), properties)).isEqualTo(new TransportPort(number, own));
	}

	@Test
	void mockEnvironmentHasNoPort() {
		assertThat(port(new GenericWebApplicationContext(new MockServletContext()), "vr.transport.port=7000").own())
			.isFalse();
	}

	@Test
	void invalidPortIsRefused() {
		assertThatExceptionOfType(StartupException.class)
			.isThrownBy(() -> port(new GenericApplicationContext(), "vr.transport.port=-1"));
	}

	private static TransportPort port(GenericApplicationContext context, String properties) {
		TestPropertyValues.of(properties.split(" ")).applyTo(context);
		new TransportPortPostProcessor(context).postProcessBeanFactory(context.getBeanFactory());
		return TransportPort.of(context.getEnvironment());
	}

}
