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
import dev.viewstamped.internal.handler.CandidateBean;
import dev.viewstamped.internal.handler.FrameworkClasses;
import dev.viewstamped.internal.support.StartupException;
import dev.viewstamped.internal.proxy.ServiceProxyFactoryBean;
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
 * Deals with handlers and listeners that the declared type of a bean does not show. It
 * creates the singletons that are likely to have some, and refuses any other such bean
 * when it is created.
 */
public final class HiddenMethods implements BeanPostProcessor {

	/** The attribute of a bean definition that must not be created to find its class. */
	public static final String KEEP_LAZY = HiddenMethods.class.getName() + ".keepLazy";

	private static final List<Class<? extends Annotation>> ANNOTATIONS = List.of(ReplicatedCommand.class,
			ReplicatedQuery.class, ReplicatedEventListener.class);

	private final ConfigurableListableBeanFactory beanFactory;

	/** The classes with annotated methods that have been instantiated, by bean name. */
	private final Map<String, Class<?>> created = new ConcurrentHashMap<>();

	/** The names of the classes that those of a package extend, by its name. */
	private final Map<String, Set<String>> superclasses = new HashMap<>();

	/** The names of the beans whose methods are registered, once they are. */
	private volatile @Nullable Set<String> registered;

	public HiddenMethods(ConfigurableListableBeanFactory beanFactory) {
		this.beanFactory = beanFactory;
	}

	/**
	 * Return a bean with its actual class, for which it may have to be created.
	 * @param packages those of the application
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
	 * Return the class whose code decides what the bean is.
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
	 * Refuse all beans with annotated methods but the given ones, from now on too.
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
	 * The product of a {@link FactoryBean} passes only this method.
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
