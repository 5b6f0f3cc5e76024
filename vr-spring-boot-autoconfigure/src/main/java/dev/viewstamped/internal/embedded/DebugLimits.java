package dev.viewstamped.internal.embedded;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import dev.viewstamped.internal.boot.config.TransportPortPostProcessor;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Raises the time limits of handlers and calls while a developer debugs a group that runs
 * in one JVM. Otherwise, a few seconds at a breakpoint would fail the call.
 */
class DebugLimits implements ApplicationListener<ApplicationPreparedEvent> {

	/** A handler on the event loop would also hold up the heartbeats at a breakpoint. */
	private static final Map<String, Object> DEFAULTS = Map.of("vr.limits.command-time", "1h",
			"vr.timing.request-timeout", "1h", "vr.handlers.inline", "false");

	private final boolean debugged;

	DebugLimits() {
		this(ManagementFactory.getRuntimeMXBean().getInputArguments(),
				ClassUtils.isPresent("org.springframework.boot.devtools.restart.Restarter", null));
	}

	DebugLimits(List<String> jvmArguments, boolean devTools) {
		// Many production images have an agent that only listens
		this.debugged = jvmArguments.stream()
			.filter((it) -> it.matches("(-agentlib:|-agentpath:[^=]*|-Xrun)jdwp.*"))
			.anyMatch((agent) -> devTools || !(agent.contains("server=y") && agent.contains("suspend=n")));
	}

	@Override
	public void onApplicationEvent(ApplicationPreparedEvent event) {
		ConfigurableApplicationContext context = event.getApplicationContext();
		if (this.debugged) {
			context.addBeanFactoryPostProcessor((beans) -> raise(context.getEnvironment(), beans));
		}
	}

	private static void raise(ConfigurableEnvironment environment, ConfigurableListableBeanFactory beans) {
		boolean alone = !TransportPortPostProcessor.hasPeers(Binder.get(environment), beans);
		Map<String, Object> unset = new TreeMap<>(DEFAULTS);
		unset.keySet().removeIf(environment::containsProperty);
		if ((alone || beans.containsSingleton(EmbeddedMember.BEAN_NAME)) && !unset.isEmpty()) {
			environment.getPropertySources().addLast(new MapPropertySource("vrDebugLimits", unset));
			LogFactory.getLog(DebugLimits.class)
				.info("This JVM is being debugged. So that handlers can stop at breakpoints, it uses " + unset);
		}
	}

}
