package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.FeedEvent;
import dev.viewstamped.MapChange;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.event.Feeds.AdvanceFeed;
import dev.viewstamped.internal.feature.event.Feeds.RestartFeed;
import dev.viewstamped.internal.feature.event.Outbox.FindNext;
import dev.viewstamped.internal.feature.event.Outbox.Handled;
import dev.viewstamped.internal.feature.event.Outbox.Next;
import dev.viewstamped.internal.feature.event.OutboxOperations.DiscardEvents;
import dev.viewstamped.internal.feature.layout.StandardLayout;
import dev.viewstamped.internal.feature.maintenance.DropCommands;
import dev.viewstamped.internal.feature.maintenance.Job;
import dev.viewstamped.internal.feature.maintenance.MaintenanceCommands;
import dev.viewstamped.internal.feature.maintenance.MaintenanceCommands.RunBatch;
import dev.viewstamped.internal.handler.BeanMethod;
import dev.viewstamped.internal.handler.execution.ChangeListener;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.thread.GroupThreads;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.Mockito.mock;

/**
 * Tests what commands store for the feed of a map.
 */
class FeedsTests {

	private static final Duration SHORT = Duration.ofNanos(1);

	private static final RunBatch EXPIRE = new RunBatch(new Job(Job.Kind.EXPIRY, "notes", ""), 100);

	private Notes notes = new Notes();

	private ServiceReplica primary = start(new Changes());

	private long opNumber;

	@Test
	void eachChangeTellsItsCause() {
		change((map) -> map.put("a", "1"));
		change((map) -> map.put("a", "1"));
		change((map) -> map.put("a", "2", SHORT));
		run(EXPIRE);
		change((map) -> map.put("b", "3"));
		change(ReplicatedMap::clear);
		assertThat(received()).containsExactly("COMMAND a null>1 change", "COMMAND a 1>2 change",
				"EXPIRY a 2>null null", "COMMAND b null>3 change", "COMMAND b 3>null change");
	}

	@Test
	void migrationIsACause() {
		change((map) -> map.put("a", "1"));
		received();
		this.notes = new Notes();
		this.notes.declare = (map) -> map.migrate("longer", 1, (_, value) -> value + "0");
		replace(new Changes(), this.primary.service().snapshot());
		run(new RunBatch(new Job(Job.Kind.MIGRATION, "notes", "longer"), 100));
		assertThat(received()).containsExactly("MIGRATION a 1>10 null");
	}

	@Test
	void renewalOfAnExpiredEntryIsItsExpiryAndAnAdditionForEveryKindOfListener() {
		List<MapChange<String, String>> applied = new ArrayList<>();
		this.primary.service().changes().listen(this.notes.map(), new ChangeListener<>() {

			@Override
			public void onChange(Change<String, String> change) {
				applied.add(change);
			}

			@Override
			public void onRestore() {
			}

		});
		change((map) -> map.put("a", "1", SHORT));
		change((map) -> map.putIfAbsent("a", "1"));
		assertThat(applied).map(FeedsTests::describe)
			.containsExactly("COMMAND a null>1 null", "EXPIRY a 1>null null", "COMMAND a null>1 null");
		List<UUID> ids = pending().stream().map((event) -> event.kept().id()).toList();
		assertThat(ids).doesNotHaveDuplicates().isEqualTo(applied.stream().map(MapChange::id).toList());
		assertThat(received()).containsExactly("COMMAND a null>1 change", "EXPIRY a 1>null null",
				"COMMAND a null>1 change");
	}

	@Test
	void textThatLooksLikeTheFormatStaysText() {
		String text = "é😀\",\"before\":null,\"after\":}\n";
		change((map) -> map.put(text, text));
		change((map) -> map.put(text, "null"));
		assertThat(received()).containsExactly("COMMAND %1$s null>%1$s change".formatted(text),
				"COMMAND %1$s %1$s>null change".formatted(text));
	}

