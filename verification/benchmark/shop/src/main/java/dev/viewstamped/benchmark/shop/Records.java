package dev.viewstamped.benchmark.shop;

import java.util.Map;

/** The records of the row {@code full-state}, which each system stores in its own way. */
public interface Records {

	String read(String key);

	void write(Map<String, String> records);

	/** Return a text that changes whenever the whole state has been written to a file. */
	String latestFile();

	/** Return the number of failovers, for a system that has them. */
	default long view() {
		return 0;
	}

}
