package dev.viewstamped.docs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.BeanCreationException;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an application starts in the same way with and without the defaults from the
 * configuration metadata. The default of a collection is the empty value.
 */
@Tag("thorough")
class ExplicitDefaultsTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					server.port=0                                           | Warning: 'vr.members' is not set
					spring.main.web-application-type=none                   | Properties: VrProperties
					server.port=0 vr.mode=client vr.members=localhost:1     | Bean: vrTemplate
					server.port=0 vr.discovery.dns=shop.invalid:1 vr.transport.trusted-network=true vr.drain.timeout=0 | Bean: vrTemplate
					server.port=0 vr.cache.enabled=true                     | Properties: VrCacheProperties
					server.port=0 vr.cache.shared.codes.time-to-live=5m     | Failure: Property 'vr.cache.enabled'
					""")
	void writingOutTheDefaultsChangesNothing(String properties, String expected) throws IOException {
		List<String> unset = start(properties, Map.of());
		assertThat(unset).anyMatch((observation) -> observation.startsWith(expected));
		assertThat(start(properties, defaults())).containsExactlyInAnyOrderElementsOf(unset);
	}

	private static Map<String, Object> defaults() throws IOException {
		Map<String, Object> defaults = new TreeMap<>();
		ConfigurationMetadataTests.properties().forEach((name, property) -> {
			if (property.has("defaultValue")) {
				defaults.put(name, property.path("defaultValue").asString());
			}
			else if (property.path("type").asString().matches("java\\.util\\.(List|Set|Map)<.*")) {
				defaults.put(name, "");
			}
		});
		assertThat(defaults).containsKeys("vr.enabled", "vr.members");
		return defaults;
	}

	private static List<String> start(String properties, Map<String, Object> defaults) {
		List<String> observations = new ArrayList<>();
		Logger logger = (Logger) LoggerFactory.getLogger("dev.viewstamped");
		Warnings warnings = new Warnings(observations);
		warnings.start();
		// An appender that is added earlier is lost when Spring Boot initializes logging
		try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
			.initializers((it) -> logger.addAppender(warnings))
			.properties(defaults)
			.run(Stream.of(properties.split(" ")).map("--"::concat).toArray(String[]::new))) {
			warnings.stop();
			Stream.of(context.getBeanDefinitionNames()).forEach((name) -> observations.add("Bean: " + name));
			context.getBeansWithAnnotation(ConfigurationProperties.class)
				.values()
				.stream()
				.filter((bean) -> bean.getClass().getName().startsWith("dev.viewstamped."))
				.forEach((bean) -> observations.add("Properties: " + bean));
			ConditionEvaluationReport.get(context.getBeanFactory())
				.getConditionAndOutcomesBySource()
				.forEach((source, outcomes) -> observations.add("Condition: " + source + " " + outcomes.isFullMatch()));
		}
		catch (BeanCreationException ex) {
			observations.add("Failure: " + ex.getMostSpecificCause().getMessage());
		}
		finally {
			logger.detachAppender(warnings);
		}
		return observations;
	}

	/**
	 * An appender for the warnings of the starting thread. Those of other threads depend
	 * on timing.
	 */
	private static final class Warnings extends AppenderBase<ILoggingEvent> {

		private final Thread thread = Thread.currentThread();

		private final List<String> observations;

		Warnings(List<String> observations) {
			this.observations = observations;
		}

		@Override
		protected void append(ILoggingEvent event) {
			if (this.thread.equals(Thread.currentThread()) && event.getLevel().isGreaterOrEqual(Level.WARN)) {
				this.observations.add("Warning: " + event.getFormattedMessage());
			}
		}

	}

	@EnableAutoConfiguration
	static class Application {

	}

}
