package dev.viewstamped.internal.json;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A file of format 1 whose lines each have a name, a space and a stored form.
 */
public record ReferenceFile(String file, Map<String, String> forms) {

	public static ReferenceFile read(String file) {
		try {
			return new ReferenceFile(file,
					Files.readAllLines(Path.of("src/test/resources/format-1", file))
						.stream()
						.map((line) -> line.split(" ", 2))
						.collect(Collectors.toMap((line) -> line[0], (line) -> line[1])));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	public String form(String name) {
		return this.forms.getOrDefault(name, "");
	}

	public void assertHas(String name, String form) {
		assertThat(this.forms).as("For a new sample, append this line to %s:%n%s %s%n", this.file, name, form)
			.containsKey(name);
		assertThat(form).as("Stored data has the form in %s, so never change that line", this.file)
			.isEqualTo(form(name));
	}

}
