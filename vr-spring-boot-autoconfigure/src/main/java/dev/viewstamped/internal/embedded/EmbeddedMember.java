package dev.viewstamped.internal.embedded;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import dev.viewstamped.autoconfigure.VrConnectionDetails;
import dev.viewstamped.internal.boot.config.StorageChoice;
import dev.viewstamped.internal.boot.config.TransportPort;
import dev.viewstamped.internal.boot.config.WebStack;
import dev.viewstamped.internal.boot.web.OwnPort;
import dev.viewstamped.internal.spi.platform.BootstrapGuard;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.system.ApplicationTemp;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.http.client.ReactorResourceFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Turns an application context into a member of an embedded group by assigning its member
 * ID, address and port, and connecting it to the other members. Registers itself as a
 * singleton, which marks the context as a member.
 */
public final class EmbeddedMember implements ApplicationContextInitializer<ConfigurableApplicationContext>,
		ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

	static final String BEAN_NAME = "vrEmbeddedMember";

	private static final String MEMBER_ID = "vr.member-id";

	private static final String GROUP_NUMBER = "vr.groups.number";

	private static final String ADDRESS = "vr.address";

	private static final String DRAIN_TIMEOUT = "vr.drain.timeout";

	/** The drain timeout of embedded members, which stop together and need no drain. */
	private static final String NO_DRAIN = "0s";

	private static final String DIRECTORY = "vr.storage.directory";

	private static final String STORAGE_MODE = "vr.storage.mode";

	private static final String SESSION_DIRECTORY = "server.servlet.session.store-dir";

	/** The properties of Tomcat directories that, if set, members must not share. */
	private static final List<String> TOMCAT_DIRECTORIES = List.of("server.tomcat.basedir",
			"server.tomcat.accesslog.directory");

	private static final String CONNECTION_DETAILS_BEAN_NAME = "vrEmbeddedConnectionDetails";

	private static final String BOOTSTRAP_GUARD_BEAN_NAME = "vrEmbeddedFormationGuard";

	private static final String HEAP_BUDGET_BEAN_NAME = "vrEmbeddedHeapBudget";

	/**
	 * A guard that always lets the members form a new group, without waiting to hear of
	 * an existing one. An embedded group cannot exist outside this JVM.
	 */
	private static final BootstrapGuard AUTHORITATIVE_GUARD = new BootstrapGuard() {

		@Override
		public boolean mayBootstrap() {
			return true;
		}

		@Override
		public boolean permitsBootstrap(boolean byDefault) {
			return true;
		}

		@Override
		public boolean isAuthoritative() {
			return true;
		}

	};

	private final EmbeddedGroup group;

	private final int memberId;

	private final Map<String, Object> properties = new LinkedHashMap<>();

	private final List<PropertySource<?>> inherited;

	/**
	 * Create a member.
	 * @param inherited the property sources to add to those that the context discovers
	 * itself, in order of precedence
	 */
	public EmbeddedMember(EmbeddedGroup group, int memberId, Map<String, ?> properties,
			List<PropertySource<?>> inherited) {
		this.group = group;
		this.memberId = memberId;
		this.properties.putAll(properties);
		this.properties.put(MEMBER_ID, memberId);
		if (group.number() > 0) {
			this.properties.put(GROUP_NUMBER, group.number());
		}
		this.properties.putIfAbsent(DRAIN_TIMEOUT, NO_DRAIN);
		this.properties.put(ADDRESS, group.getMembers().get(memberId));
		this.inherited = List.copyOf(inherited);
	}

	/**
	 * Run an application as this member. The logging system is shared by the whole JVM,
	 * so members initialize it one at a time.
	 */
	public ConfigurableApplicationContext run(SpringApplication application, String... args) {
		application.addListeners(this);
		application.addInitializers(this);
		this.group.preparationLock().lock();
		try {
			return application.run(args);
		}
		finally {
			endPreparation();
		}
	}

	private void endPreparation() {
		if (this.group.preparationLock().isHeldByCurrentThread()) {
			this.group.preparationLock().unlock();
		}
	}

	/**
	 * Return whether the environment belongs to a member other than the first. This
	 * checks the environment because, unlike the context's singletons, it survives a
	 * failed startup.
	 */
	static boolean isSibling(ConfigurableEnvironment environment) {
		return environment.getPropertySources().get(BEAN_NAME) instanceof MapPropertySource properties
				&& (!Integer.valueOf(0).equals(properties.getProperty(MEMBER_ID))
						|| (properties.getProperty(GROUP_NUMBER) instanceof Integer number && number > 0));
	}

	/**
	 * Add this member's properties early enough to affect the application's own
	 * properties and the loading of its configuration files.
	 */
	@Override
	public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
		addProperties(event.getEnvironment());
	}

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		addProperties(context.getEnvironment());
		inherit(context.getEnvironment().getPropertySources());
		assignOwnPort(context);
		assignStorageMode(context.getEnvironment());
		assignDirectories(context.getEnvironment());
		context.getBeanFactory().registerSingleton(BEAN_NAME, this);
		registerConnectionDetails((BeanDefinitionRegistry) context.getBeanFactory());
		context.getBeanFactory().registerSingleton(BOOTSTRAP_GUARD_BEAN_NAME, AUTHORITATIVE_GUARD);
		context.getBeanFactory().registerSingleton(HEAP_BUDGET_BEAN_NAME, this.group.heapBudget());
		if (ClassUtils.isPresent("org.springframework.boot.web.server.context.WebServerInitializedEvent",
				context.getClassLoader())) {
			context.addApplicationListener(new ServerPortListener(this.group, this.memberId));
		}
		if (WebStack.of(context) == WebStack.REACTIVE) {
			context.getBeanFactory().addBeanPostProcessor(new OwnEventLoops());
		}
		endPreparation();
	}

	/**
	 * Register the group as the primary connection details bean. An AOT-processed
	 * application also has the default bean, because it was not known to be an embedded
	 * member at build time.
	 */
	private void registerConnectionDetails(BeanDefinitionRegistry registry) {
		RootBeanDefinition definition = new RootBeanDefinition(VrConnectionDetails.class, () -> this.group);
		definition.setPrimary(true);
		registry.registerBeanDefinition(CONNECTION_DETAILS_BEAN_NAME, definition);
	}

	/**
	 * Give the replica a random port if it does not share that of its web server.
	 */
	private void assignOwnPort(ConfigurableApplicationContext context) {
		WebStack stack = WebStack.of(context);
		if (stack != WebStack.REACTIVE && stack != WebStack.NONE
				&& !Binder.get(context.getEnvironment()).bind(TransportPort.PROPERTY, Integer.class).isBound()) {
			return;
		}
		this.properties.put(TransportPort.PROPERTY, this.group.ports().useOwnPorts(this.memberId));
		this.properties.put(ADDRESS, this.group.getMembers().get(this.memberId));
		context.addApplicationListener(ApplicationListener.forPayload((Object event) -> {
			if (event instanceof OwnPort.Opened opened && opened.context() == context) {
				this.group.ports().setOwnPort(this.memberId, opened.port());
			}
		}));
	}

	private void addProperties(ConfigurableEnvironment environment) {
		environment.getPropertySources()
			.addFirst(new MapPropertySource(BEAN_NAME, new LinkedHashMap<>(this.properties)));
	}

	/**
	 * Keep this member in memory mode unless the user has set a mode or a directory. The
	 * directory in the member's own properties is assigned, and implies nothing.
	 */
	private void assignStorageMode(ConfigurableEnvironment environment) {
		environment.getPropertySources().remove(BEAN_NAME);
		if (!StorageChoice.isNamed(Binder.get(environment))) {
			this.properties.putIfAbsent(STORAGE_MODE, "memory");
		}
		addProperties(environment);
	}

	/**
	 * Give this member its own subdirectory of the storage directory and of the web
	 * server's directories, because members cannot share them.
	 */
	private void assignDirectories(ConfigurableEnvironment environment) {
		Binder binder = Binder.get(environment);
		String directory = binder.bind(DIRECTORY, String.class).orElse("");
		this.properties.put(DIRECTORY, this.group.directories()
			.storage(this.memberId, StringUtils.hasText(directory) ? directory : StorageChoice.DEFAULT_DIRECTORY));
		assignServerDirectories(binder);
		addProperties(environment);
	}

	private void assignServerDirectories(Binder binder) {
		TOMCAT_DIRECTORIES
			.forEach((name) -> binder.bind(name, String.class).ifBound((parent) -> assignSubdirectory(name, parent)));
		// Separate the session stores if sessions are persistent, as with DevTools
		if (binder.bind("server.servlet.session.persistent", Boolean.class).orElse(false)) {
			assignSubdirectory(SESSION_DIRECTORY, binder.bind(SESSION_DIRECTORY, String.class)
				.orElseGet(() -> new ApplicationTemp().getDir("servlet-sessions").getPath()));
		}
	}

	private void assignSubdirectory(String property, String parent) {
		this.properties.put(property, this.group.directories().subdirectory(this.memberId, parent));
	}

	private void inherit(MutablePropertySources sources) {
		String next = null;
		for (int i = this.inherited.size() - 1; i >= 0; i--) {
			PropertySource<?> source = this.inherited.get(i);
			if (!sources.contains(source.getName())) {
				add(sources, source, next);
			}
			next = source.getName();
		}
	}

	private static void add(MutablePropertySources sources, PropertySource<?> source, @Nullable String next) {
		if (next != null) {
			sources.addBefore(next, source);
		}
		else {
			sources.addLast(source);
		}
	}

	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

	/**
	 * Gives each context its own Reactor Netty event loops. By default they are global,
	 * and the first context to close would stop them for the whole JVM.
	 */
	private static final class OwnEventLoops implements BeanPostProcessor {

		@Override
		public Object postProcessBeforeInitialization(Object bean, String name) {
			if (bean instanceof ReactorResourceFactory resources) {
				resources.setUseGlobalResources(false);
			}
			return bean;
		}

	}

	private record ServerPortListener(EmbeddedGroup group,
			int memberId) implements ApplicationListener<WebServerInitializedEvent> {

		@Override
		public void onApplicationEvent(WebServerInitializedEvent event) {
			if (event.getApplicationContext().getServerNamespace() == null) {
				this.group.ports().setWebPort(this.memberId, event.getWebServer().getPort());
			}
			else if ("management".equals(event.getApplicationContext().getServerNamespace())) {
				this.group.ports().setManagementPort(this.memberId, event.getWebServer().getPort());
			}
		}

	}

}
