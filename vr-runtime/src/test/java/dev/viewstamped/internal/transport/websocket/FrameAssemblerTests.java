package dev.viewstamped.internal.transport.websocket;

import java.nio.ByteBuffer;
import java.util.concurrent.Semaphore;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

class FrameAssemblerTests {

	private static final int MAX = 1000;

	private final Semaphore budget = new Semaphore(250);

	private final FrameAssembler assembler = new FrameAssembler(this.budget);

	@Test
	void unfragmentedFrameUsesNoBudget() throws Exception {
		ByteBuffer frame = part(900);
		assertThat(this.assembler.add(frame, true, MAX)).isSameAs(frame);
		assertThat(this.budget.availablePermits()).isEqualTo(250);
	}

	@Test
	void budgetIsReleasedWhenFrameIsComplete() throws Exception {
		assertThat(this.assembler.add(part(100), false, MAX)).isNull();
		assertThat(this.budget.availablePermits()).isEqualTo(150);
		assertThat(this.assembler.add(part(30), true, MAX)).isEqualTo(part(130));
		assertThat(this.budget.availablePermits()).isEqualTo(250);
	}

	@Test
	void budgetIsSharedByAllAssemblers() throws Exception {
		FrameAssembler other = new FrameAssembler(this.budget);
		other.add(part(200), false, MAX);
		assertThatIOException().isThrownBy(() -> this.assembler.add(part(100), false, MAX));
		assertThat(this.budget.availablePermits()).isEqualTo(50);
		other.close();
		assertThat(this.assembler.add(part(100), false, MAX)).isNull();
		assertThat(this.budget.availablePermits()).isEqualTo(150);
	}

	@Test
	void closedAssemblerUsesNoBudget() throws Exception {
		this.assembler.add(part(100), false, MAX);
		this.assembler.close();
		assertThat(this.assembler.add(part(100), false, MAX)).isNull();
		assertThat(this.budget.availablePermits()).isEqualTo(250);
	}

	private static ByteBuffer part(int bytes) {
		return ByteBuffer.allocate(bytes);
	}

}
