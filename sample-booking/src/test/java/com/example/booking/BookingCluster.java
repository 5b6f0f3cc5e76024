package com.example.booking;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.test.EmbeddedVrCluster;
import dev.viewstamped.test.VrTestClock;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;

import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/**
 * Three replicas of the application, with the mails that they send and the spans that
 * each of them records.
 */
final class BookingCluster implements AutoCloseable {

	static final String UNDELIVERABLE_DOMAIN = "@example.invalid";

	private final EmbeddedVrCluster cluster = EmbeddedVrCluster.of(BookingApplication.class, Recorders.class)
		.property("management.tracing.sampling.probability", 1)
		// A busy build machine must not cause a failover or a timeout
		.property("vr.timing.view-change-timeout", "3s")
		.property("vr.timing.request-timeout", "30s")
		.property("vr.limits.command-time", "10s")
		// The next primary delivers mail once the lease of the killed one has expired
		.property("vr.locks.lease", "3s")
		.build();

	void start() {
		this.cluster.start();
	}

	/**
	 * Kill the primary, unless one has been killed already.
	 */
	void loseFirstPrimary() {
		if (this.cluster.runningMembers().size() == this.cluster.size()) {
			this.cluster.kill(primary());
		}
	}

	int primary() {
		return this.cluster.primary();
	}

	int backup() {
		return this.cluster.backup();
	}

	String url(int member) {
		return this.cluster.baseUrl(member);
	}

	List<String> urls() {
		return this.cluster.runningMembers().stream().map(this::url).toList();
	}

	VrTestClock clock() {
		return this.cluster.clock();
	}

	/**
	 * Return the text of the mails that the running replicas have sent to an address.
	 * Repeated deliveries of one message count once.
	 */
	List<String> mailsTo(String address) {
		return this.cluster.runningMembers()
			.stream()
			.flatMap((member) -> bean(member, RecordingMailer.class).sent.stream())
			.filter((mail) -> mail.address().equals(address))
			.distinct()
			.map(Mail::text)
			.toList();
	}

	double parkedMails() {
		return bean(primary(), MeterRegistry.class).get("vr.outbox.parked")
			.tag("listener", "orders.confirmation-mail")
			.gauge()
			.value();
	}

	List<SpanData> spans(int member) {
		bean(member, SdkTracerProvider.class).forceFlush().join(30, TimeUnit.SECONDS);
		return bean(member, InMemorySpanExporter.class).getFinishedSpanItems();
	}

	private <T> T bean(int member, Class<T> type) {
		return this.cluster.replica(member).getBean(type);
	}

	@Override
	public void close() {
		this.cluster.close();
	}

	@TestConfiguration(proxyBeanMethods = false)
	static class Recorders {

		@Bean
		InMemorySpanExporter spanExporter() {
			return InMemorySpanExporter.create();
		}

		@Bean
		@Primary
		RecordingMailer recordingMailer() {
			return new RecordingMailer();
		}

	}

	static class RecordingMailer extends Mailer {

		private final List<Mail> sent = new CopyOnWriteArrayList<>();

		@Override
		void send(UUID messageId, String address, String text) {
			if (address.endsWith(UNDELIVERABLE_DOMAIN)) {
				throw new IllegalArgumentException("No mail server for " + address);
			}
			this.sent.add(new Mail(messageId, address, text));
		}

	}

	private record Mail(UUID id, String address, String text) {
	}

}
