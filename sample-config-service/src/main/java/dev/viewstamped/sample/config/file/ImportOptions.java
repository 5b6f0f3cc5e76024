package dev.viewstamped.sample.config.file;

import java.nio.charset.Charset;
import java.util.List;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;
import dev.viewstamped.sample.config.web.ApiException;

/**
 * The query parameters that all imports have. A flag without a value is set, so that
 * {@code ?dryRun} does not write.
 *
 * @param dryRun whether only to report the changes
 * @param replace whether to delete the keys that the files lack
 * @param plan the plan of a dry run whose sources must not have changed
 * @param comment the writer's comment
 * @param secret the patterns of the keys to store as secrets
 * @param charset the charset of properties files
 */
record ImportOptions(
		@Parameter(description = "Only report the changes", schema = @Schema(type = "boolean")) @Nullable String dryRun,
		@Parameter(description = "Delete the keys that an imported source lacks",
				schema = @Schema(type = "boolean")) @Nullable String replace,
		@Parameter(
				description = "The plan of a dry run. Responds with 412 if a source has changed since") @Nullable String plan,
		@Nullable String comment,
		@Parameter(
				description = "The keys to store as secrets, in which * matches any text") @Nullable List<String> secret,
		@Parameter(description = "The charset of properties files, by default ISO-8859-1") @Nullable String charset) {

	static final List<String> NAMES = List.of("dryRun", "replace", "plan", "comment", "secret", "charset");

	boolean isDryRun() {
		return flag("dryRun", this.dryRun);
	}

	boolean replaces() {
		return flag("replace", this.replace);
	}

	private static boolean flag(String name, @Nullable String value) {
		if (value != null && !value.matches("true|false|")) {
			throw ApiException.badRequest("The parameter '%s' must be true or false".formatted(name));
		}
		return value != null && !value.equals("false");
	}

	/**
	 * Return the plan for sources whose latest change has the given revision. Any later
	 * change to one of them has a higher revision.
	 */
	static String planFor(long revision) {
		return "r" + revision;
	}

	@Nullable Long plannedRevision() {
		if (this.plan != null && !this.plan.matches("r\\d{1,18}")) {
			throw ApiException.badRequest("The parameter 'plan' must be the plan from the response to a dry run");
		}
		return (this.plan != null) ? Long.valueOf(this.plan.substring(1)) : null;
	}

	List<String> secretPatterns() {
		return (this.secret != null) ? this.secret : List.of();
	}

	@Nullable Charset charsetOr(@Nullable Charset fallback) {
		try {
			return (this.charset != null) ? Charset.forName(this.charset) : fallback;
		}
		catch (IllegalArgumentException ex) {
			throw ApiException.badRequest("The charset '" + this.charset + "' is unknown. Use UTF-8 or ISO-8859-1", ex);
		}
	}

}
