package dev.viewstamped.internal.template;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.HandlerKind;
import dev.viewstamped.internal.handler.MessageType;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.model.Versions;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the order in which {@link EnvelopeClient} sends pipelined commands.
 */
class EnvelopeClientTests {

	private final PayloadMapper mapper = new PayloadMapper();

	private final FakeVrClient group = new FakeVrClient();

	private final List<CompletableFuture<Reply>> replies = Stream.generate(CompletableFuture<Reply>::new)
		.limit(8)
		.toList();

	private final EnvelopeClient client = new EnvelopeClient(this.group, this.mapper, () -> false, () -> 0);

	EnvelopeClientTests() {
		this.group.replies.addAll(this.replies);
	}

	@Test
	void commandsKeepTheirOrderWhileTheGroupAsksForEnvelopes() {
		submit("a");
		submit("b");
		askForEnvelope(1);
		CompletableFuture<Reply> last = submit("c");
		assertThat(sentWithEnvelope()).isEmpty();
		askForEnvelope(0);
		submit("d");
		assertThat(sentWithEnvelope()).containsExactly("a", "b", "c", "d");
		this.replies.get(4).complete(FakeVrClient.reply(this.mapper.encodeVoid()));
		assertThat(last).isCompleted();
	}

	@Test
	void commandThatHasRunOrFailedHoldsUpNoOther() {
		CompletableFuture<Reply> ran = submit("a");
		CompletableFuture<Reply> failed = submit("b");
		submit("c");
		askForEnvelope(2);
		this.replies.get(1).completeExceptionally(new ReplicaUnavailableException("No primary"));
		assertThat(failed).isCompletedExceptionally();
		CompletableFuture<List<String>> seenByContinuation = ran.thenApply((reply) -> sentWithEnvelope());
		this.replies.get(0).complete(FakeVrClient.reply(this.mapper.encodeVoid()));
		assertThat(seenByContinuation).isCompletedWithValue(List.of("c"));
	}

	private CompletableFuture<Reply> submit(String name) {
		MessageType type = this.mapper.typeOf(HandlerKind.COMMAND, Ping.class);
		return this.client.submit(this.mapper.encode(CallEnvelope.EMPTY, name, type, new Ping()),
				Duration.ofSeconds(1));
	}

	private void askForEnvelope(int index) {
		byte[] objection = CallEnvelope.in(this.group.commands.get(index), Versions.PROGRAMMING_MODEL_PROTOCOL)
			.objection(this.mapper, HandlerKind.COMMAND);
		this.replies.get(index).complete(FakeVrClient.reply(Objects.requireNonNull(objection)));
	}

	private List<String> sentWithEnvelope() {
		return this.group.commands.stream().filter(CallEnvelope::precedes).map(this.mapper::nameIn).toList();
	}

	record Ping() implements Command<Void> {

	}

}
