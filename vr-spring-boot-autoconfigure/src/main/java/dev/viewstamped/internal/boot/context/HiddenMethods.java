package dev.viewstamped.internal.boot.context;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.internal.handler.BeanMethod;
import dev.viewstamped.internal.proxy.ServiceProxyFactoryBean;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.support.FrameworkClasses;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.io.support.ResourcePatternResolver;
import org.springframework.core.type.classreading.MetadataReaderFactory;

/**
 * Finds handler and listener methods that a bean's declared type does not show, as when a
 * {@code @Bean} method returns an interface. It eagerly creates the singletons that are
 * likely to have such methods. If another bean later turns out to have some, its creation
 * fails, since they would not be registered.
 */
public final class HiddenMethods implements BeanPostProcessor {

	/**
	 * A bean definition attribute that prevents the bean from being created early just to
	 * look for its handler methods.
	 */
	public static final String KEEP_LAZY = HiddenMethods.class.getName() + ".keepLazy";

	private static final List<Class<? extends Annotation>> ANNOTATIONS = List.of(ReplicatedCommand.class,
			ReplicatedQuery.class, ReplicatedEventListener.class);

	private final ConfigurableListableBeanFactory beanFactory;

	/** The class of each created bean with handler or listener methods, by bean name. */
	private final Map<String, Class<?>> created = new ConcurrentHashMap<>();

	/** For each scanned package, the names of the classes that its classes extend. */
	private final Map<String, Set<String>> superclasses = new HashMap<>();

	/**
	 * The names of the beans whose handler and listener methods are registered with the
	 * group, or {@code null} before that registration.
	 */
	private volatile @Nullable Set<String> registered;

	public HiddenMethods(ConfigurableListableBeanFactory beanFactory) {
		this.beanFactory = beanFactory;
	}

	/**
	 * Replace a bean's declared type with its actual class if that class may have handler
	 * or listener methods. This creates the bean if it does not exist yet.
	 * @param packages the application's base packages
	 */
	CandidateBean reveal(CandidateBean bean, List<String> packages) {
		if (!this.beanFactory.containsBeanDefinition(bean.name())
				|| this.beanFactory.getBeanDefinition(bean.name()).hasAttribute(KEEP_LAZY)) {
			return bean;
		}
		if (!(isAnnotated(bean.type()) || mayHaveOtherClass(bean, packages)) || !bean.singleton().getAsBoolean()) {
			return bean;
		}
		return new CandidateBean(bean.name(), AopProxyUtils.ultimateTargetClass(bean.instance().get()),
				bean.singleton(), bean.instance());
	}

	private boolean mayHaveOtherClass(CandidateBean bean, List<String> packages) {
		FrameworkClasses frameworks = new FrameworkClasses(packages);
		Class<?> definer = definerOf(bean, frameworks);
		if (frameworks.contains(definer)) {
			return false;
		}
		Class<?> type = bean.type();
		if (Modifier.isAbstract(type.getModifiers()) || type == Object.class || Proxy.isProxyClass(type)) {
			return true;
		}
		Object singleton = this.beanFactory.getSingleton(bean.name());
		return (singleton == null || singleton instanceof FactoryBean) && definer != type && Stream
			.concat(packages.stream(), Stream.of(definer.getPackageName()))
			.anyMatch(
					(name) -> this.superclasses.computeIfAbsent(name, this::findSuperclasses).contains(type.getName()));
	}

	/**
	 * Return the class that defines a bean: that of its factory method or instance
	 * supplier, or else the bean's own class.
	 */
	private Class<?> definerOf(CandidateBean bean, FrameworkClasses frameworks) {
		RootBeanDefinition definition = (RootBeanDefinition) this.beanFactory.getMergedBeanDefinition(bean.name());
		Method factory = definition.getResolvedFactoryMethod();
		if (factory != null) {
			return factory.getDeclaringClass();
		}
		Supplier<?> supplier = definition.getInstanceSupplier();
		return (supplier != null && !frameworks.contains(supplier.getClass())) ? supplier.getClass()
				: definition.getResolvableType().resolve(bean.type());
	}

	private Set<String> findSuperclasses(String packageName) {
		ResourcePatternResolver resources = new PathMatchingResourcePatternResolver(
				this.beanFactory.getBeanClassLoader());
		MetadataReaderFactory readers = MetadataReaderFactory.create(resources);
		Set<String> names = new HashSet<>();
		try {
			for (Resource file : resources
				.getResources("classpath*:" + packageName.replace('.', '/') + "/**/*.class")) {
				names.add(String.valueOf(readers.getMetadataReader(file).getClassMetadata().getSuperClassName()));
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return names;
	}

	/**
	 * Record the beans that are registered with the group. Any other bean with handler or
	 * listener methods causes a failure, now or when it is created.
	 */
	void allowOnly(List<CandidateBean> beans) {
		this.registered = beans.stream()
			.filter((bean) -> isAnnotated(bean.type()))
			.map(CandidateBean::name)
			.collect(Collectors.toSet());
		this.created.forEach(this::check);
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
		if (this.beanFactory.containsBeanDefinition(name) && isAnnotated(type)) {
			this.created.put(name, type);
			check(name, type);
		}
		return bean;
	}

	/**
	 * Also check the objects that a {@link FactoryBean} creates, for which Spring does
	 * not call {@link #postProcessBeforeInitialization}.
	 */
	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		return ServiceProxyFactoryBean.isProxy(CandidateBean.of(name, bean)) ? bean
				: postProcessBeforeInitialization(bean, name);
	}

	private void check(String name, Class<?> type) {
		Set<String> names = this.registered;
		if (names != null && !names.contains(name)) {
			throw new StartupException(
					"Bean '%s' has handlers or event listeners in %s, which its declared type does not show"
						.formatted(name, type.getName()),
					"Make it a singleton, and declare that class as the return type of its @Bean method.");
		}
	}

	private static boolean isAnnotated(Class<?> type) {
		return ANNOTATIONS.stream().anyMatch((annotation) -> !BeanMethod.annotatedMethods(type, annotation).isEmpty());
	}

}
