package dev.viewstamped.internal.feature.event;

import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import dev.viewstamped.internal.feature.event.Publication.Event;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.execution.CallContext;
import dev.viewstamped.internal.handler.execution.CallIds;
import dev.viewstamped.internal.handler.execution.Publisher;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.json.check.RoundTripCheck;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.spi.LibraryEvent;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

/**
 * Publishes the events of commands through the replicated state. The events are thus part
 * of the command's log entry, and are committed or discarded together with its other
 * changes. The state holds only the events of the last publishing command, and the
 * {@link ChangeFeed} reports them on every replica.
 */
public final class EventPublisher implements Publisher {

	/** Name of the replicated map whose changes are the published events. */
	public static final String MAP = "vr.events";

	private final TypedMap<String, Publication> map;

	private final PayloadMapper mapper;

	private final Map<Class<?>, ValueCodec<Object>> codecs = new ConcurrentHashMap<>();

	private final EventTypes types = new EventTypes();

	private volatile Observer observer = (_, _, _) -> {
	};

	private EventPublisher(ReplicatedMaps maps, PayloadMapper mapper) {
		this.map = (TypedMap<String, Publication>) maps.map(MAP, String.class, Publication.class);
		this.mapper = mapper;
	}

	/**
	 * Install a publisher in a service, which must not have started yet.
	 */
	public static EventPublisher plugInto(ServiceStateMachine service) {
		EventPublisher publisher = new EventPublisher(service.maps(), service.mapper());
		service.plugins().setPublisher(publisher);
		return publisher;
	}

	public void observe(Observer newObserver) {
		this.observer = newObserver;
	}

	@Override
	public Consumer<Object> open(CallContext command) {
		Publication all = new Publication(command.localOpNumber(), command.uniqueId(), new ArrayList<>(1));
		return (event) -> publish(command, all, write(event));
	}

	private void publish(CallContext command, Publication all, Event event) {
		// One put would do, as the value is serialized only when the command ends. It is
		// repeated because put() rejects calls from outside the command's thread
		this.map.put("", all);
		command.work().held().addEvent(event.json().getBytes(StandardCharsets.UTF_8).length);
		all.events().add(event);
		this.observer.published(command, all, all.events().size() - 1);
	}

	/**
	 * Return the ID of an event.
	 * @param publication the events of a command
	 * @param index the index of the event
	 * @return the ID, which is the same on every instance
	 */
	public static UUID idOf(Publication publication, int index) {
		return CallIds.derive(publication.command(), index);
	}

	private Event write(Object event) {
		Class<?> type = (event instanceof Enum<?> constant) ? constant.getDeclaringClass() : event.getClass();
		try {
			return new Event(this.types.nameOf(type),
					new String(codec(type).encode(event, RoundTripCheck.Purpose.READ), StandardCharsets.UTF_8),
					type.getName());
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException("%s cannot be published: %s".formatted(type.getName(), ex.getMessage()),
					ex);
		}
	}

	@Nullable Class<?> classOf(Event event) {
		return this.types.classOf(event);
	}

	/**
	 * Deserialize an event for a listener.
	 * @param type the parameter type of the listener
	 * @param event the event
	 * @return a new instance of the event's own class if that is a known subtype, or else
	 * of the parameter type
	 * @throws IllegalArgumentException if this release cannot read the event
	 */
	Object read(Class<?> type, Event event) {
		return codecFor(type, event).decode(event.json().getBytes(StandardCharsets.UTF_8));
	}

	private ValueCodec<Object> codecFor(Class<?> type, Event event) {
		Class<?> own = classOf(event);
		Class<?> target = (own != null && type.isAssignableFrom(own)) ? own : type;
		Assert.isTrue(target == own || (target != Object.class && !Modifier.isAbstract(target.getModifiers())),
				() -> "This release has no subtype of %s for the event '%s' (%s). Deploy a release that has it"
					.formatted(type.getName(), event.type(), event.className()));
		return codec(target);
	}

	/**
	 * Register the parameter type of a listener.
	 * @throws IllegalArgumentException if events of this type cannot be deserialized, or
	 * if another class has the same name
	 */
	void register(Class<?> type) {
		this.types.register(type).forEach(this::codec);
	}

	private ValueCodec<Object> codec(Class<?> type) {
		return this.codecs.computeIfAbsent(type, (key) -> ValueCodec.of(key,
				LibraryEvent.class.isAssignableFrom(key) ? this.mapper.json() : this.mapper.applicationJson()));
	}

	/**
	 * Callback that is notified of events from within the command that publishes them.
	 */
	@FunctionalInterface
	public interface Observer {

		/**
		 * Called when a command publishes an event.
		 * @param command the context of the command
		 * @param published all events that the command has published so far
		 * @param index the index of the new event
		 */
		void published(CallContext command, Publication published, int index);

	}

}
