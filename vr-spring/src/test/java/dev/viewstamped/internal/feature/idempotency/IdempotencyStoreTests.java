package dev.viewstamped.internal.feature.idempotency;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.CallerPrincipal;
import dev.viewstamped.CallerPrincipal.Kind;
import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.IdempotencyKeyReusedException;
import dev.viewstamped.InvalidIdempotencyKeyException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.internal.feature.event.EventPublisher;
import dev.viewstamped.internal.feature.maintenance.Job;
import dev.viewstamped.internal.feature.maintenance.MaintenanceCommands;
import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.template.VrTemplate;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link IdempotencyStore}.
 */
@SuppressWarnings("NullAway")
class IdempotencyStoreTests {

	private static final CallerPrincipal ANN = user(Kind.FULL, "ann");

	private final PayloadMapper mapper = new PayloadMapper();

	/** The ID that each execution of the handler has seen. */
	private final List<UUID> runs = new ArrayList<>();

	private final List<UUID> eventIds = new ArrayList<>();

	private ServiceReplica replica = replica();

	private long opNumber;

	private ServiceReplica replica() {
		ServiceReplica created = ServiceReplica.withBeans((self) -> List.of(new Payments(self.maps(), this.runs),
				new MaintenanceCommands(self.maps(), Long.MAX_VALUE, () -> 0)));
		created.events()
			.observe((command, published, index) -> this.eventIds.add(EventPublisher.idOf(published, index)));
		return created;
	}

	@Test
	void replayReturnsTheFirstResultAndChangesNothing() {
		assertThat(send(new Pay("a", 5))).isEqualTo(5);
		assertThat(send(new Pay("b", 1))).isEqualTo(6);
		byte[] entry = this.replica.execute(++this.opNumber, new Pay("a", 5));
		byte[] reply = this.replica.apply(this.opNumber, entry);
		assertThat(this.replica.decode(new Pay("a", 5), reply)).isEqualTo(5);
		assertThat(entry).isEqualTo(new WriteSetWriter("payments.pay", reply).toByteArray());
		assertThat(this.runs).hasSize(2);
		assertThat(store().replays()).isEqualTo(1);
		assertThat(store().keys()).isEqualTo(2);
	}

	@Test
	void duplicateOfAnUncommittedCallDoesNotRun() {
		byte[] first = this.replica.execute(1, new Pay("a", 5));
		byte[] second = this.replica.execute(2, new Pay("a", 5));
		assertThat(this.replica.apply(1, first)).isEqualTo(this.replica.apply(2, second));
		assertThat(this.runs).hasSize(1);
	}

	@Test
	void retryOfALostEntryRunsWithTheSameId() {
		this.replica.execute(++this.opNumber, new Pay("a", 5));
		this.replica = replica();
		assertThat(send(new Pay("a", 5))).isEqualTo(5);
		assertThat(this.runs).containsExactly(this.runs.get(0), this.runs.get(0));
	}

	@Test
	void keySurvivesARestart() {
		send(new Pay("a", 5));
		Snapshot state = this.replica.service().snapshot();
		long sizeBytes = store().sizeBytes();
		this.replica = replica();
		this.replica.service().restore(this.opNumber, state);
		assertThat(store().sizeBytes()).isPositive().isEqualTo(sizeBytes);
		assertThat(send(new Pay("a", 5))).isEqualTo(5);
		assertThat(this.runs).hasSize(1);
	}

