package dev.viewstamped.internal.map;

import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Follows whether a {@link KeyGuard} refuses any map of the applied state. It runs on the
 * replica's loop, so the listener is called as soon as such a state has been applied.
 */
public final class KeyWatch {

	private final List<TypedMap<?, ?>> maps;

	private volatile Runnable listener = () -> {
	};

	private volatile @Nullable String problem;

	/**
	 * The guards to ask after the next command. While a key type differs, any command may
	 * empty that map, or add its first entry.
	 */
	private volatile List<KeyGuard> due = List.of();

	KeyWatch(List<TypedMap<?, ?>> maps) {
		this.maps = maps;
	}

	/** Set the listener that is called when the problem has changed. */
	public void onChange(Runnable changed) {
		this.listener = changed;
	}

	/** Return why this release cannot use a map, if it cannot. Any thread may ask. */
	public @Nullable String problem() {
		return this.problem;
	}

	public void onStatusChanged() {
		this.due = this.maps.stream().map(TypedMap::keyGuard).toList();
	}

	public void onRestore() {
		onStatusChanged();
		this.due.forEach(KeyGuard::onRestore);
	}

	public boolean isDue() {
		return !this.due.isEmpty();
	}

	/**
	 * Compare the guards that are due with the applied state.
	 * @param watch registers a watcher for the changed keys of a map
	 */
	public void check(StateView applied, BiConsumer<String, Consumer<byte[]>> watch) {
		this.due.forEach((guard) -> guard.watch(watch, this::onStatusChanged));
		this.due = this.due.stream().filter((guard) -> guard.compareWith(applied)).toList();
		publish();
	}

	/** Return why this release cannot use a map, unless its keys are still scanned. */
	public @Nullable String refusal() {
		return first(KeyGuard::refusal);
	}

	/**
	 * Return the scans of keys that are due, which are too long for the loop.
	 * @return runs them on a view that is obtained after this call
	 */
	public Consumer<StateView> dueScans() {
		List<Consumer<StateView>> scans = this.due.stream().map(KeyGuard::dueScan).filter(Objects::nonNull).toList();
		return (view) -> {
			scans.forEach((scan) -> scan.accept(view));
			publish();
		};
	}

	private synchronized void publish() {
		String found = first(KeyGuard::appliedProblem);
		if (!Objects.equals(found, this.problem)) {
			this.problem = found;
			this.listener.run();
		}
	}

	private @Nullable String first(Function<KeyGuard, @Nullable String> problems) {
		return this.due.stream().map(problems).filter(Objects::nonNull).findFirst().orElse(null);
	}

}
