package dev.viewstamped.internal.boot.config;

import java.util.List;
import java.util.stream.Stream;

import dev.viewstamped.autoconfigure.VrConnectionDetails;
import dev.viewstamped.autoconfigure.VrDiscovery;
import dev.viewstamped.internal.spi.StartupException;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Decides whether a replica listens on a {@link TransportPort} of its own. This is not a
 * bean condition, so that the decision can change after ahead-of-time processing. A
 * client does not listen, but assumes that the replicas use the configured port.
 */
public final class TransportPortPostProcessor implements BeanFactoryPostProcessor {

	private static final int DEFAULT_PORT = 7640;

	private static final int MAX_PORT = 65535;

	private final ConfigurableApplicationContext context;

	public TransportPortPostProcessor(ConfigurableApplicationContext context) {
		this.context = context;
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
		Binder binder = Binder.get(this.context.getEnvironment());
		WebStack stack = WebStack.of(this.context);
		Integer configured = binder.bind(TransportPort.PROPERTY, Integer.class).orElse(null);
		if (configured != null && (configured < 0 || configured > MAX_PORT)) {
			throw StartupException.ofProperty(TransportPort.PROPERTY, configured, "the value is not a port",
					"Use a port from 1 to " + MAX_PORT + ", or 0 for a random one.");
		}
		boolean needsPort = stack != WebStack.SERVLET && OnReplicaCondition.matches(this.context.getEnvironment())
				&& hasPeers(binder, beanFactory);
		if (stack == WebStack.MOCK || (configured == null && !needsPort)) {
			return;
		}
		int port = (configured != null) ? configured : DEFAULT_PORT;
		boolean isServerPort = port > 0 && port == TransportPort.serverPort(this.context.getEnvironment());
		if (isServerPort && stack == WebStack.REACTIVE) {
			throw StartupException.ofProperty(TransportPort.PROPERTY, configured,
					"a replica cannot share port " + port + " with WebFlux",
					"Set 'vr.transport.port' and 'server.port' to different ports.");
		}
		if (!isServerPort || stack == WebStack.NONE) {
			TransportPort.publish(this.context.getEnvironment(), port);
		}
	}

	public static boolean hasPeers(Binder binder, ConfigurableListableBeanFactory beans) {
		boolean listed = Stream.of("vr.members", "vr.join", "vr.discovery.dns", "vr.groups.first")
			.anyMatch((name) -> !binder.bind(name, Bindable.listOf(String.class)).orElse(List.of()).isEmpty());
		return listed || count(beans, VrDiscovery.class) > 0
				|| count(beans, VrConnectionDetails.class) > count(beans, PropertiesVrConnectionDetails.class);
	}

	private static int count(ConfigurableListableBeanFactory beans, Class<?> type) {
		return beans.getBeanNamesForType(type, true, false).length;
	}

}
