package dev.viewstamped.embedded;

import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.io.runtime.NodeReport;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.spring.actuate.ConsoleUrls;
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

	private final EmbeddedGroup group;

	private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor((task) -> {
		Thread thread = new Thread(task, "vr-embedded-ready");
		thread.setDaemon(true);
		return thread;
	});

	ReadyAnnouncement(EmbeddedReplicas replicas, EmbeddedGroup group) {
		this.replicas = replicas;
		this.group = group;
	}

	@Override
	public void onApplicationEvent(ApplicationReadyEvent event) {
		this.executor.scheduleWithFixedDelay(this::announceWhenReady, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
	}

	private void announceWhenReady() {
		GroupView view = GroupView.of(this.replicas.members());
		if (view.ready() && !this.executor.isShutdown()) {
			this.logger.info(message(view));
			this.executor.shutdown();
		}
	}

	private String message(GroupView view) {
		StringBuilder message = new StringBuilder("Replicated group '" + view.reports().get(0).group() + "' is ready:");
		for (NodeReport report : view.reports()) {
			ReplicaReport replica = report.replica();
			if (replica != null) {
				ConfigurableApplicationContext context = this.replicas.members().get(replica.memberId());
				message.append(String.format("%n  member %s (%s): %s", replica.memberId(),
						replica.role().name().toLowerCase(Locale.ROOT),
						this.group.baseUrl(replica.memberId(), context.getEnvironment())));
			}
		}
		ConsoleUrls consoles = this.replicas.members().get(0).getBeanProvider(ConsoleUrls.class).getIfAvailable();
		String console = (consoles != null) ? consoles.of(0, this.group.getMembers().get(0), this.group.getMembers())
				: null;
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