	@Test
	void failedCommandStoresNothing() {
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> change((map) -> {
			map.put("a", "1");
			throw new IllegalArgumentException();
		}));
		assertThat(received()).isEmpty();
	}

	@Test
	void feedStartsOnlyWithProtocol2() {
		this.primary = start(new WithExisting());
		this.primary.protocol = 1;
		change((map) -> map.put("a", "1"));
		assertThat(advance()).isFalse();
		assertThat(this.primary.service().snapshot().mapNames()).doesNotContain(Feeds.PROGRESS, "vr.outbox");
		this.primary.protocol = 2;
		assertThat(receivedInTheEnd()).containsExactly("EXISTING_STARTED", "EXISTING a null>1 null", "EXISTING_ENDED");
	}

	@Test
	void existingEntriesPauseAtASmallBacklogAndNeverOvertakeAChange() {
		replace(null, Snapshot.EMPTY);
		change((map) -> IntStream.range(100, 400).forEach((i) -> map.put("k" + i, "old")));
		change((map) -> map.put("k200", "expired", SHORT));
		replace(new WithExisting(), this.primary.service().snapshot());
		this.primary.quotaBytes = 2_000_000;
		while (advance()) {
			assertThat(pending()).hasSizeLessThan(100);
		}
		change((map) -> {
			map.put("k399", "new");
			map.remove("k398");
		});
		replace(new WithExisting(), this.primary.service().snapshot());
		List<String> received = receivedInTheEnd();
		assertThat(received).startsWith("EXISTING_STARTED")
			.endsWith("EXISTING k397 null>old null", "EXISTING k399 null>new null", "EXISTING_ENDED")
			.contains("COMMAND k399 old>new change")
			.noneMatch((line) -> line.contains("k200"))
			.doesNotHaveDuplicates()
			.hasSize(302);
	}

	@Test
	void primaryWithoutTheFeedLeavesAGapIfItChangesTheMap() {
		this.primary = start(new WithExisting());
		receivedInTheEnd();
		replace(null, this.primary.service().snapshot());
		change((_) -> {
		});
		replace(new WithExisting(), this.primary.service().snapshot());
		assertThat(receivedInTheEnd()).isEmpty();

		replace(null, this.primary.service().snapshot());
		change((map) -> map.put("a", "1"));
		replace(new WithExisting(), this.primary.service().snapshot());
		change((map) -> map.put("b", "2"));
		assertThat(receivedInTheEnd()).containsExactly("GAP", "EXISTING_STARTED", "COMMAND b null>2 change",
				"EXISTING a null>1 null", "EXISTING b null>2 null", "EXISTING_ENDED");
	}

	@Test
	void droppingTheMapLeavesAGap() {
		change((map) -> map.put("a", "1"));
		received();
		ServiceReplica withoutTheMap = ServiceReplica.withBeans((replica) -> {
			outboxOf(replica).register(List.of());
			return List.of(new DropCommands(replica.maps(), maintenanceOf(replica)));
		});
		withoutTheMap.service().restore(this.opNumber, this.primary.service().snapshot());
		withoutTheMap.run(++this.opNumber, new DropCommands.DropMap("notes", 10));
		replace(new Changes(), withoutTheMap.service().snapshot());
		assertThat(receivedInTheEnd()).containsExactly("GAP");
	}

	@Test
	void returnToAnEarlierStateIsAGap() {
		change((map) -> map.put("a", "1"));
		received();
		Snapshot state = this.primary.service().snapshot();
		replace(new Changes(), state.without((map) -> !StandardLayout.DEFAULT.survivesRestore(map)));
		assertThat(receivedInTheEnd()).as("after a restore").containsExactly("GAP");
		replace(new Changes(), state.without(StandardLayout.DEFAULT::grantsAccess));
		assertThat(receivedInTheEnd()).as("after a forced recovery").containsExactly("GAP");
	}

	@Test
	void operatorDiscardsTheChangesAndAsksForTheExistingEntries() {
		change((map) -> map.put("a", "1"));
		run(new DiscardEvents("copy"));
		assertThat(receivedInTheEnd()).containsExactly("GAP");
		run(new RestartFeed("copy"));
		assertThat(receivedInTheEnd()).containsExactly("EXISTING_STARTED", "EXISTING a null>1 null", "EXISTING_ENDED");
	}

	@Test
	void fullOutboxRefusesTheMapsCommandsAndItsExpiries() {
		String value = "x".repeat(10_000);
		change((map) -> IntStream.range(0, 40).forEach((i) -> map.put("old" + i, value, SHORT)));
		received();
		this.primary.quotaBytes = 4_000_000;
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> IntStream.range(0, 100).forEach((i) -> change((map) -> map.put("k" + i, value))))
			.withMessageContaining("'outbox' share");
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> {
			run(EXPIRE);
			run(EXPIRE);
		});
		List<String> received = received();
		run(EXPIRE);
		received.addAll(received());
		run(EXPIRE);
		received.addAll(received());
		assertThat(received).filteredOn((line) -> line.startsWith("EXPIRY")).hasSize(40);
	}

	private ServiceReplica start(@Nullable Object listener) {
		return ServiceReplica.withBeans((replica) -> {
			this.notes.map = replica.maps().map("notes", String.class, String.class);
			this.notes.declare.accept(this.notes.map());
			OutboxListeners outbox = outboxOf(replica);
			outbox.register(
					BeanMethod
						.find((listener != null) ? List.of(CandidateBean.of("listener", listener)) : List.of(),
								ReplicatedEventListener.class, "a listener")
						.stream()
						.map(ListenerMethod::new)
						.toList());
			List<Object> beans = new ArrayList<>(outbox.handlers());
			beans.addAll(List.of(this.notes, maintenanceOf(replica)));
			return beans;
		});
	}

	private static OutboxListeners outboxOf(ServiceReplica replica) {
		return new OutboxListeners(replica.service(), replica.events(), 1, mock(VrOperations.class),
				mock(ReplicatedLocks.class), () -> false, new GroupThreads());
	}

	private static MaintenanceCommands maintenanceOf(ServiceReplica replica) {
		return new MaintenanceCommands(replica.maps(), Long.MAX_VALUE, () -> 0);
	}

	/** Continue with a primary that has the given listener and state. */
	private void replace(@Nullable Object listener, Snapshot state) {
		this.primary = start(listener);
		this.primary.service().restore(this.opNumber, state);
	}

	private <R> @Nullable R run(Command<R> command) {
		return this.primary.run(++this.opNumber, command);
	}

	private void change(Consumer<ReplicatedMap<String, String>> change) {
		this.notes.next = change;
		run(new ChangeNotes());
	}

	private boolean advance() {
		return Boolean.TRUE.equals(run(new AdvanceFeed("copy")));
	}

	private List<Next> pending() {
		return Objects.requireNonNull(this.primary.query(new FindNext(Outbox.first("copy"))));
	}

	private List<String> received() {
		List<String> lines = new ArrayList<>();
		for (List<Next> page = pending(); !page.isEmpty(); page = pending()) {
			for (Next event : page) {
				lines.add(describe(FeedFormat.decode(Objects.requireNonNull(this.primary.maps().find("notes")),
						event.key().opNumber(), event.kept().event())));
			}
			run(new Handled(page.getLast().key()));
		}
		return lines;
	}

	private List<String> receivedInTheEnd() {
		List<String> lines = received();
		while (advance()) {
			lines.addAll(received());
		}
		return lines;
	}

	private static String describe(Object event) {
		return (event instanceof MapChange<?, ?> change) ? "%s %s %s>%s %s".formatted(change.cause(), change.key(),
				change.before(), change.after(), change.command()) : ((FeedEvent) event).kind().name();
	}

	record ChangeNotes() implements Command<Void> {
	}

	static class Notes {

		private transient @Nullable ReplicatedMap<String, String> map;

		private transient Consumer<ReplicatedMap<String, String>> declare = (_) -> {
		};

		private transient Consumer<ReplicatedMap<String, String>> next = this.declare;

		ReplicatedMap<String, String> map() {
			return Objects.requireNonNull(this.map);
		}

		@ReplicatedCommand("change")
		void change(ChangeNotes command) {
			this.next.accept(map());
		}

	}

	static class Changes {

		@ReplicatedEventListener(map = "notes", delivery = Delivery.ONE_INSTANCE, id = "copy")
		void on(MapChange<String, String> change) {
		}

	}

	static class WithExisting {

		@ReplicatedEventListener(map = "notes", delivery = Delivery.ONE_INSTANCE, id = "copy", includeExisting = true)
		void on(List<? extends MapChange<String, String>> changes) {
		}

	}

}
