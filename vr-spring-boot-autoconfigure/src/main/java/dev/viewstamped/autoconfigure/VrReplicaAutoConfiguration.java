package dev.viewstamped.autoconfigure;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.internal.feature.timer.TimerDispatcher;
import dev.viewstamped.internal.io.runtime.BootstrapGuard;
import dev.viewstamped.internal.io.runtime.Departure;
import dev.viewstamped.internal.io.runtime.HeapBudget;
import dev.viewstamped.internal.io.runtime.JoinSettings;
import dev.viewstamped.internal.io.runtime.ReplicaRuntime;
import dev.viewstamped.internal.io.runtime.SystemTime;
import dev.viewstamped.internal.io.transport.TransportSettings;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.service.common.StartupException;
import dev.viewstamped.internal.service.execution.ServiceStateMachine;
import dev.viewstamped.internal.service.handler.HandlerRegistry;
import dev.viewstamped.internal.spring.config.LocalHosts;
import dev.viewstamped.internal.spring.config.MemberEntry;
import dev.viewstamped.internal.spring.config.NodeSettings;
import dev.viewstamped.internal.spring.config.SecretCheck;
import dev.viewstamped.internal.spring.config.StatefulSetPod;
import dev.viewstamped.internal.spring.context.HandlersCheck;
import dev.viewstamped.internal.spring.context.LivenessReporter;
import dev.viewstamped.internal.spring.context.NodeLifecycle;
import dev.viewstamped.internal.spring.web.ConnectionDrain;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.info.BuildProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.web.context.WebApplicationContext;
import org.springframework.web.socket.WebSocketHandler;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for an application that runs a
 * replica. That is any without a client by now, so that an unknown {@code vr.mode} is
 * found when the properties are bound.
 */
@AutoConfiguration(after = { VrAutoConfiguration.class, VrClientAutoConfiguration.class })
@ConditionalOnClass({ WebSocketHandler.class, WebApplicationContext.class })
@ConditionalOnBooleanProperty(name = "vr.enabled", matchIfMissing = true)
@ConditionalOnBean(StateMachine.class)
public final class VrReplicaAutoConfiguration {

	private static final Log logger = LogFactory.getLog(VrReplicaAutoConfiguration.class);

	/** Twice as long as members wait before they dial again. */
	private static final Duration FORMATION_DELAY = Duration.ofSeconds(1);

	@Bean
	@ConditionalOnMissingBean(VrClient.class)
	ReplicaRuntime vrReplicaRuntime(VrProperties properties, VrConnectionDetails connectionDetails,
			StateMachine stateMachine, ObjectProvider<SslBundles> sslBundles,
			ObjectProvider<BuildProperties> buildProperties, ObjectProvider<BootstrapGuard> guards,
			ObjectProvider<HeapBudget> heap, LivenessReporter process, ApplicationContext context,
			GroupThreads threads) {
		NodeSettings settings = new NodeSettings(properties, connectionDetails, context.getEnvironment(),
				sslBundles.getIfAvailable(), buildProperties.getIfUnique(),
				heap.getIfAvailable(() -> HeapBudget.sharedBy(1)));
		ReplicaRuntime runtime = settings.joins() ? newReplica(properties, settings, stateMachine, context, threads)
				: firstMember(properties, settings, stateMachine, guards, context, threads);
		runtime.whenWornOut(process::report);
		if (stateMachine instanceof ServiceStateMachine service) {
			service.whenWornOut(() -> {
				runtime.handOver();
				process.report();
			});
		}
		return runtime;
	}

	@Bean
	@ConditionalOnBean(ReplicaRuntime.class)
	VrClient vrReplicaClient(ReplicaRuntime runtime) {
		return runtime.client();
	}

	@Bean
	@ConditionalOnBean(ReplicaRuntime.class)
	GroupMonitor vrGroupMonitor(ReplicaRuntime runtime) {
		return runtime.monitor();
	}

