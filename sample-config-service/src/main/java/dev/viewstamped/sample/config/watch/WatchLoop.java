package dev.viewstamped.sample.config.watch;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.EventsMissed;
import dev.viewstamped.MapChange;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * The thread that advances the {@link Watchers}. It stops before the web server starts to
 * drain its connections, so that a shutdown does not wait for open streams.
 */
class WatchLoop implements SmartLifecycle, DisposableBean {

	private static final Log logger = LogFactory.getLog(WatchLoop.class);

	/** The precision of heartbeats and timeouts. */
	private static final long TICK_MILLIS = 500;

	private final Watchers watchers;

	private final Semaphore wakeUps = new Semaphore(0);

	private volatile @Nullable Thread thread;

	WatchLoop(Watchers watchers) {
		this.watchers = watchers;
	}

	@ReplicatedEventListener(map = "revisions", delivery = Delivery.EVERY_INSTANCE)
	void sourceChanged(MapChange<String, Long> change) {
		wakeUp();
	}

	@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
	void changesMissed(EventsMissed missed) {
		wakeUp();
	}

	void wakeUp() {
		this.wakeUps.release();
	}

	private void run() {
		try {
			while (this.thread == Thread.currentThread()) {
				this.wakeUps.drainPermits();
				if (!advance()) {
					this.wakeUps.tryAcquire(TICK_MILLIS, TimeUnit.MILLISECONDS);
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private boolean advance() {
		try {
			return this.watchers.advance();
		}
		catch (RuntimeException ex) {
			logger.error("Ending all streams of changes, so that their watchers reconnect", ex);
			this.watchers.endAll();
			return false;
		}
	}

	@Override
	public void start() {
		Thread started = new Thread(this::run, "config-watch");
		started.setDaemon(true);
		this.thread = started;
		this.watchers.open();
		started.start();
	}

	@Override
	public void stop() {
		destroy();
		this.watchers.close();
	}

	/**
	 * End the thread. A simulated crash calls only this method.
	 */
	@Override
	public void destroy() {
		this.thread = null;
		wakeUp();
	}

	@Override
	public boolean isRunning() {
		return this.thread != null;
	}

	/**
	 * A context that is paused and restarted must not get a second thread.
	 */
	@Override
	public boolean isPauseable() {
		return false;
	}

}
