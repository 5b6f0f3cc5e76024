package dev.viewstamped.benchmark.run;

import java.util.Locale;

/**
 * One of the builds that are compared.
 */
enum Build {

	/** That of the earlier commit. */
	BEFORE,

	/** That of the present sources. */
	AFTER;

	String label() {
		return name().toLowerCase(Locale.ROOT);
	}

}
