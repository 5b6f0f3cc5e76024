package dev.viewstamped.autoconfigure;

import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.protocol.state.StateShares;
import dev.viewstamped.internal.service.execution.ServiceStateMachine;
import dev.viewstamped.internal.service.handler.HandlerRegistry;
import dev.viewstamped.internal.service.handler.PayloadMapper;
import dev.viewstamped.internal.service.map.ReplicatedMaps;
import dev.viewstamped.internal.spring.config.LocalHosts;
import dev.viewstamped.internal.spring.config.PropertiesVrConnectionDetails;
import dev.viewstamped.internal.spring.config.VrPropertiesCheck;
import dev.viewstamped.internal.spring.context.EagerBeansPostProcessor;
import dev.viewstamped.internal.spring.web.WebFluxCheck;
import dev.viewstamped.internal.thread.GroupThreads;
import tools.jackson.databind.json.JsonMapper;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the core beans of replicas and
 * clients: handler registry, replicated maps, state machine and connection details.
 */
@AutoConfiguration(after = SslAutoConfiguration.class)
@ConditionalOnClass(JsonMapper.class)
@ConditionalOnBooleanProperty(name = "vr.enabled", matchIfMissing = true)
@EnableConfigurationProperties(VrProperties.class)
public final class VrAutoConfiguration {

	VrAutoConfiguration(VrProperties properties, ObjectProvider<SslBundles> sslBundles) {
		new VrPropertiesCheck(properties).check(sslBundles.getIfAvailable());
	}

	@Bean
	GroupThreads vrThreads() {
		return new GroupThreads();
	}

	@Bean
	@ConditionalOnMissingBean(VrConnectionDetails.class)
	PropertiesVrConnectionDetails vrConnectionDetails(VrProperties properties, Environment environment) {
		return new PropertiesVrConnectionDetails(properties, environment, LocalHosts.hostName());
	}

	@Bean
	@ConditionalOnWebApplication(type = Type.SERVLET)
	static WebFluxCheck vrWebFluxCheck(ConfigurableListableBeanFactory beanFactory, Environment environment) {
		return new WebFluxCheck(beanFactory, environment);
	}

	@Bean
	static EagerBeansPostProcessor vrEagerBeansPostProcessor() {
		return new EagerBeansPostProcessor();
	}

	@Bean
	@ConditionalOnMissingBean
	ReplicatedMaps vrReplicatedMaps(PayloadMapper mapper) {
		return new ReplicatedMaps(mapper);
	}

	@Bean
	@ConditionalOnMissingBean
	static PayloadMapper vrPayloadMapper() {
		return new PayloadMapper();
	}

	@Bean
	@ConditionalOnMissingBean
	static HandlerRegistry vrHandlerRegistry(ConfigurableListableBeanFactory beanFactory, PayloadMapper mapper,
			Environment environment) {
		return new HandlerRegistry(beanFactory, mapper, !"client".equalsIgnoreCase(environment.getProperty("vr.mode")));
	}

	@Bean
	@ConditionalOnMissingBean(StateMachine.class)
	ServiceStateMachine vrStateMachine(VrProperties properties, HandlerRegistry registry, PayloadMapper mapper,
			ReplicatedMaps maps) {
		VrProperties.Limits.StateShares shares = properties.limits().stateShares();
		return new ServiceStateMachine(registry, mapper, maps,
				Math.toIntExact(properties.limits().commandSize().toBytes()),
				new StateShares(shares.sessions(), shares.outbox(), shares.timers()));
	}

}
