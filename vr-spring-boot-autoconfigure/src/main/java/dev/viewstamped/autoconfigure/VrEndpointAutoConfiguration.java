package dev.viewstamped.autoconfigure;

import java.util.List;

import dev.viewstamped.internal.boot.actuate.ConsoleUrls;
import dev.viewstamped.internal.boot.actuate.ReconfigurationBodyAdvice;
import dev.viewstamped.internal.boot.actuate.VrEndpoint;
import dev.viewstamped.internal.boot.actuate.VrEndpointWebExtension;
import dev.viewstamped.internal.boot.actuate.WriteAuthorization;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.actuate.EndpointContributor;
import dev.viewstamped.internal.spi.platform.GroupControllers;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdvice;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for {@link VrEndpoint}.
 */
@AutoConfiguration(after = VrAutoConfiguration.class)
@ConditionalOnClass({ Endpoint.class, ConditionalOnAvailableEndpoint.class })
@ConditionalOnAvailableEndpoint(VrEndpoint.class)
@ConditionalOnBean(VrNode.class)
@EnableConfigurationProperties(VrEndpointProperties.class)
public final class VrEndpointAutoConfiguration {

	@Bean
	VrEndpoint vrEndpoint(VrNode node, ObjectProvider<VrConnectionDetails> connectionDetails,
			ObjectProvider<GroupControllers> controllers, ObjectProvider<EndpointContributor> features,
			ObjectProvider<ReplicaGroup> groups, VrEndpointProperties properties,
			ObjectProvider<ConsoleUrls> consoleUrls) {
		VrConnectionDetails details = connectionDetails.getIfAvailable();
		ReplicaGroup group = groups.getIfAvailable();
		return new VrEndpoint(node, (details != null) ? details::getMembers : List::of,
				controllers.getIfAvailable(() -> List::of), features.orderedStream().toList(), properties.showValues(),
				() -> (group != null && group.groups().isActive()) ? group.settings().links().number() : null,
				consoleUrls.getIfAvailable());
	}

	@Bean
	WriteAuthorization vrWriteAuthorization(VrEndpointProperties properties) {
		return new WriteAuthorization(properties.roles());
	}

	@Bean
	@ConditionalOnAvailableEndpoint(endpoint = VrEndpoint.class, exposure = EndpointExposure.WEB)
	VrEndpointWebExtension vrEndpointWebExtension(VrEndpoint endpoint, VrEndpointProperties properties) {
		return new VrEndpointWebExtension(endpoint, properties.showValues(), properties.roles());
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
	@ConditionalOnClass({ RequestBodyAdvice.class, JsonMapper.class })
	static class WebMvcConfiguration {

		@Bean
		ReconfigurationBodyAdvice vrReconfigurationBodyAdvice() {
			return new ReconfigurationBodyAdvice();
		}

	}

}
