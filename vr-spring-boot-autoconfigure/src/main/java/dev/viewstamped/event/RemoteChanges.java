package dev.viewstamped.event;

import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.MapChange;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.service.ChangeListener.Change;
import dev.viewstamped.service.EncodedChange;
import dev.viewstamped.service.ReplicatedMaps;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;

/**
 * Polling loop of a client-only application that fetches committed changes from the group
 * for its listeners. It polls at intervals while there are some, so that many cost few
 * queries, and long-polls otherwise.
 */
final class RemoteChanges implements Runnable {

	private static final Log logger = LogFactory.getLog(RemoteChanges.class);

	private static final long INTERVAL_MILLIS = 10;

	private static final long LONGEST_WAIT_MILLIS = 300;

	private static final long RETRY_MILLIS = 100;

	private final RecentChanges recent;

	private final ReplicatedMaps maps;

	private final VrOperations operations;

	private long position = -1;

	private @Nullable String token;

	RemoteChanges(RecentChanges recent, ReplicatedMaps maps, VrOperations operations) {
		this.recent = recent;
		this.maps = maps;
		this.operations = operations;
	}

	/**
	 * Ask until the thread is interrupted.
	 */
	@Override
	public void run() {
		try {
			long waitMillis = 0;
			while (true) {
				boolean news = ask(waitMillis);
				waitMillis = news ? 0 : LONGEST_WAIT_MILLIS;
				if (news) {
					TimeUnit.MILLISECONDS.sleep(INTERVAL_MILLIS);
				}
			}
		}
		catch (InterruptedException ex) {
			logger.debug("Listeners of this application are told no more, as it stops");
		}
	}

	/**
	 * Ask once.
	 * @return whether there was anything new
	 */
	private boolean ask(long waitMillis) throws InterruptedException {
		try {
			// A replica that is behind the last one could not tell what comes next
			ReadOptions options = (this.token != null) ? ReadOptions.causalAfter(this.token) : ReadOptions.stale();
			QueryResult<FindChanges.Page> answer = this.operations.queryForResult(
					new FindChanges(List.copyOf(this.recent.observed()), this.position, waitMillis), options);
			this.token = answer.token();
			take(answer.value());
			return answer.value().isNews();
		}
		catch (VrException ex) {
			logger.debug("The group does not tell its changes now. They are asked for again", ex);
			TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
			return false;
		}
		catch (IllegalArgumentException ex) {
			logger.info("The group was formed anew, so that all may have changed: " + ex.getMessage());
			this.token = null;
			this.position = -1;
			return true;
		}
	}

	private void take(FindChanges.Page page) {
		if (page.missed()) {
			this.recent.ring().restart(page.upTo());
		}
		for (EncodedChange change : page.changes()) {
			ReplicatedMap<?, ?> map = this.maps.listenedTo(change.map(), ResolvableType.forClass(MapChange.class),
					false);
			this.recent.ring().add(Change.of(map, change));
		}
		this.position = page.upTo();
	}

}
