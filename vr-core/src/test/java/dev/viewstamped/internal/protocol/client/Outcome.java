package dev.viewstamped.internal.protocol.client;

import java.util.Objects;

import dev.viewstamped.VrException;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Records the outcome of a command or query and asserts that there is only one.
 *
 * @param <T> the type of the reply
 */
class Outcome<T> implements Completion<T> {

	private @Nullable T reply;

	private @Nullable VrException failure;

	@Override
	public void succeeded(T reply) {
		assertThat(isDone()).as("one outcome only").isFalse();
		this.reply = reply;
	}

	@Override
	public void failed(VrException ex) {
		assertThat(isDone()).as("one outcome only").isFalse();
		this.failure = ex;
	}

	boolean isDone() {
		return this.reply != null || this.failure != null;
	}

	T reply() {
		assertThat(this.failure).isNull();
		return Objects.requireNonNull(this.reply);
	}

	<E extends VrException> E failure(Class<E> type) {
		assertThat(this.failure).isInstanceOf(type);
		return type.cast(Objects.requireNonNull(this.failure));
	}

}
