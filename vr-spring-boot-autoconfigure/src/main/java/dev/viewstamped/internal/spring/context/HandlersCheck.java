package dev.viewstamped.internal.spring.context;

import java.util.List;

import dev.viewstamped.internal.service.handler.HandlerRegistry;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;

/**
 * Fails the start of a replica whose beans have state that would not be replicated, and
 * warns if the application has no handlers. Comes after the registry has found the
 * handlers, because its bean is defined later, and before anything with a life cycle
 * starts.
 */
public class HandlersCheck implements SmartInitializingSingleton {

	private static final Log logger = LogFactory.getLog(HandlersCheck.class);

	private final HandlerRegistry registry;

	private final BeanFactory beanFactory;

	public HandlersCheck(HandlerRegistry registry, BeanFactory beanFactory) {
		this.registry = registry;
		this.beanFactory = beanFactory;
	}

	@Override
	public void afterSingletonsInstantiated() {
		if (this.registry.isEmpty()) {
			boolean known = AutoConfigurationPackages.has(this.beanFactory);
			warn(known ? AutoConfigurationPackages.get(this.beanFactory) : List.of());
		}
		this.registry.checkState();
	}

	private static void warn(List<String> scannedPackages) {
		String scanned = scannedPackages.isEmpty() ? "" : ", for example by adding @Component. "
				+ "This application scans the package " + String.join(" or ", scannedPackages) + " and its subpackages";
		logger.warn("No bean has a method with @ReplicatedCommand or @ReplicatedQuery, so this replica only "
				+ "supports locks, leader election and sessions. If you have such methods, make their class a bean"
				+ scanned);
	}

}
