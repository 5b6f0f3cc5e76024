package dev.viewstamped.sample.config.watch;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.VrOperations;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Configures the streams of changes.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(WatchProperties.class)
class WatchConfiguration {

	@Bean
	Watchers watchers(VrOperations vr, GroupMonitor group, WatchProperties properties, MeterRegistry meters) {
		return new Watchers(vr, group, properties, meters, System::nanoTime);
	}

	@Bean
	WatchLoop watchLoop(Watchers watchers) {
		return new WatchLoop(watchers);
	}

	@Bean
	WebServerFactoryCustomizer<TomcatServletWebServerFactory> abortableStreams() {
		return (factory) -> factory.addContextValves(new AbortValve());
	}

}
