package dev.viewstamped.internal.boot.web;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;

import dev.viewstamped.internal.boot.config.LocalHosts;
import dev.viewstamped.internal.transport.http.Exchange;

/**
 * Recognizes direct requests from this machine.
 */
public final class LocalConnections {

	private static final Pattern PROXY_HEADER = Pattern.compile("(?i)forwarded|x-forwarded-.*|x-real-ip|via");

	private LocalConnections() {
	}

	/**
	 * Return whether a request comes from a process on this machine and has no proxy
	 * headers.
	 */
	public static boolean isFromThisMachine(Exchange exchange) {
		try {
			return exchange.headers().headerNames().stream().noneMatch(PROXY_HEADER.asMatchPredicate())
					&& exchange.isAddressTrusted()
					&& LocalHosts.isLocal(InetAddress.getByName(exchange.remoteAddress()));
		}
		catch (UnknownHostException _) {
			return false;
		}
	}

}
