package dev.viewstamped;

import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * Holds back what tests print, and shows it together with the failure if one of them
 * fails. The build turns this on with {@code test.output=on-failure}, except in runs
 * whose output is their result. JUnit loads it before any test of a module that uses
 * these fixtures.
 */
public final class QuietOutputExtension implements BeforeAllCallback, AfterAllCallback, TestWatcher {

	private static final boolean ENABLED = "on-failure".equals(System.getProperty("test.output"));

	private static final PrintStream CONSOLE = System.out;

	private static final Tail OUTPUT = new Tail();

	static {
		if (ENABLED) {
			PrintStream held = new PrintStream(OUTPUT, true, StandardCharsets.UTF_8);
			System.setOut(held);
			System.setErr(held);
		}
	}

	@Override
	public void beforeAll(ExtensionContext context) {
		OUTPUT.take();
	}

	@Override
	public void afterAll(ExtensionContext context) {
		context.getExecutionException().ifPresent((failure) -> testFailed(context, failure));
	}

	@Override
	public void testFailed(ExtensionContext context, @Nullable Throwable failure) {
		if (ENABLED) {
			StringWriter trace = new StringWriter();
			if (failure != null) {
				failure.printStackTrace(new PrintWriter(trace));
			}
			CONSOLE.printf("FAILED: %s %s. The latest output of its class:%n%s%s%n",
					context.getRequiredTestClass().getName(), context.getDisplayName(), OUTPUT.take(), trace);
		}
	}

	/**
	 * A stream that keeps only its latest bytes.
	 */
	private static final class Tail extends OutputStream {

		private final byte[] ring = new byte[64 * 1024];

		private long written;

		@Override
		public synchronized void write(int value) {
			this.ring[(int) (this.written++ % this.ring.length)] = (byte) value;
		}

		synchronized String take() {
			byte[] latest = new byte[(int) Math.min(this.written, this.ring.length)];
			for (int i = 0; i < latest.length; i++) {
				latest[i] = this.ring[(int) ((this.written - latest.length + i) % this.ring.length)];
			}
			this.written = 0;
			return new String(latest, StandardCharsets.UTF_8);
		}

	}

}
