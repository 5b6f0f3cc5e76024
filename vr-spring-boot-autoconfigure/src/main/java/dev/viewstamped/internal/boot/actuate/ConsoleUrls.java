package dev.viewstamped.internal.boot.actuate;

import java.util.Collection;
import java.util.Set;

import dev.viewstamped.autoconfigure.VrConnectionDetails;
import dev.viewstamped.internal.boot.config.TransportPort;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.server.Ssl;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Derives the URL of a member's console from the member's address, on the assumption that
 * all members configure their web servers as this one does. It gives no URL rather than a
 * wrong one.
 */
public final class ConsoleUrls {

	/** The console's path within the Actuator's dispatcher servlet. */
	public static final String PATH = "/vr-console";

	private static final Set<String> ANY_ADDRESS = Set.of("", "0.0.0.0", "::");

	private final VrConnectionDetails details;

	/** Whether the console's port differs from the port in a member's address. */
	private final boolean otherPort;

	private final String scheme;

	private final String managementAddress;

	private final int managementPort;

	private final String path;

	public ConsoleUrls(Environment environment, VrConnectionDetails details) {
		Binder binder = Binder.get(environment);
		this.details = details;
		boolean separateServer = ManagementPortType.get(environment) == ManagementPortType.DIFFERENT;
		this.otherPort = separateServer || TransportPort.of(environment).own();
		Ssl ssl = binder.bind("management.server.ssl", Ssl.class).orElse(null);
		this.scheme = Ssl
			.isEnabled((ssl != null && separateServer) ? ssl : binder.bind("server.ssl", Ssl.class).orElse(null))
					? "https://" : "http://";
		this.managementAddress = environment
			.getProperty(separateServer ? "management.server.address" : "server.address", "");
		this.managementPort = separateServer ? environment.getProperty("management.server.port", Integer.class, 0)
				: TransportPort.serverPort(environment);
		this.path = (separateServer ? prefix(environment, "management.server.base-path")
				: prefix(environment, "server.servlet.context-path") + prefix(environment, "spring.mvc.servlet.path"))
				+ PATH + "/";
	}

	private static String prefix(Environment environment, String property) {
		String path = StringUtils.trimTrailingCharacter(environment.getProperty(property, "").strip(), '/');
		return (path.isEmpty() || path.startsWith("/")) ? path : "/" + path;
	}

	/**
	 * Return the URL of a member's console.
	 * @param address the member's address, as {@code host:port}
	 * @param addresses the addresses of all members
	 * @return the URL, or {@code null} if it cannot be derived
	 */
	public @Nullable String of(int memberId, String address, Collection<String> addresses) {
		// Derive no URL for members configured as URLs, which may be behind proxies or
		// have different paths
		if (address.contains("/") || this.details.getMembers().stream().anyMatch((member) -> member.contains("/"))) {
			return null;
		}
		String authority = this.otherPort ? managementAuthority(memberId, host(address), addresses) : address;
		return (authority != null) ? this.scheme + authority + this.path : null;
	}

	private @Nullable String managementAuthority(int memberId, String host, Collection<String> addresses) {
		boolean anyAddress = ANY_ADDRESS.contains(this.managementAddress);
		if (this.details instanceof ManagementPorts ports && ports.managementPort(memberId) > 0) {
			String bound = this.managementAddress.contains(":") ? "[" + this.managementAddress + "]"
					: this.managementAddress;
			return (anyAddress ? host : bound) + ":" + ports.managementPort(memberId);
		}
		// Assume that all members use the same management port as this one. That is
		// impossible if two of them share a host
		boolean ownHosts = addresses.stream().map(ConsoleUrls::host).distinct().count() == addresses.size();
		return (anyAddress && ownHosts && this.managementPort > 0) ? host + ":" + this.managementPort : null;
	}

	private static String host(String address) {
		return address.substring(0, Math.max(0, address.lastIndexOf(':')));
	}

}
