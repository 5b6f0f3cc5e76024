package dev.viewstamped.internal.transport;

/**
 * A backlog that counts events, and is far behind any event that it has not handled.
 */
final class CountedBacklog implements Backlog {

	long added;

	long handled;

	@Override
	public long latestPosition() {
		return this.added;
	}

	@Override
	public boolean isFarBehind(long position) {
		return position > this.handled;
	}

}
