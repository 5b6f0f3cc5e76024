package dev.viewstamped.internal.embedded;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.boot.actuate.ConsoleUrls;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.status.NodeReport;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Logs the URLs of the members in this JVM once they are all available.
 */
final class ReadyAnnouncement implements ApplicationListener<ApplicationReadyEvent>, DisposableBean {

	private static final long INTERVAL_MILLIS = 50;

	private final Log logger = LogFactory.getLog(ReadyAnnouncement.class);

	private final EmbeddedReplicas replicas;

	private final List<EmbeddedGroup> groups;

	private final ScheduledExecutorService executor = Executors
		.newSingleThreadScheduledExecutor(Thread.ofPlatform().name("vr-embedded-ready").daemon().factory());

	ReadyAnnouncement(EmbeddedReplicas replicas, List<EmbeddedGroup> groups) {
		this.replicas = replicas;
		this.groups = groups;
	}

	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		this.executor.scheduleWithFixedDelay(this::poll, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
	}

	private void poll() {
		try {
			announceWhenReady();
		}
		catch (RuntimeException | Error ex) {
			if (!this.executor.isShutdown()) {
				this.logger.warn("Failed to announce that the group is ready", ex);
				this.executor.shutdown();
			}
		}
	}

	private void announceWhenReady() {
		List<ConfigurableApplicationContext> members = this.replicas.members();
		int size = this.replicas.size();
		if (members.size() < this.groups.size() * size) {
			return;
		}
		List<String> messages = new ArrayList<>();
		for (EmbeddedGroup group : this.groups) {
			List<ConfigurableApplicationContext> contexts = members.subList(group.number() * size,
					(group.number() + 1) * size);
			GroupView view = GroupView.of(contexts);
			if (!view.ready()) {
				return;
			}
			messages.add(message(group, contexts, view));
		}
		if (!this.executor.isShutdown()) {
			messages.forEach(this.logger::info);
			this.executor.shutdown();
		}
	}

	private static String message(EmbeddedGroup group, List<ConfigurableApplicationContext> contexts, GroupView view) {
		StringBuilder message = new StringBuilder(
				"Replicated group '" + view.reports().getFirst().group() + "' is ready:");
		for (NodeReport report : view.reports()) {
			ReplicaReport replica = report.replica();
			if (replica != null) {
				message.append(String.format("%n  member %s (%s): %s", replica.memberId(),
						replica.role().name().toLowerCase(Locale.ROOT),
						group.baseUrl(replica.memberId(), contexts.get(replica.memberId()).getEnvironment())));
			}
		}
		ConsoleUrls consoles = contexts.getFirst().getBeanProvider(ConsoleUrls.class).getIfAvailable();
		String console = (consoles != null) ? consoles.of(0, group.getMembers().getFirst(), group.getMembers()) : null;
		if (console != null) {
			message.append(String.format("%n  console: %s", console));
		}
		return message.append(System.lineSeparator()).toString();
	}

	@Override
	public void destroy() {
		this.executor.shutdownNow();
	}

}
