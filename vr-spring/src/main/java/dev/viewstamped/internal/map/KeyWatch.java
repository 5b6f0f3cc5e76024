package dev.viewstamped.internal.map;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Follows whether a {@link KeyGuard} refuses any map of the applied state. It runs on the
 * replica's loop, so the listener is called as soon as such a state has been applied.
 */
public final class KeyWatch {

	private static final Log logger = NonBlockingLog.of(KeyWatch.class);

	private final List<TypedMap<?, ?>> maps;

	private volatile Consumer<Boolean> listener = (usable) -> {
	};

	private volatile @Nullable String problem;

	/**
	 * The guards to ask after the next command. While a key type differs, any command may
	 * empty that map, or add its first entry.
	 */
	private List<KeyGuard> due = List.of();

	KeyWatch(List<TypedMap<?, ?>> maps) {
		this.maps = maps;
	}

	/** Set the listener that learns whether this release can use all its maps. */
	public void onChange(Consumer<Boolean> usable) {
		this.listener = usable;
	}

	/** Return why this release cannot use a map, if it cannot. Any thread may ask. */
	public @Nullable String problem() {
		return this.problem;
	}

	public void onStatusChanged() {
		this.due = this.maps.stream().map(TypedMap::keyGuard).toList();
	}

	public boolean isDue() {
		return !this.due.isEmpty();
	}

	public void check(StateView applied) {
		this.due = this.due.stream().filter((guard) -> guard.differsFrom(applied)).toList();
		String found = this.due.stream()
			.map(KeyGuard::appliedProblem)
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
		if (!Objects.equals(found, this.problem)) {
			this.problem = found;
			this.listener.accept(found == null);
			if (found != null) {
				logger.error(found);
			}
		}
	}

}