	@Bean
	@ConditionalOnBean(ReplicaRuntime.class)
	LivenessReporter vrWornOutProcess(ApplicationContext context) {
		return new LivenessReporter(context);
	}

	private static ReplicaRuntime firstMember(VrProperties properties, NodeSettings settings, StateMachine stateMachine,
			ObjectProvider<BootstrapGuard> guards, ApplicationContext context, GroupThreads threads) {
		List<MemberEntry> members = settings.members();
		Set<String> localHosts = LocalHosts.find();
		int memberId = settings.memberId(members, localHosts);
		if (members.size() > 1) {
			checkWeb("a replica in a group of " + members.size(), context);
		}
		List<MemberEntry> others = new ArrayList<>(members);
		others.remove(memberId);
		SecretCheck.check(properties.transport(), others);
		warn(members, properties, settings);
		if (localHosts.contains(members.get(memberId).host())) {
			settings.warnOfOtherPort(members.get(memberId), memberId);
		}
		SecureRandom random = new SecureRandom();
		UUID boot = new UUID(random.nextLong(), random.nextLong());
		return new ReplicaRuntime(guarded(settings.replica(members, memberId, boot), guards, context),
				settings.client(), settings.transport(memberId, members.size(), boot), settings.addresses(),
				stateMachine, settings.storage(), new SystemTime(Clock.systemUTC()), random,
				rejoin(settings, members.get(memberId), context), threads);
	}

	/**
	 * A pod that was removed and comes back has the same settings as ever, and is a new
	 * replica then. Elsewhere whoever runs a replaced member decides what it is to be.
	 */
	private static @Nullable JoinSettings rejoin(NodeSettings settings, MemberEntry own, ApplicationContext context) {
		boolean pod = StatefulSetPod.find(context.getEnvironment()) != null;
		return pod ? new JoinSettings(own::hostAndPort, settings.addresses()) : null;
	}

	private static ReplicaRuntime newReplica(VrProperties properties, NodeSettings settings, StateMachine stateMachine,
			ApplicationContext context, GroupThreads threads) {
		checkWeb("a replica that joins a group", context);
		SecretCheck.check(properties.transport(), MemberEntry.parseAll("vr.join", properties.join(), false));
		SecureRandom random = new SecureRandom();
		UUID boot = new UUID(random.nextLong(), random.nextLong());
		return new ReplicaRuntime(settings.newReplica(boot), settings.client(),
				settings.transport(TransportSettings.NO_MEMBER, 0, boot), settings.noAddresses(), stateMachine,
				settings.storage(), new SystemTime(Clock.systemUTC()), random, settings.join(), threads);
	}

	@Bean
	@ConditionalOnBean(ReplicaRuntime.class)
	NodeLifecycle vrDrainLifecycle(ReplicaRuntime runtime, VrProperties properties, ObjectProvider<Departure> departure,
			ApplicationEventPublisher publisher, ObjectProvider<ConnectionDrain> connections) {
		Departure expected = departure.getIfAvailable(() -> () -> false);
		ConnectionDrain http = connections.getIfAvailable();
		return new NodeLifecycle(NodeLifecycle.DRAIN_PHASE, () -> {
		}, () -> drain(runtime, properties.drain().timeout(), expected, publisher, http), runtime::isRunning);
	}

	/**
	 * Hold back the stop of the application until the other members of the group can do
	 * without its replica. Until then it serves as ever.
	 */
	private static void drain(ReplicaRuntime runtime, Duration timeout, Departure departure,
			ApplicationEventPublisher publisher, @Nullable ConnectionDrain connections) {
		AvailabilityChangeEvent.publish(publisher, runtime, ReadinessState.REFUSING_TRAFFIC);
		if (connections != null) {
			connections.begin();
		}
		runtime.drain(timeout, departure);
		if (connections != null) {
			connections.end();
		}
	}

