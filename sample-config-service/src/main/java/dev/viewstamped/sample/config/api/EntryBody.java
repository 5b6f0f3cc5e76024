package dev.viewstamped.sample.config.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.viewstamped.sample.config.web.JsonBody;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Request body for writing an entry. Other properties are ignored, so that a caller can
 * send back an entry that it has read.
 *
 * @param value the value
 * @param comment the caller's comment, if any
 * @param secret whether to encrypt the value. It must be stated if the entry is a secret
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record EntryBody(@Schema(requiredMode = Schema.RequiredMode.REQUIRED) @Nullable String value, @Nullable String comment,
		@Nullable Boolean secret) implements JsonBody {

	/**
	 * Spring MVC logs this text, so it omits the value.
	 */
	@Override
	public String toString() {
		return "EntryBody[secret=" + this.secret + "]";
	}

}
