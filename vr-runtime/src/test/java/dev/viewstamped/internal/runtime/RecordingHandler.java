package dev.viewstamped.internal.runtime;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A handler that records the calls it receives from the loop.
 */
class RecordingHandler implements EventLoop.Handler {

	final List<String> calls = Collections.synchronizedList(new ArrayList<>());

	volatile Runnable onStart = () -> {
	};

	volatile Runnable onHandle = () -> {
	};

	volatile Runnable onFlush = () -> {
	};

	volatile Runnable onLongPause = () -> {
	};

	boolean more;

	long idleNanos;

	long longPauseNanos;

	@Override
	public void start() {
		this.calls.add("start");
		this.onStart.run();
	}

	@Override
	public void handle(LoopEvent event) {
		this.calls.add(((NamedCall) event).name());
		this.onHandle.run();
	}

	@Override
	public void tick() {
		this.calls.add("tick");
	}

	@Override
	public long idleNanos(boolean ticked) {
		return this.idleNanos;
	}

	@Override
	public boolean flush() {
		this.calls.add("flush");
		this.onFlush.run();
		return this.more;
	}

	@Override
	public void onLongPause(Mailbox mailbox, long nanos) {
		this.calls.add("gap " + mailbox.size());
		this.longPauseNanos = nanos;
		mailbox.drain((event) -> {
		});
		this.onLongPause.run();
	}

	@Override
	public void onStop(Mailbox mailbox, @Nullable Throwable failure) {
		this.calls.add("end " + failure);
	}

}
