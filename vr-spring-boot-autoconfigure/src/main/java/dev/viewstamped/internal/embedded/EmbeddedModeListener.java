package dev.viewstamped.internal.embedded;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import dev.viewstamped.internal.boot.config.Launch;
import dev.viewstamped.internal.boot.config.StorageChoice;
import dev.viewstamped.internal.boot.config.VrPropertiesCheck;
import dev.viewstamped.internal.diagnostics.SettingText;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.boot.OnFullReplicaCondition;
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
 * first of {@code vr.embedded.groups} times {@code vr.embedded.replicas} replicas in one
 * JVM. Does nothing if the context is already a member. Also does nothing during AOT
 * processing, because the number of replicas depends on the runtime configuration.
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
		Binder binder = Binder.get(context.getEnvironment());
		if (!mayEmbed(binder)) {
			return;
		}
		int size = Math.max(1, binder.bind("vr.embedded.replicas", Integer.class).orElse(0));
		int groups = groups(binder);
		if (size == 1 && groups == 1) {
			return;
		}
		String property = (size > 1) ? "vr.embedded.replicas=" + size : "vr.embedded.groups=" + groups;
		if (!WEB_SERVER_PRESENT || !(context instanceof WebServerApplicationContext)
				|| !(context instanceof GenericApplicationContext first)) {
			this.logger.warn("Ignoring '" + property + "' because this application has no embedded "
					+ "web server, which embedded mode requires");
			return;
		}
		Launch launch = Launch.of(context.getEnvironment(), context.getClassLoader());
		if (launch == Launch.CLOUD_PLATFORM) {
			throw new StartupException(
					"This application sets '%s' on a cloud platform, so each instance would have its own data"
						.formatted(property),
					"Remove it. To run several instances, set %s. To run only one, set %s. For a trial, set %s."
						.formatted(SettingText.of("vr.discovery.dns", "<a name that resolves to all instances>"),
								SettingText.of("vr.mode", "single"), SettingText.of(Launch.PROPERTY, true)));
		}
		if (!StorageChoice.isNamed(binder) && launch.isDeployed()) {
			throw StorageChoice.notNamed();
		}
		becomeFirstMember(event, first, groups, size);
	}

	private static boolean mayEmbed(Binder binder) {
		boolean enabled = binder.bind("vr.enabled", Boolean.class).orElse(true);
		boolean replica = OnFullReplicaCondition.matches(binder)
				&& !binder.bind("vr.mode", String.class).orElse("").strip().equalsIgnoreCase("single");
		return enabled && replica && !isSet(binder, "vr.members") && !isSet(binder, "vr.join")
				&& !isSet(binder, "vr.discovery.dns");
	}

	private static int groups(Binder binder) {
		int groups = binder.bind("vr.embedded.groups", Integer.class).orElse(1);
		VrPropertiesCheck.checkEmbeddedGroups(groups);
		int number = binder.bind("vr.groups.number", Integer.class).orElse(0);
		if (groups > 1 && number != 0) {
			throw StartupException.ofProperty("vr.groups.number", number,
					"'vr.embedded.groups' is " + groups + ", and embedded groups are numbered from 0",
					"Remove 'vr.groups.number', or remove 'vr.embedded.groups' to run only that group in this JVM.");
		}
		return groups;
	}

	private static boolean isSet(Binder binder, String property) {
		return !binder.bind(property, Bindable.listOf(String.class)).orElse(List.of()).isEmpty();
	}

	private static void becomeFirstMember(ApplicationContextInitializedEvent event, GenericApplicationContext context,
			int groupCount, int size) {
		ConfigurableEnvironment environment = context.getEnvironment();
		Binder binder = Binder.get(environment);
		int port = binder.bind("server.port", Integer.class).orElse(DEFAULT_PORT);
		EmbeddedGroup group = new EmbeddedGroup(host(binder), groupCount, ports(port, 0, size));
		List<EmbeddedGroup> groups = IntStream.range(0, groupCount)
			.mapToObj((number) -> (number == 0) ? group : group.furtherGroup(number, ports(port, number, size)))
			.toList();
		EmbeddedLaunch launch = new EmbeddedLaunch(groups, event.getSpringApplication(), event.getArgs(), environment);
		new EmbeddedMember(group, 0, Map.of("server.port", port), List.of()).initialize(context);
		EmbeddedReplicas replicas = new EmbeddedReplicas(launch, context,
				binder.bind("vr.console.enabled", Boolean.class).orElse(false));
		context.registerBean("vrEmbeddedReplicas", EmbeddedReplicas.class, () -> replicas);
		context.registerBean("vrEmbeddedReadyAnnouncement", ReadyAnnouncement.class,
				() -> new ReadyAnnouncement(replicas, groups));
		// Launch the other members once the configuration classes are loaded and valid.
		// Use getBean, so that a later startup failure destroys the bean and closes them
		context.addBeanFactoryPostProcessor(
				(beanFactory) -> beanFactory.getBean("vrEmbeddedReplicas", EmbeddedReplicas.class).launchSiblings());

	}

	private static int[] ports(int firstPort, int group, int size) {
		return IntStream.range(0, size)
			.map((memberId) -> (firstPort > 0) ? firstPort + group * size + memberId : firstPort)
			.toArray();
	}

	private static String host(Binder binder) {
		String address = binder.bind("server.address", String.class).orElse("");
		if (address.isEmpty() || address.equals("0.0.0.0") || address.equals("::")) {
			return "localhost";
		}
		return (address.indexOf(':') >= 0) ? "[" + address + "]" : address;
	}

}
