package dev.viewstamped.internal.embedded;

import java.util.List;

import dev.viewstamped.autoconfigure.VrDiscovery;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

class DebugLimitsTests {

	private static final String FROM_IDE = "-agentlib:jdwp=transport=dt_socket,address=127.0.0.1:5005,suspend=y,server=n";

	private final GenericApplicationContext context = new GenericApplicationContext();

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { FROM_IDE + "|false|1h", "-Xrunjdwp:server=y|false|1h", "-agentlib:jdwp=suspend=n|false|1h",
					"-agentlib:jdwp=server=y,suspend=n|true|1h", "-agentlib:jdwp=server=y,suspend=n|false|",
					"-agentpath:/jdk/lib/libjdwp.so=server=n|false|1h", "-agentpath:/libprofiler.so|true|",
					"-Xmx1g|true|" })
	void onlyADevelopersDebuggerRaisesTheLimits(String argument, boolean devTools, String limit) {
		assertThat(commandTime(argument, devTools)).isEqualTo(limit);
	}

	@ParameterizedTest
	@ValueSource(strings = { "vr.members=a:1,b:1,c:1", "vr.join=a:1", "vr.discovery.dns=shop" })
	void instanceWithPeersKeepsItsLimits(String property) {
		TestPropertyValues.of(property).applyTo(this.context);
		assertThat(commandTime(FROM_IDE, false)).isNull();
	}

	@Test
	void instanceWithADiscoveryBeanKeepsItsLimits() {
		this.context.registerBean(VrDiscovery.class, () -> List::of);
		assertThat(commandTime(FROM_IDE, false)).isNull();
	}

	@Test
	void limitThatIsSetStays() {
		TestPropertyValues.of("vr.limits.command-time=3s").applyTo(this.context);
		assertThat(commandTime(FROM_IDE, false)).isEqualTo("3s");
		assertThat(this.context.getEnvironment().getProperty("vr.timing.request-timeout")).isEqualTo("1h");
	}

	private @Nullable String commandTime(String argument, boolean devTools) {
		new DebugLimits(List.of(argument), devTools)
			.onApplicationEvent(new ApplicationPreparedEvent(new SpringApplication(), new String[0], this.context));
		this.context.refresh();
		return this.context.getEnvironment().getProperty("vr.limits.command-time");
	}

}
