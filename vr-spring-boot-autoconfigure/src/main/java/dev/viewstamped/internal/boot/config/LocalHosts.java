package dev.viewstamped.internal.boot.config;

import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import dev.viewstamped.internal.boot.address.MemberEntry;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Finds this machine's host names and IP addresses, and determines whether a host is
 * local.
 */
public final class LocalHosts {

	private static final String LOCALHOST = "localhost";

	private LocalHosts() {
	}

	/**
	 * Return this machine's names and addresses in lower case, without reverse DNS
	 * lookups.
	 */
	static Set<String> find() {
		Set<String> hosts = new TreeSet<>();
		hosts.add(LOCALHOST);
		hosts.add("0:0:0:0:0:0:0:1");
		try {
			NetworkInterface.networkInterfaces()
				.flatMap(NetworkInterface::inetAddresses)
				.forEach((address) -> hosts.add(literal(address)));
		}
		catch (SocketException ex) {
			throw new UncheckedIOException("Cannot read the addresses of this machine", ex);
		}
		hosts.add(hostName());
		return hosts;
	}

	/**
	 * Return whether a host is this machine. Performs a DNS lookup unless the host is one
	 * of this machine's known names.
	 * @param host a host name or address, in lower case
	 * @return {@code false} if the host is remote or unknown
	 */
	static boolean isLocal(String host) {
		if (find().contains(host)) {
			return true;
		}
		try {
			return Stream.of(InetAddress.getAllByName(host)).allMatch(LocalHosts::isLocal);
		}
		catch (UnknownHostException _) {
			return false;
		}
	}

	/** Return {@code server.address}, unless the application listens on all addresses. */
	static @Nullable InetAddress boundAddress(Environment environment) {
		InetAddress address = Binder.get(environment).bind("server.address", InetAddress.class).orElse(null);
		return (address != null && !address.isAnyLocalAddress()) ? address : null;
	}

	/** Return whether a host has an address. Performs a DNS lookup for a name. */
	static boolean hasAddress(String host, InetAddress address) {
		try {
			return List.of(InetAddress.getAllByName(host)).contains(address);
		}
		catch (UnknownHostException _) {
			return false;
		}
	}

	public static boolean isLocal(InetAddress address) {
		try {
			return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
		}
		catch (SocketException ex) {
			throw new UncheckedIOException("Cannot read the addresses of this machine", ex);
		}
	}

	/**
	 * Return the host name of this machine.
	 * @return the name in lower case, or {@code localhost} if the machine has no name
	 * that is valid in an address
	 */
	public static String hostName() {
		try {
			String name = InetAddress.getLocalHost().getHostName().toLowerCase(Locale.ROOT);
			return isUsable(name) ? name : LOCALHOST;
		}
		catch (UnknownHostException _) {
			return LOCALHOST;
		}
	}

	private static boolean isUsable(String name) {
		return name.matches("[a-z0-9._-]+") && MemberEntry.isHostName(name);
	}

	static String literal(InetAddress address) {
		String literal = address.getHostAddress().toLowerCase(Locale.ROOT);
		int zone = literal.indexOf('%');
		return (zone < 0) ? literal : literal.substring(0, zone);
	}

}
