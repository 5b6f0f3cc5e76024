package dev.viewstamped.sample.config.file;

import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import dev.viewstamped.sample.config.web.ApiException;

/**
 * A place in an imported file. Errors name it instead of quoting the file, which may
 * contain secrets.
 *
 * @param file the path in the archive, or {@code null} if a single file was uploaded
 * @param line the line, starting at 1, or 0 for the whole file
 * @param column the column, starting at 1
 */
record Position(@Nullable String file, int line, int column) {

	static Position of(@Nullable String file) {
		return new Position(file, 0, 0);
	}

	/**
	 * Return the exception for a problem at this position.
	 */
	ApiException invalid(String problem) {
		return refuse(HttpStatus.BAD_REQUEST, problem);
	}

	ApiException refuse(HttpStatus status, String problem) {
		ApiException exception = ApiException.of(status, "%s: %s. Nothing was changed".formatted(this, problem));
		if (this.file != null) {
			exception.getBody().setProperty("file", this.file);
		}
		if (this.line > 0) {
			exception.getBody().setProperty("line", this.line);
			exception.getBody().setProperty("column", this.column);
		}
		return exception;
	}

	@Override
	public String toString() {
		return ((this.file != null) ? "The file '" + this.file + "'" : "The file")
				+ ((this.line > 0) ? ", line %s, column %s".formatted(this.line, this.column) : "");
	}

}
