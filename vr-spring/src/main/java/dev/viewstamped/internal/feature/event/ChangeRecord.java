package dev.viewstamped.internal.feature.event;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.EventContext;
import dev.viewstamped.internal.handler.execution.ChangeListener.Change;
import org.jspecify.annotations.Nullable;

/**
 * Entry in the listeners' in-memory ring buffer: either one committed map change, or all
 * events that one command published. Events are stored as a change to an internal map.
 * They are deserialized on first use, and all listeners receive the same objects.
 */
final class ChangeRecord {

	private final Change<?, ?> change;

	/** The name of the map, copied from the change to save a memory access. */
	private final String map;

	private final int bytes;

	private volatile @Nullable List<Published> events;

	ChangeRecord(Change<?, ?> change) {
		this.change = change;
		this.map = change.map();
		this.bytes = change.bytes();
	}

	String map() {
		return this.map;
	}

	int bytes() {
		return this.bytes;
	}

	Change<?, ?> change() {
		return this.change;
	}

	/**
	 * Return the events that the command published, if this is a change to
	 * {@link EventPublisher#MAP}.
	 */
	List<Published> events() {
		List<Published> cached = this.events;
		if (cached == null) {
			cached = new ArrayList<>();
			if (this.change.after() instanceof Publication all) {
				for (int i = 0; i < all.events().size(); i++) {
					cached.add(new Published(all.events().get(i),
							new EventContext(all.opNumber(), EventPublisher.idOf(all, i), this.change.group())));
				}
			}
			this.events = cached;
		}
		return cached;
	}

	/**
	 * A published event.
	 */
	static final class Published {

		private final Publication.Event event;

		private final EventContext context;

		private volatile @Nullable Object value;

		private Published(Publication.Event event, EventContext context) {
			this.event = event;
			this.context = context;
		}

		@Nullable Class<?> type(EventPublisher publisher) {
			return publisher.classOf(this.event);
		}

		EventContext context() {
			return this.context;
		}

		/**
		 * Return the deserialized event.
		 * @param type the parameter type of the listener
		 */
		Object value(EventPublisher publisher, Class<?> type) {
			Object cached = this.value;
			if (cached == null) {
				cached = publisher.read(type, this.event);
				this.value = cached;
			}
			return cached;
		}

	}

}
