package dev.viewstamped.internal.service.template;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.Query;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.replica.port.ReadableState;
import dev.viewstamped.internal.protocol.state.StateShares;
import dev.viewstamped.ReadToken;
import dev.viewstamped.internal.service.execution.ServiceStateMachine;
import dev.viewstamped.internal.service.handler.HandlerCost;
import dev.viewstamped.internal.service.handler.HandlerKind;
import dev.viewstamped.internal.service.handler.HandlerRegistry;
import dev.viewstamped.internal.service.handler.MessageType;
import dev.viewstamped.internal.service.handler.PayloadMapper;
import dev.viewstamped.internal.service.map.ReplicatedMaps;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link TypedQuery} in the process of a replica.
 */
class TypedQueryTests {

	private static final UUID GROUP = new UUID(1, 2);

	private final PayloadMapper mapper = new PayloadMapper();

	private final DefaultListableBeanFactory beanFactory = new DefaultListableBeanFactory();

	private final HandlerRegistry registry = new HandlerRegistry(this.beanFactory, this.mapper);

	private final ReplicatedMaps maps = new ReplicatedMaps();

	private final ServiceStateMachine service = new ServiceStateMachine(this.registry, this.mapper, this.maps, 1 << 20,
			StateShares.DEFAULT, () -> 0);

	@BeforeEach
	void start() {
		this.beanFactory.registerSingleton("echo", new Echo(this.maps));
		this.registry.afterSingletonsInstantiated();
		// Until it is known how quick they are, only the replica answers them
		for (Object query : List.of(new Text("a"), new Texts(List.of("a")), new Refuse("a"))) {
			while (!this.service.isLeftToCallers(query.getClass())) {
				this.service.query(query(query).payload());
			}
		}
	}

	@Test
	void handlerGetsAQueryThatNeverChangesAsItIsAndSoDoesItsCallerTheResult() {
		Text text = new Text("a");
		QueryResponse answer = answer(text);
		QueryResult<Text> result = answer.result();
		assertThat(result.value()).isSameAs(text);
		assertThat(result.opNumber()).isEqualTo(9);
		assertThat(result.token()).isEqualTo(new ReadToken(GROUP, 3, 9).encode());
	}

	@Test
	void queryWithSomethingThatMayChangeIsACopy() {
		List<String> texts = Arrays.asList("a", "b");
		QueryResponse answer = answer(new Texts(texts));
		texts.set(0, "changed");
		assertThat(answer.result().value()).isEqualTo(List.of("a", "b")).isNotSameAs(texts);
	}

	@Test
	void longTextTravelsAsBytesAndDoesNotWaitForAState() {
		Text text = new Text("a".repeat(5000));
		assertThat(query(text).isLeftToCallers()).isFalse();
		assertThat(answer(text).result().value()).isEqualTo(text).isNotSameAs(text);
		assertThat(query(new Text("a")).isLeftToCallers()).isTrue();
	}

	@Test
	void failureIsThatOfAReplica() {
		QueryResponse here = answer(new Refuse("a"));
		assertThatExceptionOfType(CommandFailedException.class).isThrownBy(here::result)
			.withMessageContaining("not a")
			.satisfies((ex) -> {
				TypedQuery query = query(new Refuse("a"));
				byte[] result = this.service.query(query.payload());
				QueryResponse there = query.answered(new QueryReply(GROUP, GROUP, 1, 3, 4, 9, result));
				assertThatExceptionOfType(CommandFailedException.class).isThrownBy(there::result)
					.withMessage(ex.getMessage());
			});
		assertThat(this.service.isHandling()).isFalse();
	}

	@Test
	void slowQueriesAreLeftToTheReplica() {
		ReadableState open = open();
		HandlerCost cost = Objects.requireNonNull(this.registry.queryOf(Text.class)).cost();
		cost.took(1_000_000_000);
		assertThat(query(new Text("a")).ask(open)).as("after a lone slow one").isNotNull();
		cost.took(1_000_000_000);
		assertThat(query(new Text("a")).isLeftToCallers()).isFalse();
		assertThat(query(new Text("a")).ask(open)).isNull();
	}

	@Test
	void queryThatIsTooLargeForAReplicaIsRefusedWhenOneIsAsked() {
		TypedQuery query = query(new Text("a".repeat(900)), 100);
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(query::payload)
			.withMessageContaining("at most 100");
	}

	@Test
	void queryThatCannotBeWrittenIsRefusedAtOnce() {
		assertThatIllegalArgumentException().isThrownBy(() -> query(new Texts(new Unreadable())))
			.withMessageContaining("cannot be written as JSON");
	}

	private QueryResponse answer(Object query) {
		return Objects.requireNonNull(query(query).ask(open()));
	}

	private ReadableState open() {
		return new ReadableState(GROUP, 3, 4, 9, null, this.service.reader());
	}

	private TypedQuery query(Object query) {
		return query(query, 10_000);
	}

	private TypedQuery query(Object query, int maxBytes) {
		MessageType type = this.mapper.typeOf(HandlerKind.QUERY, query.getClass());
		return new TypedQuery(query.getClass().getSimpleName(), type, query, this.mapper, maxBytes, this.service);
	}

	record Text(String text) implements Query<Text> {

	}

	record Texts(List<String> texts) implements Query<List<String>> {

	}

	record Refuse(String text) implements Query<Text> {

	}

	private static final class Unreadable extends AbstractList<String> {

		@Override
		public String get(int index) {
			throw new IllegalStateException("no text");
		}

		@Override
		public int size() {
			return 1;
		}

	}

	static class Echo {

		private final ReplicatedMap<String, String> map;

		Echo(ReplicatedState state) {
			this.map = state.map("echo", String.class, String.class);
		}

		@ReplicatedQuery
		Text text(Text query) {
			return query;
		}

		@ReplicatedQuery
		List<String> texts(Texts query) {
			return query.texts();
		}

		@ReplicatedQuery
		Text refuse(Refuse query) {
			throw new IllegalStateException("not " + query.text() + " in " + this.map.name());
		}

	}

}
