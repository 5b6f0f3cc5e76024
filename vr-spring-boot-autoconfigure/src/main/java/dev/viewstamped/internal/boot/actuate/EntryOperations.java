package dev.viewstamped.internal.boot.actuate;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.viewstamped.Command;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.feature.maintenance.CorrectionCommands;
import dev.viewstamped.internal.feature.maintenance.CorrectionCommands.DeleteEntry;
import dev.viewstamped.internal.feature.maintenance.CorrectionCommands.ReplaceEntry;
import dev.viewstamped.internal.feature.maintenance.EntryRefusal;
import dev.viewstamped.internal.feature.maintenance.MapQueries.SelectEntries;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spi.actuate.EndpointPart;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.UserText;
import dev.viewstamped.internal.spi.web.Problem;
import dev.viewstamped.internal.status.TimelineEvent;
import dev.viewstamped.internal.support.LibraryNames;
import dev.viewstamped.internal.transport.http.Exchange;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.util.StringUtils;

/**
 * Implements {@code /actuator/vr/entries}, which reads, replaces and deletes one entry.
 * These are not Actuator operations, because those see neither headers nor a raw body.
 * The path differs from that of the map, so that no mistake can drop the map instead.
 *
 * @param group supplies the local group
 * @param seesValues tests whether a user may see the application's data
 * @param allowCorrections whether entries may be changed
 * @param authorization decides who may write
 */
