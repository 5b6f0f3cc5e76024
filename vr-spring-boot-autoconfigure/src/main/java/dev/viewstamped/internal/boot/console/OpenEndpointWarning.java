package dev.viewstamped.internal.boot.console;

import java.util.Set;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Warns at startup if nothing restricts the backups and write operations of the
 * {@code vr} endpoint.
 */
public final class OpenEndpointWarning implements SmartInitializingSingleton {

	private static final String REACTIVE_SECURITY = "org.springframework.security.web.server.WebFilterChainProxy";

	private static final Log logger = NonBlockingLog.of(OpenEndpointWarning.class);

	private final ExposedEndpoint endpoint;

	private final Set<String> roles;

	private final ApplicationContext context;

	public OpenEndpointWarning(ExposedEndpoint endpoint, Set<String> roles, ApplicationContext context) {
		this.endpoint = endpoint;
		this.roles = roles;
		this.context = context;
	}

	@Override
	public void afterSingletonsInstantiated() {
		if (this.roles.isEmpty() && !hasSpringSecurity() && this.endpoint.isWritable()) {
			logger.warn("The access to " + this.endpoint.path() + " is unrestricted, and the application does not use "
					+ "Spring Security. Anyone who can reach the Actuator's port can download a backup, which holds all data "
					+ "including the IDs of HTTP sessions, and can change the members, force a recovery, transfer leadership, release locks "
					+ "and delete data. Add Spring Security and set 'management.endpoint.vr.roles', or set "
					+ "'management.endpoint.vr.access=read-only'. An operator on a replica's machine can take a backup in any case");
		}
	}

	private boolean hasSpringSecurity() {
		ClassLoader loader = this.context.getClassLoader();
		return this.context.containsBean("springSecurityFilterChain")
				|| (ClassUtils.isPresent(REACTIVE_SECURITY, loader)
						&& BeanFactoryUtils.beanNamesForTypeIncludingAncestors(this.context,
								ClassUtils.resolveClassName(REACTIVE_SECURITY, loader)).length > 0);
	}

}
