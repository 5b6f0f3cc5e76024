package dev.viewstamped.sample.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The table of differences that the comparison writes into a documentation page.
 */
class Report {

	private static final String BEGIN = "<!-- Written by ConfigServerComparison, from here -->\n";

	private static final String END = "<!-- to here -->\n";

	private final List<String> rows = new ArrayList<>();

	void add(String asked, Object real, Object ours) {
		if (!real.equals(ours)) {
			this.rows.add("| %s | %s | %s |%n".formatted(asked, real, ours));
		}
	}

	void write(Path page) throws IOException {
		String text = Files.readString(page);
		String before = text.substring(0, text.indexOf(BEGIN) + BEGIN.length());
		Files.writeString(page, before + "\n| asked | the Config Server 5.1.0 | this service |\n|---|---|---|\n"
				+ String.join("", this.rows) + "\n" + text.substring(text.indexOf(END)));
	}

}
