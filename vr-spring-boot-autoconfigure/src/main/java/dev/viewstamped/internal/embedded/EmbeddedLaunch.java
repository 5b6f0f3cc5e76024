package dev.viewstamped.internal.embedded;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import dev.viewstamped.internal.boot.config.Launch;

import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Launches an additional replica in this JVM by running the Spring application again,
 * with the same sources, arguments, properties, initializers and listeners.
 */
final class EmbeddedLaunch {

	private static final String MANAGEMENT_PORT = "management.server.port";

	/**
	 * Disables DevTools in siblings, because the first member watches the classpath for
	 * all of them.
	 */
	private static final Map<String, String> NO_DEVTOOLS = Map.of("spring.devtools.restart.enabled", "false",
			"spring.devtools.livereload.enabled", "false");

	private final List<EmbeddedGroup> groups;

	private final SpringApplication application;

	private final String[] args;

	private final ConfigurableEnvironment environment;

	private final Launch verdict;

	private final List<PropertySource<?>> propertySources = new ArrayList<>();

	/**
	 * Create a launcher for the given application.
	 * @param groups the groups in the order of their numbers, which have the same size
	 * @param environment the application's environment, before the properties of member 0
	 * are added
	 */
	EmbeddedLaunch(List<EmbeddedGroup> groups, SpringApplication application, String[] args,
			ConfigurableEnvironment environment) {
		this.groups = groups;
		this.application = application;
		this.args = args;
		this.environment = environment;
		this.verdict = Launch.of(environment, application.getClassLoader());
		environment.getPropertySources().forEach(this.propertySources::add);
	}

	List<EmbeddedGroup> groups() {
		return this.groups;
	}

	/**
	 * Start a member and wait for its startup to complete. A member that has run before
	 * gets the same ports.
	 * @param position the position of the member among the members of all groups
	 */
	ConfigurableApplicationContext start(int position,
			ApplicationContextInitializer<ConfigurableApplicationContext> initializer) {
		SpringApplication sibling = new SpringApplication(this.application.getResourceLoader());
		addSources(sibling);
		WebApplicationType webApplicationType = this.application.getWebApplicationType();
		if (webApplicationType != null) {
			sibling.setWebApplicationType(webApplicationType);
		}
		String environmentPrefix = this.application.getEnvironmentPrefix();
		if (environmentPrefix != null) {
			sibling.setEnvironmentPrefix(environmentPrefix);
		}
		sibling.setMainApplicationClass(this.application.getMainApplicationClass());
		sibling.setAdditionalProfiles(this.environment.getActiveProfiles());
		sibling.setRegisterShutdownHook(false);
		sibling.setBannerMode(Banner.Mode.OFF);
		if (this.environment.getPropertySources()
			.get(DefaultPropertiesPropertySource.NAME) instanceof MapPropertySource defaults) {
			sibling.setDefaultProperties(new HashMap<>(defaults.getSource()));
		}
		addMissing(this.application.getInitializers(), sibling.getInitializers(), sibling::addInitializers);
		addMissing(this.application.getListeners(), sibling.getListeners(), sibling::addListeners);
		sibling.addInitializers(initializer);
		int size = this.groups.getFirst().size();
		EmbeddedGroup group = this.groups.get(position / size);
		int memberId = position % size;
		return new EmbeddedMember(group, memberId, properties(group, memberId, position), this.propertySources)
			.run(sibling, this.args);
	}

	private void addSources(SpringApplication sibling) {
		Set<Class<?>> classes = new LinkedHashSet<>();
		Set<String> names = new LinkedHashSet<>();
		for (Object source : this.application.getAllSources()) {
			if (source instanceof Class<?> type) {
				classes.add(type);
			}
			else {
				names.add(source.toString());
			}
		}
		sibling.addPrimarySources(classes);
		sibling.setSources(names);
	}

	/**
	 * Copy initializers or listeners to another member's application, except those of a
	 * class that it already has. Spring's default ones may refer to their application
	 * context, so they must not be shared.
	 */
	private static <T> void addMissing(Collection<T> wanted, Collection<T> present, Consumer<T> add) {
		Set<Class<?>> types = new LinkedHashSet<>();
		present.forEach((object) -> types.add(object.getClass()));
		wanted.stream().filter((object) -> !types.contains(object.getClass())).forEach(add);
	}

	private Map<String, Object> properties(EmbeddedGroup group, int memberId, int position) {
		Map<String, Object> properties = new HashMap<>();
		properties.put("server.port", group.ports().webPort(memberId));
		Integer managementPort = Binder.get(this.environment).bind(MANAGEMENT_PORT, Integer.class).orElse(0);
		if (group.managementPort(memberId) > 0) {
			properties.put(MANAGEMENT_PORT, group.managementPort(memberId));
		}
		else if (managementPort > 0) {
			properties.put(MANAGEMENT_PORT, managementPort + position);
		}
		// The other members start on threads that show no test
		properties.put(Launch.PROPERTY, !this.verdict.isDeployed());
		properties.put("spring.jmx.enabled", "false");
		properties.putAll(NO_DEVTOOLS);
		properties.put("spring.main.banner-mode", "off");
		properties.put("spring.main.register-shutdown-hook", "false");
		return properties;
	}

}
