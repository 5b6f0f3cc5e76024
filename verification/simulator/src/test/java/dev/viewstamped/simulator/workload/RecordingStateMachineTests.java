package dev.viewstamped.simulator.workload;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RecordingStateMachine}.
 */
class RecordingStateMachineTests {

	private final RecordingStateMachine stateMachine = new RecordingStateMachine();

	@Test
	void putReplacesTheValue() {
		assertThat(apply(1, "put a x")).isEqualTo("none -> 1:x");
		assertThat(apply(2, "put a y")).isEqualTo("1:x -> 2:y");
		assertThat(this.stateMachine.query("get a")).isEqualTo("2:y");
		assertThat(this.stateMachine.query("get b")).isEqualTo("none");
	}

	@Test
	void appendExtendsExistingValue() {
		apply(1, "append a x");
		assertThat(apply(2, "append a y")).isEqualTo("1:x -> 2:x+y");
	}

	@Test
	void changeNeedsTheExpectedVersion() {
		assertThat(apply(1, "change a 1 x")).isEqualTo("none -> unchanged");
		assertThat(apply(2, "change a 0 x")).isEqualTo("none -> 1:x");
		assertThat(apply(3, "change a 1 y")).isEqualTo("1:x -> 2:y");
	}

	@Test
	void unknownCommandIsNotRecognized() {
		assertThat(this.stateMachine.hasCommandHandler(RecordingStateMachine.bytes("nonsense a x"))).isFalse();
		assertThat(this.stateMachine.hasCommandHandler(RecordingStateMachine.bytes("put a x"))).isTrue();
	}

	@Test
	void digestDistinguishesDifferentHistories() {
		RecordingStateMachine same = new RecordingStateMachine();
		RecordingStateMachine other = new RecordingStateMachine();
		apply(1, "put a x");
		same.call(1, "put a x");
		other.call(1, "put a y");
		assertThat(this.stateMachine.digest()).isEqualTo(same.digest()).isNotEqualTo(other.digest());
	}

	private String apply(long opNumber, String command) {
		return this.stateMachine.call(opNumber, command);
	}

}
