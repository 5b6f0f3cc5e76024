package dev.viewstamped.internal.spring.config;

import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds this machine's host names and IP addresses, and tells whether a host is local.
 */
public final class LocalHosts {

	private static final String LOCALHOST = "localhost";

	private LocalHosts() {
	}

	/**
	 * The names and addresses, in lower case. Asks no name server for the names of the
	 * addresses.
	 */
	static Set<String> find() {
		Set<String> hosts = new TreeSet<>();
		hosts.add(LOCALHOST);
		hosts.add("::1");
		try {
			NetworkInterface.networkInterfaces()
				.flatMap(NetworkInterface::inetAddresses)
				.forEach((address) -> hosts.add(text(address)));
		}
		catch (SocketException ex) {
			throw new UncheckedIOException("Cannot read the addresses of this machine", ex);
		}
		hosts.add(hostName());
		return hosts;
	}

	/**
	 * Whether a host is this machine. Asks a name server if this machine does not know
	 * the name as its own.
	 * @param host a name or an address, in lower case
	 * @return {@code false} also if there is no such host
	 */
	static boolean isLocal(String host) {
		if (find().contains(host)) {
			return true;
		}
		try {
			return Stream.of(InetAddress.getAllByName(host)).allMatch(LocalHosts::isLocal);
		}
		catch (UnknownHostException ex) {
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
	 * Name of this machine.
	 * @return the name, in lower case; {@code localhost} if it has none that an address
	 * can have
	 */
	public static String hostName() {
		try {
			String name = InetAddress.getLocalHost().getHostName().toLowerCase(Locale.ROOT);
			return isUsable(name) ? name : LOCALHOST;
		}
		catch (UnknownHostException ex) {
			return LOCALHOST;
		}
	}

	private static boolean isUsable(String name) {
		return name.matches("[a-z0-9._-]+") && MemberEntry.isName(name);
	}

	private static String text(InetAddress address) {
		String text = address.getHostAddress().toLowerCase(Locale.ROOT);
		int zone = text.indexOf('%');
		return (zone < 0) ? text : text.substring(0, zone);
	}

}
