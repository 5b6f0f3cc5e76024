package dev.viewstamped.internal.boot.web;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

import dev.viewstamped.internal.boot.config.LocalHosts;
import dev.viewstamped.internal.boot.config.SecretCheck;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.transport.http.Exchange;
import org.apache.commons.logging.Log;

/**
 * Accepts only direct WebSocket connections from this machine if neither a secret nor a
 * trusted network is configured.
 */
public final class LocalConnections {

	private static final Pattern PROXY_HEADER = Pattern.compile("(?i)forwarded|x-forwarded-.*|x-real-ip|via");

	private static final Log logger = NonBlockingLog.of(LocalConnections.class);

	private final boolean localOnly;

	private final AtomicBoolean warned = new AtomicBoolean();

	LocalConnections(boolean localOnly) {
		this.localOnly = localOnly;
	}

	boolean permits(Exchange exchange) {
		// Refuse an Origin header, as any website can make a local browser connect
		if (!this.localOnly || (isFromThisMachine(exchange) && exchange.headers().getOrigin() == null)) {
			return true;
		}
		if (!this.warned.getAndSet(true)) {
			logger.warn("Refused a connection from " + exchange.remoteAddress()
					+ ". Connections from other machines, proxies and browsers are refused because 'vr.transport.secret' is not set. "
					+ SecretCheck.REMEDY);
		}
		return false;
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
