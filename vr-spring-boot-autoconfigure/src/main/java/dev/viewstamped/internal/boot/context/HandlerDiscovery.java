package dev.viewstamped.internal.boot.context;

import java.util.List;

import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.proxy.HandlerAdvisor;
import dev.viewstamped.internal.proxy.RollbackAdvisor;
import dev.viewstamped.internal.proxy.ServiceProxyFactoryBean;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;

/**
 * Registers the application's beans with the group once all singletons exist, which is
 * before any lifecycle starts. Warns if a replica has no handlers.
 */
public final class HandlerDiscovery implements SmartInitializingSingleton {

	private static final Log logger = NonBlockingLog.of(HandlerDiscovery.class);

	private final ReplicaGroup group;

	private final HandlerAdvisor advisor;

	private final HiddenMethods hidden;

	private final ReplacedBeans replaced;

	private final ConfigurableListableBeanFactory beanFactory;

	public HandlerDiscovery(ReplicaGroup group, HandlerAdvisor advisor, HiddenMethods hidden, ReplacedBeans replaced,
			ConfigurableListableBeanFactory beanFactory) {
		this.group = group;
		this.advisor = advisor;
		this.hidden = hidden;
		this.replaced = replaced;
		this.beanFactory = beanFactory;
	}

	@Override
	public void afterSingletonsInstantiated() {
		List<String> packages = AutoConfigurationPackages.has(this.beanFactory)
				? AutoConfigurationPackages.get(this.beanFactory) : List.of();
		List<CandidateBean> beans = CandidateBean.allIn(this.beanFactory)
			.stream()
			.filter((bean) -> !ServiceProxyFactoryBean.isProxy(bean))
			.toList();
		if (!this.group.isWitness()) {
			beans = beans.stream().map((bean) -> this.hidden.reveal(bean, packages)).toList();
			this.hidden.allowOnly(beans);
		}
		beans = beans.stream()
			.map((bean) -> this.replaced.contains(bean.name(), this.beanFactory) ? bean.asReplaced() : bean)
			.toList();
		this.group.register(beans);
		beans.forEach(this.advisor::takeFirstPlace);
		if (this.group.hasFullReplica()) {
			beans.forEach(new RollbackAdvisor(this.group.maps().handlers())::surroundAdvice);
		}
		if (this.group.hasFullReplica() && this.group.handlers().isEmpty()) {
			reportNoHandlers(packages);
		}
	}

	private static void reportNoHandlers(List<String> scannedPackages) {
		String scanned = scannedPackages.isEmpty() ? "" : ", for example by adding @Component. "
				+ "This application scans the package " + String.join(" or ", scannedPackages) + " and its subpackages";
		logger.info("No bean has a method with @ReplicatedCommand or @ReplicatedQuery, so this replica only "
				+ "supports locks, leader election, sessions and the cache. If you have such methods, make their class a bean"
				+ scanned);
	}

}
