package dev.viewstamped.internal.feature.event;

import java.util.List;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.handler.execution.ChangeFeed;
import dev.viewstamped.internal.handler.execution.ChangeListener;
import dev.viewstamped.internal.spi.InternalCommandContext;

/**
 * Replicated list of the maps that client-only applications listen to. Every replica
 * buffers the recent changes to these maps in advance, so that a client misses nothing
 * when it switches to another replica.
 * <p>
 * Clients renew their subscriptions, and each replica expires them by its own clock. The
 * list has at most one entry for each of the application's maps.
 */
final class RemoteSubscriptions {

	private final ReplicatedMap<String, Boolean> maps;

	private final RecentChanges recent;

	RemoteSubscriptions(ReplicatedState state, ChangeFeed feed, RecentChanges recent) {
		ReplicatedMap<String, Boolean> subscribed = state.map("vr.subscriptions", String.class, Boolean.class);
		this.maps = subscribed;
		this.recent = recent;
		feed.listen(subscribed, new ChangeListener<>() {

			@Override
			public void onChange(Change<String, Boolean> change) {
				recent.subscribe(change.key());
			}

			@Override
			public void onRestore() {
				feed.keys(subscribed).forEach(recent::subscribe);
			}

		});
	}

	@ReplicatedCommand("vr.subscribe")
	void subscribe(Subscribe command, CommandContext context) {
		// Safe to exempt, because there is at most one subscription for each map
		InternalCommandContext.of(context).exemptFromQuota();
		// The value has no meaning. It alternates so that replicas see each renewal as a
		// change
		command.maps()
			.stream()
			.filter(this.recent::hasMap)
			.forEach((name) -> this.maps.put(name, !Boolean.TRUE.equals(this.maps.get(name))));
	}

	/**
	 * Command that adds maps to the list.
	 *
	 * @param maps the names of the maps
	 */
	record Subscribe(List<String> maps) implements Command<Void> {

	}

}
