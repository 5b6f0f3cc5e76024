package dev.viewstamped.autoconfigure;

import java.security.SecureRandom;
import java.time.Clock;
import java.util.UUID;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.internal.io.runtime.ClientRuntime;
import dev.viewstamped.internal.io.runtime.HeapBudget;
import dev.viewstamped.internal.io.runtime.SystemTime;
import dev.viewstamped.internal.io.transport.TransportSettings;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.service.common.StartupException;
import dev.viewstamped.internal.spring.config.NodeSettings;
import dev.viewstamped.internal.spring.context.NodeLifecycle;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.web.socket.WebSocketHandler;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for an application that has no
 * replica and talks to a group.
 */
@AutoConfiguration(after = VrAutoConfiguration.class)
@ConditionalOnClass(WebSocketHandler.class)
@ConditionalOnBooleanProperty(name = "vr.enabled", matchIfMissing = true)
@ConditionalOnProperty(name = "vr.mode", havingValue = "client")
@ConditionalOnBean(VrConnectionDetails.class)
public final class VrClientAutoConfiguration {

	private static final Log logger = LogFactory.getLog(VrClientAutoConfiguration.class);

	@Bean
	@ConditionalOnMissingBean(VrClient.class)
	ClientRuntime vrClientRuntime(VrProperties properties, VrConnectionDetails connectionDetails,
			ObjectProvider<SslBundles> sslBundles, Environment environment, GroupThreads threads) {
		NodeSettings settings = new NodeSettings(properties, connectionDetails, environment,
				sslBundles.getIfAvailable(), null, HeapBudget.sharedBy(1));
		if (settings.fromProperties() && properties.members().isEmpty()) {
			throw StartupException.ofProperty("vr.members", null,
					"'vr.mode=client' requires the addresses of the "
							+ "group, because this application has no replica",
					"List the members of the group, for example 'vr.members=host1:8080,host2:8080,host3:8080'.");
		}
		if (properties.client().secret() == null && properties.transport().secret() != null) {
			logger.info("'vr.client.secret' is not set, so this client uses the members' secret and could "
					+ "impersonate a member. To give clients their own secret, set 'vr.client.secret' on members "
					+ "and clients, and set 'vr.transport.secret' on members only");
		}
		SecureRandom random = new SecureRandom();
		UUID boot = new UUID(random.nextLong(), random.nextLong());
		TransportSettings transport = settings.transport(TransportSettings.NO_MEMBER, settings.members().size(), boot);
		return new ClientRuntime(settings.client(), transport, settings.addresses(),
				properties.timing().viewChangeTimeout().toNanos(), new SystemTime(Clock.systemUTC()), random, threads);
	}

	@Bean
	@ConditionalOnBean(ClientRuntime.class)
	VrClient vrClient(ClientRuntime runtime) {
		return runtime.client();
	}

	@Bean
	@ConditionalOnBean(ClientRuntime.class)
	GroupMonitor vrGroupMonitor(ClientRuntime runtime) {
		return runtime.monitor();
	}

	@Bean
	@ConditionalOnBean(ClientRuntime.class)
	NodeLifecycle vrClientLifecycle(ClientRuntime runtime) {
		return NodeLifecycle.of(runtime::start, runtime::stop, runtime::isRunning);
	}

}
