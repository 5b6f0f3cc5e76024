package dev.viewstamped.internal.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The outcome of one run of the command line.
 */
record Run(int status, String out, String err) {

	static Run of(Object... arguments) {
		return run(false, arguments);
	}

	static Run onTerminal(Object... arguments) {
		return run(true, arguments);
	}

	private static Run run(boolean terminal, Object... arguments) {
		StringWriter out = new StringWriter();
		StringWriter err = new StringWriter();
		int status = VrCommand.run(new PrintWriter(out), new PrintWriter(err), terminal,
				Stream.of(arguments).map(Object::toString).toArray(String[]::new));
		return new Run(status, out.toString(), err.toString());
	}

	Run assertSuccess() {
		assertThat(this.err).isEmpty();
		assertThat(this.status).isZero();
		return this;
	}

	void assertFailure(String... message) {
		assertThat(this.err).contains(message).hasLineCount(1);
		assertThat(this.out).isEmpty();
		assertThat(this.status).isEqualTo(1);
	}

}
