package dev.viewstamped.embedded;

import java.util.List;
import java.util.Map;

import dev.viewstamped.internal.spring.config.OnFullReplicaCondition;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.boot.context.event.ApplicationContextInitializedEvent;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/**
 * Application listener that activates embedded mode, in which the application becomes the
 * first of {@code vr.embedded.replicas} replicas in one JVM. Does nothing if the context
 * is already a member. Also does nothing during AOT processing, because the number of
 * replicas depends on the runtime configuration.
 */
class EmbeddedModeListener implements ApplicationListener<ApplicationContextInitializedEvent> {

	private static final int DEFAULT_PORT = 8080;

	private static final boolean WEB_SERVER_PRESENT = ClassUtils.isPresent(
			"org.springframework.boot.web.server.context.WebServerApplicationContext",
			EmbeddedModeListener.class.getClassLoader());

	private final Log logger = LogFactory.getLog(EmbeddedModeListener.class);

	@Override
	public void onApplicationEvent(ApplicationContextInitializedEvent event) {
		ConfigurableApplicationContext context = event.getApplicationContext();
		if (context.getBeanFactory().containsSingleton(EmbeddedMember.BEAN_NAME)
				|| Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING)) {
			return;
		}
		int size = replicas(Binder.get(context.getEnvironment()));
		if (size < 2) {
			return;
		}
		if (!WEB_SERVER_PRESENT || !(context instanceof WebServerApplicationContext)
				|| !(context instanceof GenericApplicationContext first)) {
			this.logger.warn("Ignoring 'vr.embedded.replicas=" + size + "' because this application has no embedded "
					+ "web server, which the replicas need to reach each other");
			return;
		}
		becomeFirstMember(event, first, size);
	}

	private static int replicas(Binder binder) {
		boolean enabled = binder.bind("vr.enabled", Boolean.class).orElse(true);
		boolean replica = OnFullReplicaCondition.matches(binder);
		if (!enabled || !replica || isSet(binder, "vr.members") || isSet(binder, "vr.join")) {
			return 0;
		}
		return binder.bind("vr.embedded.replicas", Integer.class).orElse(0);
	}

	private static boolean isSet(Binder binder, String property) {
		return !binder.bind(property, Bindable.listOf(String.class)).orElse(List.of()).isEmpty();
	}

	private static void becomeFirstMember(ApplicationContextInitializedEvent event, GenericApplicationContext context,
			int size) {
		ConfigurableEnvironment environment = context.getEnvironment();
		Binder binder = Binder.get(environment);
		int port = binder.bind("server.port", Integer.class).orElse(DEFAULT_PORT);
		int[] ports = new int[size];
		for (int memberId = 0; memberId < size; memberId++) {
			ports[memberId] = (port > 0) ? port + memberId : port;
		}
		EmbeddedGroup group = new EmbeddedGroup(host(binder), ports);
		EmbeddedLaunch launch = new EmbeddedLaunch(group, event.getSpringApplication(), event.getArgs(), environment);
		new EmbeddedMember(group, 0, Map.of("server.port", port), List.of()).initialize(context);
		EmbeddedReplicas replicas = new EmbeddedReplicas(launch, context,
				binder.bind("vr.console.enabled", Boolean.class).orElse(false));
		context.registerBean("vrEmbeddedReplicas", EmbeddedReplicas.class, () -> replicas);
		context.registerBean("vrEmbeddedReadyAnnouncement", ReadyAnnouncement.class,
				() -> new ReadyAnnouncement(replicas, group));
		// By now the configuration classes are loaded and valid. Obtaining the bean
		// ensures that a later failure destroys it.
		context.addBeanFactoryPostProcessor(
				(beanFactory) -> beanFactory.getBean("vrEmbeddedReplicas", EmbeddedReplicas.class).launchSiblings());

	}

	private static String host(Binder binder) {
		String address = binder.bind("server.address", String.class).orElse("");
		if (address.isEmpty() || address.equals("0.0.0.0") || address.equals("::")) {
			return "localhost";
		}
		return (address.indexOf(':') >= 0) ? "[" + address + "]" : address;
	}

}
