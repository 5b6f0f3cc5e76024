package dev.viewstamped.autoconfigure;

import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.boot.config.FormationSettings;
import dev.viewstamped.internal.boot.config.GroupSettingsFactory;
import dev.viewstamped.internal.boot.config.Launch;
import dev.viewstamped.internal.boot.config.LocalHosts;
import dev.viewstamped.internal.boot.config.OnReplicaCondition;
import dev.viewstamped.internal.boot.config.PropertiesVrConnectionDetails;
import dev.viewstamped.internal.boot.config.TransportPortPostProcessor;
import dev.viewstamped.internal.boot.config.VrPropertiesCheck;
import dev.viewstamped.internal.boot.config.WebStack;
import dev.viewstamped.internal.boot.context.DrainLifecycle;
import dev.viewstamped.internal.boot.context.EagerBeansPostProcessor;
import dev.viewstamped.internal.boot.context.ExecutorShutdown;
import dev.viewstamped.internal.boot.context.GroupEventPublisher;
import dev.viewstamped.internal.boot.context.GroupLifecycle;
import dev.viewstamped.internal.boot.context.HandlerDiscovery;
import dev.viewstamped.internal.boot.context.HiddenMethods;
import dev.viewstamped.internal.boot.context.LivenessReporter;
import dev.viewstamped.internal.boot.context.OutOfMemoryExit;
import dev.viewstamped.internal.boot.context.ReplacedBeans;
import dev.viewstamped.internal.boot.feature.BackupConfiguration;
import dev.viewstamped.internal.boot.feature.CertificateConfiguration;
import dev.viewstamped.internal.boot.feature.EventConfiguration;
import dev.viewstamped.internal.boot.feature.IdempotencyConfiguration;
import dev.viewstamped.internal.boot.feature.LockConfiguration;
import dev.viewstamped.internal.boot.feature.MapConfiguration;
import dev.viewstamped.internal.boot.feature.ReadinessConfiguration;
import dev.viewstamped.internal.boot.feature.TimerConfiguration;
import dev.viewstamped.internal.boot.web.WebFluxCheck;
import dev.viewstamped.internal.group.BuiltInFeature;
import dev.viewstamped.internal.group.GroupSettings;
import dev.viewstamped.internal.group.HeapExtension;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.group.ReplicaGroupBuilder;
import dev.viewstamped.internal.group.SeveralGroups;
import dev.viewstamped.internal.group.TimeShift;
import dev.viewstamped.internal.protocol.replica.options.ShellCommands;
import dev.viewstamped.internal.proxy.HandlerAdvisor;
import dev.viewstamped.internal.proxy.ProxyTypePostProcessor;
import dev.viewstamped.internal.runtime.HeapBudget;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.Stage;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.platform.BootstrapGuard;
import dev.viewstamped.internal.spi.platform.Departure;
import dev.viewstamped.internal.status.JvmMemory;
import dev.viewstamped.internal.template.CallValidator;
import dev.viewstamped.internal.template.CommandObserver;
import dev.viewstamped.internal.web.ConnectionDrain;
import org.apache.commons.logging.LogFactory;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.info.BuildProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextPausedEvent;
import org.springframework.context.event.ContextRestartedEvent;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.web.socket.WebSocketHandler;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the replica group, in every
 * mode. Builds the group from {@link VrProperties}, and exposes {@link ReplicatedState},
 * {@link VrOperations}, {@link ReplicatedLocks} and {@link GroupMonitor} as beans.
 */
@AutoConfiguration(after = SslAutoConfiguration.class)
@ConditionalOnClass({ JsonMapper.class, WebSocketHandler.class })
@ConditionalOnBooleanProperty(name = "vr.enabled", matchIfMissing = true)
@EnableConfigurationProperties(VrProperties.class)
@Import({ ErrorHandlingConfiguration.class, ContextPropagationConfiguration.class, ReactorConfiguration.class,
		HandlerProxyRegistrar.class, BackupConfiguration.class, CertificateConfiguration.class,
		EventConfiguration.class, IdempotencyConfiguration.class, LockConfiguration.class, MapConfiguration.class,
		ReadinessConfiguration.class, WebRequestConfiguration.class, TimerConfiguration.class, PathBinding.class })
public final class VrAutoConfiguration {

	private final VrProperties properties;