	@Test
	void failureIsNotRemembered() {
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> send(new Pay("a", -1)));
		assertThat(store().keys()).isZero();
		assertThat(send(new Pay("a", 5))).isEqualTo(5);
	}

	@Test
	void callThatTheQuotaRefusesIsNotRemembered() {
		this.replica.quotaBytes = 100;
		assertRejected(Reason.STATE_FULL, () -> send(new Pay("a", 5)));
		assertThat(store().keys()).isZero();
	}

	@Test
	void sameKeyWithOtherArgumentsIsAnErrorThatKeepsTheFirstResult() {
		send(new Pay("a", 5));
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> send(new Pay("a", 6)))
			.withCauseInstanceOf(IdempotencyKeyReusedException.class);
		assertThat(send(new Pay("a", 5))).isEqualTo(5);
		assertThat(this.runs).hasSize(1);
	}

	@Test
	void nullMeansNoKey() {
		send(new Pay(null, 5));
		assertThat(send(new Pay(null, 5))).isEqualTo(10);
		assertThat(this.runs).doesNotHaveDuplicates();
		assertThat(store().keys()).isZero();
	}

	@Test
	void primaryChecksTheKeyOfACallerThatDidNot() {
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(() -> send(new Pay(" ", 5)))
			.withCauseInstanceOf(InvalidIdempotencyKeyException.class);
		assertThat(this.runs).isEmpty();
	}

	@Test
	void keyBelongsToTheCommandWhateverNameItIsSentBy() {
		UUID key = UUID.randomUUID();
		send(new Pay(key.toString(), 5));
		send("Pay", CallEnvelope.EMPTY, new Pay(key.toString(), 5));
		assertThat(this.runs).hasSize(1);
		send("Refund", CallEnvelope.EMPTY, new Refund(key, 5));
		send("Refund", CallEnvelope.EMPTY, new Refund(key, 5));
		assertThat(this.runs).hasSize(2).doesNotHaveDuplicates();
	}

	@Test
	void keyBelongsToTheUser() {
		Stream
			.of(ANN, user(Kind.FULL, "bob"), CallerPrincipal.NONE, user(Kind.FULL, ""),
					user(Kind.ANONYMOUS, "anonymousUser"), user(Kind.FULL, "anonymousUser"))
			.forEach((user) -> send(user, Map.of()));
		assertThat(send(user(Kind.REMEMBERED, "ann"), Map.of())).isEqualTo(1);
		assertThat(this.runs).hasSize(6).doesNotHaveDuplicates();
	}

	@Test
	void onlyDeclaredHeadersAreScope() {
		assertThat(send(ANN, Map.of("tenant", "x", "request", "1"))).isEqualTo(1);
		assertThat(send(ANN, Map.of("tenant", "x", "request", "2"))).isEqualTo(1);
		assertThat(send(ANN, Map.of("tenant", "y"))).isEqualTo(2);
		assertThat(send(ANN, Map.of("tenant", ""))).isEqualTo(3);
		assertThat(send(ANN, Map.of())).isEqualTo(4);
	}

	@Test
	void idOfAKeyNeverChanges() {
		send(ANN, Map.of("tenant", "x"));
		assertThat(this.runs.get(0)).hasToString("59aa7f51-5e0f-827a-b732-fa2a2500b47d");
	}

	@Test
	void expiredKeyRunsAgainWithTheSameIdButNewEventIds() {
		send(new Pay("a", 5));
		this.replica.clockOffsetNanos = Duration.ofHours(24).minusMillis(1).toNanos();
		assertThat(send(new Pay("a", 5))).isEqualTo(5);
		this.replica.clockOffsetNanos = Duration.ofHours(24).toNanos();
		assertThat(send(new Pay("a", 2))).isEqualTo(7);
		assertThat(this.runs).containsExactly(this.runs.get(0), this.runs.get(0));
		assertThat(this.eventIds).hasSize(2).doesNotHaveDuplicates();
	}

	@Test
	void fullStoreRefusesNewKeysUntilOldOnesExpire() {
		this.replica.quotaBytes = 4000;
		while (store().sizeBytes() < 1000) {
			send(new Pay("key" + this.runs.size(), 1));
		}
		int accepted = this.runs.size();
		assertRejected(Reason.BUSY, () -> send(new Pay("new", 1)));
		assertThat(send(new Pay("key0", 1))).isEqualTo(1);
		assertThat(this.runs).hasSize(accepted);
		assertThat(store().refusals()).isEqualTo(1);
		assertThat(send(new Pay(null, 1))).isEqualTo(accepted + 1);
		this.replica.clockOffsetNanos = Duration.ofHours(25).toNanos();
		this.replica.run(++this.opNumber,
				new MaintenanceCommands.RunBatch(new Job(Job.Kind.EXPIRY, IdempotencyStore.MAP, ""), 100));
		assertThat(store().sizeBytes()).isZero();
		assertThat(send(new Pay("new", 1))).isEqualTo(accepted + 2);
	}

	@Test
	void keyIsAnOrdinaryArgumentOfATimer() {
		send(new Pay("a", 5));
		this.replica.run(++this.opNumber, new PayTwiceLater("a"));
		this.opNumber++;
		this.replica.runTimer(++this.opNumber);
		this.replica.runTimer(++this.opNumber);
		assertThat(this.runs).hasSize(3).doesNotHaveDuplicates();
		assertThat(store().keys()).isEqualTo(1);
	}

	@Test
	void callerSendsNoInvalidKey() {
		VrTemplate template = this.replica.template(mock(VrClient.class), Duration.ofSeconds(5));
		for (Command<?> invalid : List.of(new Pay("", 5), new Pay("a".repeat(256), 5), new Refund(null, 5))) {
			assertThatExceptionOfType(InvalidIdempotencyKeyException.class).isThrownBy(() -> template.execute(invalid))
				.withMessageContaining("'key'");
		}
	}

	@Test
	void keyIsKeptForTheLongerRetentionOfTheCallerAndThePrimary() {
		List<Duration> promised = Arrays.asList(Duration.ofMinutes(1), Duration.ofMinutes(10), null,
				Duration.ofDays(7));
		List<Duration> kept = List.of(Duration.ofMinutes(10), Duration.ofMinutes(10), Duration.ofDays(1),
				Duration.ofDays(7));
		for (int i = 0; i < kept.size(); i++) {
			CallEnvelope envelope = CallEnvelope.EMPTY
				.withKey((promised.get(i) != null) ? new CallEnvelope.Retention(promised.get(i), i == 3) : null);
			Hold hold = new Hold("key-" + i);
			send("Hold", envelope, hold);
			this.replica.clockOffsetNanos += kept.get(i).minusSeconds(30).toNanos();
			send("Hold", envelope, hold);
			assertThat(this.runs).hasSize(2 * i + 1);
			this.replica.clockOffsetNanos += Duration.ofMinutes(1).toNanos();
			send("Hold", envelope, hold);
			assertThat(this.runs).hasSize(2 * i + 2);
		}
	}

	@Test
	void onlyACallThatNeedsALongerRetentionHasANameThatEarlierReleasesRefuse() {
		for (boolean required : List.of(true, false)) {
			byte[] payload = payload("Hold",
					CallEnvelope.EMPTY.withKey(new CallEnvelope.Retention(Duration.ofDays(7), required)),
					new Hold("a"));
			assertThat(new String(payload, StandardCharsets.ISO_8859_1).contains("+Hold")).isEqualTo(required);
			assertThat(PayloadMapper.nameIn(payload)).isEqualTo("Hold");
		}
	}

	@Test
	void retentionWithoutAUnitIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.mapper.typeOf(HandlerKind.COMMAND, Unitless.class))
			.withMessageContaining("'86400'");
	}

	@Test
	void releaseWithoutTheAnnotationDoesNotRunACallWithAKey() {
		CallEnvelope keyed = CallEnvelope.EMPTY.withKey(null);
		assertThat(
				this.replica.service().calls().canDecodeFully(payload("PayTwiceLater", keyed, new PayTwiceLater("a"))))
			.isFalse();
		assertThat(this.replica.service().calls().canDecodeFully(payload("Pay", keyed, new Pay("a", 1)))).isTrue();
		assertRejected(Reason.UNKNOWN_COMMAND, () -> send("PayTwiceLater", keyed, new PayTwiceLater("a")));
		assertRejected(Reason.UNKNOWN_COMMAND, () -> send("Pay", keyed, new Pay(null, 1)));
	}

	@Test
	void replayOfAResultThatThisReleaseCannotReadIsNoFailure() {
		ServiceReplica first = new ServiceReplica((state) -> new Object() {

			@ReplicatedCommand("bill")
			Paid bill(@IdempotencyKey String key) {
				return new Paid(250);
			}

		});
		ServiceReplica renamed = new ServiceReplica((state) -> new Object() {

			@ReplicatedCommand("bill")
			Receipt bill(@IdempotencyKey String key) {
				return new Receipt(250);
			}

		});
		byte[] call = this.mapper.encode("bill", this.mapper.typeOf(HandlerKind.COMMAND, Bill.class), new Bill("a"));
		first.commit(1, call);
		renamed.service().restore(1, first.service().snapshot());
		assertThat(this.mapper.failureIn(renamed.commit(2, call))).isNull();
	}

	@Test
	void misuseFailsTheStart() {
		assertInvalid("a query changes nothing", new Object() {
			@ReplicatedQuery("find")
			void find(@IdempotencyKey String key) {
			}
		});
		assertInvalid("both 'one' and 'two'", new Object() {
			@ReplicatedCommand("pay")
			void pay(@IdempotencyKey String one, @IdempotencyKey UUID two) {
			}
		});
		assertInvalid("'key' has the type long", new Object() {
			@ReplicatedCommand
			void pay(Numbered command) {
			}
		});
		assertInvalid("Move the annotation to a component", new Object() {
			@ReplicatedCommand
			void pay(@IdempotencyKey PayTwiceLater command) {
			}
		});
		assertInvalid("has no effect inside", new Object() {
			@ReplicatedCommand("pay")
			void pay(Form form) {
			}
		});
	}

	private static void assertInvalid(String message, Object bean) {
		assertThatExceptionOfType(StartupException.class).isThrownBy(() -> new ServiceReplica((state) -> bean))
			.withMessageContaining(message);
	}

	private static void assertRejected(Reason reason, ThrowingCallable call) {
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(call)
			.extracting(CommandRejectedException::getReason)
			.isEqualTo(reason);
	}

	private IdempotencyStore store() {
		return this.replica.idempotency();
	}

	private Integer send(Pay command) {
		return send("payments.pay", CallEnvelope.EMPTY, command);
	}

	private Integer send(CallerPrincipal user, Map<String, String> headers) {
		return send("payments.pay", CallEnvelope.of(user, headers, Map.of()).withKey(null), new Pay("a", 1));
	}

	private <R> R send(String name, CallEnvelope envelope, Command<R> command) {
		return this.replica.decode(command, this.replica.commit(++this.opNumber, payload(name, envelope, command)));
	}

	private byte[] payload(String name, CallEnvelope envelope, Command<?> command) {
		return this.mapper.encode(envelope, name, this.mapper.typeOf(HandlerKind.COMMAND, command.getClass()), command);
	}

	private static CallerPrincipal user(Kind kind, String name) {
		return new CallerPrincipal(kind, name, List.of());
	}

	record Pay(@IdempotencyKey(scopeHeaders = "tenant") @Nullable String key, int cents) implements Command<Integer> {
	}

	record Hold(@IdempotencyKey(retention = "10m") String key) implements Command<Void> {
	}

	record Unitless(@IdempotencyKey(retention = "86400") String key) implements Command<Void> {
	}

	record Refund(@IdempotencyKey UUID key, int cents) implements Command<Void> {
	}

	record PayTwiceLater(String key) implements Command<Void> {
	}

	record Paid(int cents) {
	}

	record Receipt(int amount) {

	}

	record Bill(String key) implements Command<Void> {

	}

	record Numbered(@IdempotencyKey long key) implements Command<Void> {
	}

	record Form(@IdempotencyKey String key) {
	}

	static class Payments {

		private final ReplicatedValue<Integer> total;

		private final transient List<UUID> runs;

		Payments(ReplicatedState state, List<UUID> runs) {
			this.total = state.value("total", Integer.class, 0);
			this.runs = runs;
		}

		@ReplicatedCommand("payments.pay")
		int pay(Pay command, CommandContext context) {
			this.runs.add(context.id());
			Assert.isTrue(command.cents() > 0, "The amount must be positive");
			this.total.set(this.total.get() + command.cents());
			context.publish(new Paid(command.cents()));
			return this.total.get();
		}

		@ReplicatedCommand
		void hold(Hold command, CommandContext context) {
			this.runs.add(context.id());
		}

		@ReplicatedCommand
		void refund(Refund command, CommandContext context) {
			this.runs.add(context.id());
		}

		@ReplicatedCommand
		void payTwiceLater(PayTwiceLater command, CommandContext context) {
			context.schedule(context.time(), new Pay(command.key(), 5));
			context.schedule(context.time(), new Pay(command.key(), 5));
		}

	}

}
