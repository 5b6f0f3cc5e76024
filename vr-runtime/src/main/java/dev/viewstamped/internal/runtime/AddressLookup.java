package dev.viewstamped.internal.runtime;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.transport.DnsLookup;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the addresses of the instances, and logs when that starts and stops failing.
 * Confined to the thread of discovery.
 */
final class AddressLookup {

	private static final Log logger = NonBlockingLog.of(Discovery.class);

	private final Callable<DnsLookup.Answer> source;

	private @Nullable String problem;

	private String name = "";

	AddressLookup(Callable<DnsLookup.Answer> source) {
		this.source = source;
	}

	/**
	 * Return the addresses, or none if there is a {@link #problem()}.
	 */
	List<String> addresses() throws InterruptedException {
		try {
			DnsLookup.Answer answer = this.source.call();
			List<String> addresses = answer.addresses();
			this.name = answer.name();
			if (this.problem != null) {
				logger.info("The lookup of the instances works again, and returns " + addresses);
			}
			this.problem = null;
			return addresses;
		}
		catch (Exception ex) {
			if (Thread.interrupted()) {
				throw new InterruptedException();
			}
			String description = (ex instanceof IOException && ex.getMessage() != null) ? ex.getMessage()
					: ex.toString();
			if (this.problem == null) {
				logger.warn("The lookup of the instances fails, which does not affect a running group: " + description);
			}
			this.problem = description;
			return List.of();
		}
	}

	@Nullable String problem() {
		return this.problem;
	}

	/**
	 * Return the DNS name of the last successful lookup, or an empty string if unknown.
	 */
	String name() {
		return this.name;
	}

}
