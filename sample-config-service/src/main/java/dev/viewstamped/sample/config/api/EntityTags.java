package dev.viewstamped.sample.config.api;

import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.viewstamped.sample.config.store.Precondition;
import dev.viewstamped.sample.config.store.Precondition.Revisions;
import dev.viewstamped.sample.config.web.ApiException;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;

/**
 * Parses and formats the ETags of entries, which have the form {@code "r<revision>"}.
 */
final class EntityTags {

	/**
	 * Matches a strong ETag issued by this service. Any other tag in a header matches no
	 * entry.
	 */
	private static final Pattern TAG = Pattern.compile("(?<=^|[,\\s])\"r(0|[1-9][0-9]{0,17})\"(?=$|[,\\s])");

	private EntityTags() {
	}

	static String format(long revision) {
		return "\"r" + revision + "\"";
	}

	/**
	 * Return the precondition of a request.
	 * @param request the request, which may have {@code If-Match} and
	 * {@code If-None-Match} headers
	 */
	static Precondition precondition(HttpServletRequest request) {
		return new Precondition(revisions(request, HttpHeaders.IF_MATCH),
				revisions(request, HttpHeaders.IF_NONE_MATCH));
	}

	/**
	 * Create the exception for a write whose precondition failed.
	 * @param currentRevision the entry's current revision, or 0 if it does not exist
	 */
	static ApiException preconditionFailed(long currentRevision) {
		String current = (currentRevision != 0) ? "has the ETag " + format(currentRevision) : "does not exist";
		ApiException exception = ApiException.of(HttpStatus.PRECONDITION_FAILED,
				"The entry " + current
						+ "; nothing was changed. If-Match and If-None-Match accept * or an ETag such as "
						+ "\"r57\", including the quotes");
		if (currentRevision != 0) {
			exception.getHeaders().setETag(format(currentRevision));
		}
		return exception;
	}

	private static @Nullable Revisions revisions(HttpServletRequest request, String header) {
		Enumeration<String> lines = request.getHeaders(header);
		if (!lines.hasMoreElements()) {
			return null;
		}
		boolean any = false;
		List<Long> values = new ArrayList<>();
		while (lines.hasMoreElements()) {
			String line = lines.nextElement();
			any |= line.strip().equals("*");
			Matcher matcher = TAG.matcher(line);
			while (matcher.find()) {
				values.add(Long.parseLong(matcher.group(1)));
			}
		}
		return new Revisions(any, values);
	}

}
