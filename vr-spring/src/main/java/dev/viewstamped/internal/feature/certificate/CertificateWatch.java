package dev.viewstamped.internal.feature.certificate;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Warns before a certificate with which this instance identifies itself expires. Open
 * connections outlive their certificates, so the group would fail only later, when
 * something else makes its members reconnect.
 */
public final class CertificateWatch implements GroupExtension {

	private static final Log logger = NonBlockingLog.of(CertificateWatch.class);

	private static final Duration INTERVAL = Duration.ofMinutes(1);

	private static final Duration REMINDER = Duration.ofDays(1);

	private static final Duration MAX_NOTICE = Duration.ofDays(14);

	/**
	 * Warn only in the last fifth of a certificate's lifetime. Automatic renewal usually
	 * happens earlier, when a third is left.
	 */
	private static final int NOTICE_DIVISOR = 5;

	private final Supplier<List<X509Certificate>> certificates;

	private final Supplier<Instant> clock;

	private final GroupThreads threads;

	private Instant remindAt = Instant.MIN;

	public CertificateWatch(Supplier<List<X509Certificate>> certificates, Supplier<Instant> clock,
			GroupThreads threads) {
		this.certificates = certificates;
		this.clock = clock;
		this.threads = threads;
	}

	@Override
	public void start() {
		if (hasCertificate()) {
			this.threads.repeat(INTERVAL, this::check);
		}
	}

	public void check() {
		Instant now = this.clock.get();
		X509Certificate first = firstExpiring();
		if (first == null) {
			this.remindAt = Instant.MIN;
		}
		else if (!now.isBefore(this.remindAt)) {
			Instant expiry = first.getNotAfter().toInstant();
			boolean expired = !now.isBefore(expiry);
			logger.warn(describe(first));
			this.remindAt = (expired || now.plus(REMINDER).isBefore(expiry)) ? now.plus(REMINDER) : expiry;
		}
	}

	public boolean hasCertificate() {
		return certificates().findAny().isPresent();
	}

	/**
	 * Return the time until the first certificate expires, which is negative once it has.
	 */
	public Duration remaining() {
		return certificates().map(this::remaining).min(Comparator.naturalOrder()).orElse(Duration.ZERO);
	}

	private Duration remaining(X509Certificate certificate) {
		return Duration.between(this.clock.get(), certificate.getNotAfter().toInstant());
	}

	@Override
	public Map<String, Supplier<@Nullable String>> warnings() {
		return Map.of("certificate", this::warning);
	}

	/**
	 * Return a warning if a certificate should have been renewed by now.
	 */
	public @Nullable String warning() {
		X509Certificate first = firstExpiring();
		return (first != null) ? describe(first) : null;
	}

	private @Nullable X509Certificate firstExpiring() {
		return certificates().filter(this::isExpiring)
			.min(Comparator.comparing(X509Certificate::getNotAfter))
			.orElse(null);
	}

	private String describe(X509Certificate certificate) {
		Instant expiry = certificate.getNotAfter().toInstant();
		return "The certificate '%s' %s %s. Renew it. Without a valid certificate, the group keeps its open connections, but cannot open new ones"
			.formatted(certificate.getSubjectX500Principal(),
					this.clock.get().isBefore(expiry) ? "expires at" : "has expired at", expiry);
	}

	private boolean isExpiring(X509Certificate certificate) {
		Duration lifetime = Duration.between(certificate.getNotBefore().toInstant(),
				certificate.getNotAfter().toInstant());
		Duration remaining = remaining(certificate);
		return remaining.compareTo(MAX_NOTICE) < 0 && remaining.compareTo(lifetime.dividedBy(NOTICE_DIVISOR)) < 0;
	}

	private Stream<X509Certificate> certificates() {
		return this.certificates.get().stream();
	}

}
