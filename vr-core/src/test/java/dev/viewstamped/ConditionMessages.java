package dev.viewstamped;

import java.time.LocalDate;

import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.protocol.replica.options.ShellCommands;
import dev.viewstamped.internal.protocol.replica.report.Condition;

/**
 * Renders conditions as operators see them, for a replica in memory mode.
 */
public final class ConditionMessages {

	private ConditionMessages() {
	}

	public static String of(Condition condition) {
		return new ConditionText(false, ShellCommands.GENERIC, LocalDate.EPOCH).of(condition);
	}

}