	private final ApplicationContext context;

	VrAutoConfiguration(VrProperties properties, ObjectProvider<SslBundles> sslBundles, ApplicationContext context) {
		new VrPropertiesCheck(properties).check(sslBundles.getIfAvailable());
		refuseCacheWithoutItsModule(context);
		refuseCheckpoint();
		this.properties = properties;
		this.context = context;
	}

	/**
	 * Fail startup if the cache is enabled without its module. Spring Boot would then
	 * provide a cache whose evictions reach no other instance.
	 */
	private static void refuseCacheWithoutItsModule(ApplicationContext context) {
		if (context.getEnvironment().getProperty("vr.cache.enabled", Boolean.class, false) && !ClassUtils
			.isPresent("dev.viewstamped.cache.autoconfigure.VrCacheAutoConfiguration", context.getClassLoader())) {
			throw StartupException.ofProperty("vr.cache.enabled", true, "the module of the cache is missing",
					"Depend on a starter of this library, or add 'dev.viewstamped:vr-spring-boot-cache'.");
		}
	}

	private static void refuseCheckpoint() {
		String name = DefaultLifecycleProcessor.CHECKPOINT_PROPERTY_NAME;
		String value = SpringProperties.getProperty(name);
		if (DefaultLifecycleProcessor.ON_REFRESH_VALUE.equalsIgnoreCase(value)) {
			throw StartupException.ofProperty(name, value,
					"all instances that are restored from one snapshot would have the same identity, and the group would mistake their commands for retries",
					"Remove it. For a faster start, use the JVM's AOT cache.");
		}
	}

	@Bean
	static EagerBeansPostProcessor vrEagerBeansPostProcessor() {
		return new EagerBeansPostProcessor();
	}

	@Bean
	static ExecutorShutdown vrExecutorShutdown(ConfigurableApplicationContext context) {
		return new ExecutorShutdown(context);
	}

	@Bean
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static HandlerAdvisor vrHandlerAdvisor(ObjectProvider<ReplicaGroup> group) {
		return new HandlerAdvisor(group::getObject);
	}

	@Bean
	static ReplacedBeans vrReplacedBeans() {
		return new ReplacedBeans();
	}

	@Bean
	static HiddenMethods vrHiddenMethods(ConfigurableListableBeanFactory beanFactory) {
		return new HiddenMethods(beanFactory);
	}

	@Bean
	static ProxyTypePostProcessor vrProxyTypePostProcessor(ConfigurableListableBeanFactory beanFactory) {
		return new ProxyTypePostProcessor(beanFactory);
	}

	@Bean
	@ConditionalOnWebApplication(type = Type.SERVLET)
	static WebFluxCheck vrWebFluxCheck(Environment environment) {
		return new WebFluxCheck(environment);
	}

	@Bean
	static TransportPortPostProcessor vrTransportPortPostProcessor(ConfigurableApplicationContext context) {
		return new TransportPortPostProcessor(context);
	}

	@Bean
	@ConditionalOnMissingBean(VrConnectionDetails.class)
	PropertiesVrConnectionDetails vrConnectionDetails(Environment environment) {
		return new PropertiesVrConnectionDetails(this.properties, environment, LocalHosts.hostName());
	}

	@Bean
	LivenessReporter vrLivenessReporter() {
		return new LivenessReporter(this.context);
	}

