package dev.viewstamped.sample.config.watch;

import java.util.Locale;

/**
 * Why a watcher cannot continue from its position.
 */
enum ResetReason {

	/** The position belongs to another group, such as the one before a restore. */
	OTHER_GROUP,

	/** The group has not reached the position. */
	FUTURE_REVISION,

	/** The audit log lacks changes that followed the position. */
	CHANGES_MISSING;

	String code() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

}
