package dev.viewstamped.internal.transport;

import java.net.URI;

/**
 * The host and port of a URI. {@link URI#getHost()} does not support names that contain
 * an underscore, although container runtimes assign and resolve such names.
 *
 * @param host the host, without brackets if it is an IPv6 address
 * @param port the port, or -1 if there is none
 */
record HostAndPort(String host, int port) {

	static HostAndPort of(URI uri) {
		String authority = uri.getRawAuthority();
		if (authority == null) {
			throw new IllegalArgumentException("'" + uri + "' has no host");
		}
		int colon = authority.lastIndexOf(':');
		boolean hasPort = colon > authority.lastIndexOf(']');
		String host = hasPort ? authority.substring(0, colon) : authority;
		return new HostAndPort(host.startsWith("[") ? host.substring(1, host.length() - 1) : host,
				hasPort ? Integer.parseInt(authority, colon + 1, authority.length(), 10) : -1);
	}

}