	@Bean
	ReplicaGroup vrReplicaGroup(VrConnectionDetails connectionDetails, LivenessReporter liveness,
			ObjectProvider<SslBundles> sslBundles, ObjectProvider<BuildProperties> buildProperties,
			ObjectProvider<HeapBudget> heap, ObjectProvider<BootstrapGuard> guards, ObjectProvider<Departure> departure,
			ObjectProvider<CommandObserver> observers, ObjectProvider<BuiltInFeature> features,
			ObjectProvider<GroupExtension.Factory> extensions) {
		Launch launch = Launch.of(this.context.getEnvironment(), this.context.getClassLoader());
		if (this.properties.mode() != VrProperties.Mode.CLIENT) {
			LogFactory.getLog(Launch.class).info(launch.describe());
		}
		FormationSettings formation = new FormationSettings(this.properties, launch, guards.orderedStream().toList(),
				Clock.systemUTC());
		GroupSettings settings = new GroupSettingsFactory(formation, connectionDetails, this.context.getEnvironment(),
				sslBundles.getIfAvailable(), buildProperties.getIfUnique(),
				heap.getIfAvailable(() -> HeapBudget.sharedBy(1)))
			.create(this.context);
		ReplicaGroupBuilder builder = ReplicaGroup.builder(settings)
			.listening(settings.replica() != null && WebStack.acceptsConnections(this.context))
			.guards(formation.guards())
			.observers(observers.orderedStream().toList())
			.jsonCustomizers(this.context.getBeanProvider(VrJsonMapperCustomizer.class)
				.orderedStream().<Consumer<JsonMapper.Builder>>map((customizer) -> customizer::customize).toList())
			.applicationPackages(AutoConfigurationPackages.has(this.context)
					? AutoConfigurationPackages.get(this.context) : List.of())
			.onFatalError(liveness::report)
			.onStuckLoop(liveness::reportStuckLoop);
		departure.ifAvailable(builder::departure);
		this.context.getBeanProvider(ShellCommands.class).ifAvailable(builder::shellCommands);
		this.context.getBeanProvider(CallValidator.Factory.class).ifAvailable(builder::validator);
		this.context.getBeanProvider(SeveralGroups.Factory.class).ifAvailable(builder::severalGroups);
		this.context.getBeanProvider(TimeShift.class).ifAvailable(builder::timeShift);
		// Embedded replicas share the heap, so each would count the others as application
		if (settings.replica() != null && settings.heap().isWholeHeap()) {
			builder.extension((group) -> new HeapExtension(settings.heap(), group.service().oldPages(),
					() -> group.node().report().replica()));
		}
		features.orderedStream().forEach(builder::extension);
		extensions.orderedStream().forEach((factory) -> builder.extension(factory::create));
		ReplicaGroup group = builder.build();
		if (launch.isDeployed() && group.hasReplica() && settings.heap().isWholeHeap()) {
			OutOfMemoryExit.checkOptions(group, JvmMemory::isEnabled);
			group.threads().onOutOfMemory(new OutOfMemoryExit());
		}
		return group;
	}

	@Bean
	ReplicatedState vrReplicatedState(ReplicaGroup group) {
		return group.maps();
	}

	@Bean
	@ConditionalOnMissingBean
	VrOperations vrTemplate(ReplicaGroup group) {
		return group.operations();
	}

	@Bean
	GroupMonitor vrGroupMonitor(ReplicaGroup group) {
		return group.monitor();
	}

	@Bean
	GroupEventPublisher vrGroupEventPublisher(ReplicaGroup group) {
		return new GroupEventPublisher(group.monitor(), this.context);
	}

	@Bean(destroyMethod = "")
	VrNode vrNode(ReplicaGroup group) {
		return group.node();
	}

	@Bean
	HandlerDiscovery vrHandlerDiscovery(ReplicaGroup group, HandlerAdvisor advisor, HiddenMethods hidden,
			ReplacedBeans replaced, ConfigurableListableBeanFactory beanFactory) {
		return new HandlerDiscovery(group, advisor, hidden, replaced, beanFactory);
	}

	@Bean
	ApplicationListener<ApplicationContextEvent> vrPauseListener(ReplicaGroup group) {
		return (event) -> {
			if (event.getApplicationContext() == this.context
					&& (event instanceof ContextPausedEvent || event instanceof ContextRestartedEvent)) {
				group.extensions().forEach((extension) -> extension.setPaused(event instanceof ContextPausedEvent));
			}
		};
	}

	@Bean
	GroupLifecycle vrServiceLifecycle(ReplicaGroup group) {
		return new GroupLifecycle(group, Stage.SERVICE);
	}

	@Bean
	@Conditional(OnReplicaCondition.class)
	DrainLifecycle vrTrafficLifecycle(ReplicaGroup group, ObjectProvider<ConnectionDrain> connections) {
		boolean graceful = this.context.getEnvironment()
			.getProperty("server.shutdown", "graceful")
			.equalsIgnoreCase("graceful");
		return new DrainLifecycle(group, this.context, graceful ? connections.getIfAvailable() : null);
	}

	@Bean
	GroupLifecycle vrApplicationLifecycle(ReplicaGroup group) {
		return new GroupLifecycle(group, Stage.APPLICATION);
	}

}
