package dev.viewstamped.gateway.autoconfigure;

import java.time.Duration;

import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.internal.feature.gateway.BucketClient;
import dev.viewstamped.internal.feature.gateway.BucketStore;
import dev.viewstamped.internal.feature.gateway.ReplicatedRateLimiter;
import dev.viewstamped.internal.spi.GroupContext;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.StartupException;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.gateway.filter.ratelimit.RateLimiter;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for a rate limiter of Spring Cloud
 * Gateway that keeps its buckets in the replica group. It backs off for any other, such
 * as those for Redis and Bucket4j.
 */
@AutoConfiguration(after = VrAutoConfiguration.class,
		afterName = "org.springframework.cloud.gateway.config.GatewayRedisAutoConfiguration",
		beforeName = "org.springframework.cloud.gateway.config.GatewayAutoConfiguration")
@ConditionalOnBean(GroupContext.class)
@Conditional(VrGatewayAutoConfiguration.OnGatewayCondition.class)
@EnableConfigurationProperties(VrGatewayProperties.class)
public final class VrGatewayAutoConfiguration {

	@Bean
	GroupExtension.Factory vrGatewayExtension() {
		return (group) -> group.isWitness() ? null : new BucketStore(group.maps());
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(RateLimiter.class)
	@ConditionalOnMissingBean(value = RateLimiter.class,
			type = "io.github.bucket4j.distributed.proxy.AsyncProxyManager")
	static class RateLimiterConfiguration {

		@Bean
		BucketClient vrBucketClient(GroupContext group, VrGatewayProperties properties) {
			Duration timeout = properties.timeout();
			if (timeout.compareTo(Duration.ofMillis(10)) < 0 || timeout.compareTo(Duration.ofMinutes(1)) > 0) {
				throw StartupException.ofProperty("vr.gateway.timeout", timeout.toMillis() + "ms",
						"it must be between 10 ms and 1 minute", "Set a duration with its unit, such as '1s'.");
			}
			return new BucketClient(group.operations(), timeout, group.maxCommandBytes(), System::nanoTime);
		}

		@Bean
		ReplicatedRateLimiter vrRateLimiter(BucketClient buckets, Environment environment,
				ConfigurableListableBeanFactory beans) {
			// A route can refer to its limiter by this name
			if (!beans.containsBean("redisRateLimiter")) {
				beans.registerAlias("vrRateLimiter", "redisRateLimiter");
			}
			return new ReplicatedRateLimiter(buckets, Binder.get(environment));
		}

	}

	static class OnGatewayCondition extends AnyNestedCondition {

		OnGatewayCondition() {
			super(ConfigurationPhase.PARSE_CONFIGURATION);
		}

		@ConditionalOnClass(name = "org.springframework.cloud.gateway.filter.ratelimit.RateLimiter")
		static class Gateway {

		}

		@ConditionalOnBooleanProperty("vr.gateway.store-buckets")
		static class ReplicaForGateways {

		}

	}

}