	@Bean
	@ConditionalOnBean(ReplicaRuntime.class)
	NodeLifecycle vrReplicaLifecycle(ReplicaRuntime runtime) {
		return NodeLifecycle.of(runtime::start, runtime::stop, runtime::isRunning);
	}

	@Bean
	@ConditionalOnBean({ ReplicaRuntime.class, ServiceStateMachine.class })
	PeriodicTask vrCommandWatch(ServiceStateMachine stateMachine, VrProperties properties, GroupThreads threads) {
		int outlivesTheReplica = NodeLifecycle.PHASE - 1;
		long intervalMillis = properties.limits().commandTime().toMillis() / ServiceStateMachine.CHECKS_PER_TIME_LIMIT;
		Duration interval = Duration.ofMillis(Math.max(1, intervalMillis));
		return new PeriodicTask("command-watch", outlivesTheReplica, interval, () -> {
			stateMachine.watch();
			return true;
		}, threads);
	}

	@Bean
	@ConditionalOnBean({ ReplicaRuntime.class, ServiceStateMachine.class })
	PeriodicTask vrTimers(ServiceStateMachine stateMachine, ReplicaRuntime runtime, VrProperties properties,
			GroupThreads threads) {
		SystemTime time = new SystemTime(Clock.systemUTC());
		TimerDispatcher dispatcher = new TimerDispatcher(runtime.client(), properties.timing().requestTimeout(),
				() -> runtime.monitor().status().isPrimary(),
				() -> time.wallClockNanos() + runtime.report().clockCorrectionNanos());
		stateMachine.whenTimersChange(dispatcher);
		return new PeriodicTask("timers", NodeLifecycle.PHASE + 1, Duration.ofMillis(1), () -> {
			dispatcher.run();
			return true;
		}, threads);
	}

	@Bean
	@ConditionalOnBean({ ReplicaRuntime.class, ServiceStateMachine.class })
	HandlersCheck vrHandlersCheck(HandlerRegistry registry, BeanFactory beanFactory) {
		return new HandlersCheck(registry, beanFactory);
	}

	/** Those who may know of a group dial this replica, if it has a web server. */
	private static ReplicaOptions guarded(ReplicaOptions options, ObjectProvider<BootstrapGuard> guards,
			ApplicationContext context) {
		boolean refused = options.mayForm() && !guards.stream().allMatch(BootstrapGuard::mayForm);
		boolean listens = context instanceof WebServerApplicationContext
				&& guards.stream().noneMatch(BootstrapGuard::knowsAll);
		ReplicaOptions guarded = refused ? options.ofNextIncarnation(options.boot()) : options;
		return guarded.withFormationDelay(listens ? FORMATION_DELAY.toNanos() : 0);
	}

	private static void checkWeb(String what, ApplicationContext context) {
		if (!(context instanceof WebApplicationContext)) {
			throw StartupException.ofProperty("spring.main.web-application-type",
					context.getEnvironment().getProperty("spring.main.web-application-type"),
					what + " requires a servlet web server so that the other members can connect to it",
					"If this is a Spring MVC application, set 'spring.main.web-application-type=servlet'. "
							+ "Any other application, such as one that uses WebFlux, can only be a client of the group: set "
							+ "'vr.mode=client' and run the replicas in a separate application.");
		}
	}

	private static void warn(List<MemberEntry> members, VrProperties properties, NodeSettings settings) {
		if (settings.fromProperties() && properties.members().isEmpty()) {
			logger.warn("'vr.members' is not set, so this replica forms a group of one, which cannot tolerate any "
					+ "failure. List the addresses of all members (three are recommended) on every member");
		}
		else if (members.size() % 2 == 0) {
			logger.warn("The group has " + members.size()
					+ " members, an even number, so it tolerates no more failures than a group of "
					+ (members.size() - 1) + ". Add or remove a member in 'vr.members'");
		}
	}

}
