package dev.viewstamped.autoconfigure;

import java.util.Map;

import dev.viewstamped.internal.boot.actuate.ActivityPart;
import dev.viewstamped.internal.boot.actuate.ConsoleUrls;
import dev.viewstamped.internal.feature.activity.Activity;
import dev.viewstamped.internal.group.BuiltInFeature;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spi.actuate.EndpointContributor;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the console.
 */
@AutoConfiguration(after = VrEndpointAutoConfiguration.class)
@ConditionalOnBooleanProperty("vr.console.enabled")
@ConditionalOnBean(ReplicaGroup.class)
@EnableConfigurationProperties(VrConsoleProperties.class)
public final class VrConsoleAutoConfiguration {

	private static final Log logger = LogFactory.getLog(VrConsoleAutoConfiguration.class);

	VrConsoleAutoConfiguration(ApplicationContext context) {
		if (!context.containsBean("vrEndpointWebExtension")
				|| ManagementPortType.get(context.getEnvironment()) == ManagementPortType.DISABLED) {
			logger
				.warn("'vr.console.enabled' is true, but the console is not served because the Actuator endpoint 'vr' is not "
						+ "available over the web. Add 'vr' to 'management.endpoints.web.exposure.include', and check that "
						+ "'management.endpoint.vr.access' is not 'none' and 'management.server.port' is not -1");
		}
		else if (!context.containsBean("dispatcherServlet")) {
			logger.warn("'vr.console.enabled' is true, but the console is not served because it requires Spring MVC. "
					+ "Use the console of a servlet application of this group, or /actuator/vr");
		}
	}

	@Bean
	Activity vrConsoleActivity() {
		return new Activity();
	}

	@Bean
	BuiltInFeature vrConsoleActivitySampler(Activity activity) {
		return (group) -> activity.sampler(group.node(), group.handlers(), group.time(), group.threads());
	}

	@Bean
	@ConditionalOnBean(name = "vrEndpointWebExtension")
	EndpointContributor vrConsoleEndpointParts(Activity activity) {
		return () -> Map.of("activity", new ActivityPart(activity));
	}

	@Bean
	@ConditionalOnBean(name = "vrEndpointWebExtension")
	ConsoleUrls vrConsoleUrls(Environment environment, VrConnectionDetails connectionDetails) {
		return new ConsoleUrls(environment, connectionDetails);
	}

}
