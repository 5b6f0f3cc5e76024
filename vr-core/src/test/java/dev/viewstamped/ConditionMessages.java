package dev.viewstamped;

import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.protocol.replica.options.OperatorCommands;
import dev.viewstamped.internal.protocol.replica.report.Condition;

/**
 * Renders conditions as operators see them, for a replica in memory mode.
 */
public final class ConditionMessages {

	private ConditionMessages() {
	}

	public static String of(Condition condition) {
		return new ConditionText(false, OperatorCommands.GENERIC).of(condition);
	}

}
