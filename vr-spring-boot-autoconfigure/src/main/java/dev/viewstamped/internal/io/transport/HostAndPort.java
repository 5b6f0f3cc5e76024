package dev.viewstamped.internal.io.transport;

import java.net.URI;

/**
 * The host and port of a URI. {@link URI#getHost()} knows no names with an underscore,
 * which container runtimes give and resolve.
 *
 * @param host the host, an IPv6 address without its brackets
 * @param port the port; -1 if there is none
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
