package dev.viewstamped.event;

import java.util.List;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.service.ChangeFeed;
import dev.viewstamped.service.ChangeListener;

/**
 * Replicated list of the maps that client-only applications listen to. Each replica keeps
 * the recent changes of these before it is asked, so that such an application misses
 * nothing when it has to ask another replica.
 */
public final class RemoteSubscriptions {

	private final ReplicatedMap<String, Boolean> maps;

	/**
	 * Create the list.
	 * @param state where it is kept
	 * @param feed tells what the replica of this process applies
	 * @param recent keeps the changes
	 */
	public RemoteSubscriptions(ReplicatedState state, ChangeFeed feed, RecentChanges recent) {
		ReplicatedMap<String, Boolean> subscribed = state.map("vr.subscriptions", String.class, Boolean.class);
		this.maps = subscribed;
		feed.listen(subscribed, new ChangeListener<>() {

			@Override
			public void changed(Change<String, Boolean> change) {
				recent.share(change.key());
			}

			@Override
			public void restored() {
				feed.keys(subscribed).forEach(recent::share);
			}

		});
	}

	@ReplicatedCommand("vr.subscribe")
	void subscribe(Subscribe command) {
		command.maps().forEach((name) -> this.maps.put(name, true));
	}

	/**
	 * Add maps to the list.
	 *
	 * @param maps their names
	 */
	record Subscribe(List<String> maps) implements Command<Void> {

	}

}
