package dev.viewstamped.benchmark.run;

import java.util.Locale;

/**
 * One of the two builds being compared.
 */
enum Build {

	/** The build of the earlier commit. */
	BEFORE,

	/** The build of the current sources. */
	AFTER;

	String label() {
		return name().toLowerCase(Locale.ROOT);
	}

}