public record EntryOperations(Supplier<ReplicaGroup> group, Predicate<SecurityContext> seesValues,
		boolean allowCorrections, WriteAuthorization authorization) {

	/** The start of the paths, below the endpoint's. */
	public static final String PATH = "entries/";

	private static final Log logger = NonBlockingLog.of(EntryOperations.class);

	/** A proxy that compresses a response marks its tag as weak. */
	private static final Pattern ENTITY_TAG = Pattern.compile("(?:W/)?\"?([0-9a-f]{64})\"?");

	/**
	 * Serve a request.
	 * @param path the path below the endpoint's
	 * @param writable whether the endpoint's access level permits write operations
	 */
	public void serve(String path, Exchange exchange, SecurityContext user, boolean writable) throws IOException {
		String map = path.substring(PATH.length());
		List<String> methods = writable ? List.of("GET", "POST", "DELETE") : List.of("GET");
		String key = exchange.parameters("key").stream().filter(Objects::nonNull).findFirst().orElse(null);
		HttpHeaders headers = new HttpHeaders();
		WebEndpointResponse<OperationResponseBody> response;
		if (!methods.contains(exchange.method())) {
			headers.set(HttpHeaders.ALLOW, String.join(", ", methods));
			response = message(HttpStatus.METHOD_NOT_ALLOWED, writable ? "Use GET, POST or DELETE"
					: "The endpoint is read-only. Set 'management.endpoint.vr.access' to 'unrestricted'");
		}
		else if (key == null) {
			response = message(HttpStatus.BAD_REQUEST, "Pass the key of the entry as the parameter 'key'");
		}
		else if (this.group.get().isWitness()) {
			response = message(HttpStatus.CONFLICT, "This member is a witness. Ask a full member");
		}
		else {
			response = exchange.method().equals("GET") ? read(map, key, user) : correct(map, key, user, exchange);
		}
		if (response.getBody() instanceof StoredValue(byte[] json)) {
			headers.setContentType(MediaType.APPLICATION_JSON);
			headers.setETag("\"" + CorrectionCommands.digestOf(json) + "\"");
			exchange.send(response.getStatus(), headers, json);
		}
		else {
			exchange.sendJson(response.getStatus(), headers, Objects.requireNonNull(response.getBody()));
		}
	}

	private WebEndpointResponse<OperationResponseBody> read(String map, String key, SecurityContext user) {
		SelectEntries query = new SelectEntries(map, Map.of("key", key), false, null, 1, this.seesValues.test(user));
		return new EntrySearch(this.group.get()).find(query, ReadOptions.linearizable(), (found) -> {
			if (found.page().items().isEmpty()) {
				return message(HttpStatus.NOT_FOUND, "No entry has this key");
			}
			String json = Objects.requireNonNull(found.page().items().getFirst().value());
			return new WebEndpointResponse<>(new StoredValue(json.getBytes(StandardCharsets.UTF_8)));
		});
	}

	private WebEndpointResponse<OperationResponseBody> correct(String map, String key, SecurityContext user,
			Exchange exchange) throws IOException {
		String forbidden = whyForbidden(map, user, exchange.method());
		if (forbidden != null) {
			return message(HttpStatus.FORBIDDEN, forbidden);
		}
		String condition = String.join(",", exchange.headers().getOrEmpty(HttpHeaders.IF_MATCH));
		Matcher tag = ENTITY_TAG.matcher(condition);
		if (!tag.matches()) {
			return message(condition.isEmpty() ? HttpStatus.PRECONDITION_REQUIRED : HttpStatus.BAD_REQUEST,
					"Read the entry with GET, and pass the ETag of that response in the header If-Match");
		}
		Principal principal = user.getPrincipal();
		String operator = (principal != null) ? principal.getName() : null;
		String subject = "an entry of the map '%s' for %s".formatted(UserText.of(map),
				WriteAuthorization.describe(principal));
		if (exchange.method().equals("DELETE")) {
			return execute(new DeleteEntry(map, key, tag.group(1), operator), "deleted", subject);
		}
		int maxBytes = this.group.get().maxCommandBytes();
		byte[] value = exchange.readBody(maxBytes + 1);
		if (value.length == 0) {
			return message(HttpStatus.BAD_REQUEST,
					"Send the new value as the body, with the header 'Content-Type: application/json'");
		}
		if (value.length > maxBytes) {
			return message(HttpStatus.CONTENT_TOO_LARGE,
					"The value has more than %s bytes (vr.limits.command-size)".formatted(maxBytes));
		}
		return execute(new ReplaceEntry(map, key, tag.group(1), value, operator), "replaced", subject);
	}

	private @Nullable String whyForbidden(String map, SecurityContext user, String method) {
		if (!this.allowCorrections) {
			return "Correcting entries is off. To allow it, set 'management.endpoint.vr.allow-corrections' to 'true'";
		}
		if (map.startsWith(LibraryNames.PREFIX)) {
			return EntrySearch.LIBRARY;
		}
		if (!this.authorization.permits(user, method + " " + PATH + map)) {
			return WriteAuthorization.REFUSAL;
		}
		return this.seesValues.test(user) ? null
				: "Only a user who sees the values may correct them. Set 'management.endpoint.vr.show-values'";
	}

	private WebEndpointResponse<OperationResponseBody> execute(Command<@Nullable EntryRefusal> command, String verb,
			String subject) {
		try {
			EntryRefusal refusal = this.group.get().operations().execute(command);
			if (refusal != null) {
				return new EntrySearch(this.group.get()).refuse(refusal);
			}
			report(StringUtils.capitalize(verb) + " " + subject);
			return message(HttpStatus.OK, "The entry was " + verb);
		}
		catch (CommandOutcomeUnknownException ex) {
			report("May have " + verb + " " + subject);
			return message(HttpStatus.SERVICE_UNAVAILABLE,
					"The entry may have been %s, so read it again. %s".formatted(verb, ex.getMessage()));
		}
		catch (CommandFailedException ex) {
			return message(ex.getCode().equals("unique-index-violation") ? HttpStatus.CONFLICT
					: HttpStatus.UNPROCESSABLE_CONTENT, String.valueOf(ex.getMessage()));
		}
		catch (VrException ex) {
			return message(Problem.of(ex).status(),
					EntrySearch.isUnknownCall(ex) ? EntrySearch.EARLIER_RELEASE : String.valueOf(ex.getMessage()));
		}
	}

	/** The text has no key, because neither the log nor the timeline is masked. */
	private void report(String correction) {
		logger.info(correction);
		this.group.get().node().addToTimeline(TimelineEvent.Type.CORRECTION, correction + ".");
	}

	private static WebEndpointResponse<OperationResponseBody> message(HttpStatus status, String message) {
		return EndpointPart.messageResponse(status.value(), message);
	}

	private record StoredValue(byte[] json) implements OperationResponseBody {

	}

}
