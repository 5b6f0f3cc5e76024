package dev.viewstamped.internal.cli;

import java.io.PrintWriter;

import dev.viewstamped.internal.spi.log.UserText;

/**
 * One line of a terminal that says what a command is doing.
 */
final class Progress {

	private final PrintWriter terminal;

	private int shownLength;

	Progress(PrintWriter terminal) {
		this.terminal = terminal;
	}

	void show(String text) {
		this.terminal.print("\r" + " ".repeat(this.shownLength) + "\r" + text);
		this.terminal.flush();
		this.shownLength = text.length();
	}

	/** Report each entry of a map. The line changes once for each percent. */
	void show(String map, long done, long total) {
		if (done % Math.ceilDiv(total, 100) == 0) {
			show("%3d%% of %.60s".formatted(100 * done / total, UserText.of(map)));
		}
	}

	void clear() {
		show("");
	}

}
