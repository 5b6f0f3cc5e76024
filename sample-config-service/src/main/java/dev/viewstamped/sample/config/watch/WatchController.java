package dev.viewstamped.sample.config.watch;

import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

import dev.viewstamped.sample.config.security.Permissions;
import dev.viewstamped.sample.config.security.Role;
import dev.viewstamped.sample.config.store.FindSources;
import dev.viewstamped.sample.config.store.Names;
import dev.viewstamped.sample.config.store.Scope;
import dev.viewstamped.sample.config.web.ApiException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that streams changes as Server-Sent Events. An instance that cannot
 * serve a stream responds with 200 and ends it, because a browser never reconnects after
 * any other status.
 */
@RestController
@Tag(name = "Watching")
class WatchController {

	private static final String LAST_EVENT_ID = "Last-Event-ID";

	private static final Pattern REVISION = Pattern.compile("\\d{1,18}");

	private final Watchers watchers;

	private final WatchLoop loop;

	private final Permissions permissions;

	WatchController(Watchers watchers, WatchLoop loop, Permissions permissions) {
		this.watchers = watchers;
		this.loop = loop;
		this.permissions = permissions;
	}

	@GetMapping("/api/v1/watch")
	@Operation(summary = "Watch for changes",
			description = "Sends the event ready, and then one change for each revision. After a reset, read the "
					+ "entries again. To resume at any replica, send the last ID as Last-Event-ID, which takes "
					+ "precedence over the parameter after.")
	@ApiResponse(responseCode = "200", description = "Server-Sent Events",
			content = @Content(mediaType = MediaType.TEXT_EVENT_STREAM_VALUE))
	void watch(@RequestParam(name = "application", defaultValue = "") Set<String> applications,
			@RequestParam(name = "profile", defaultValue = "") Set<String> profiles,
			@RequestParam(required = false) @Nullable String after,
			@RequestHeader(name = LAST_EVENT_ID, required = false) @Nullable String lastEventId,
			HttpServletRequest request, HttpServletResponse response) {
		Selection selection = select(applications, profiles);
		UnaryOperator<Position> start = StringUtils.hasLength(lastEventId)
				? parseStart("header " + LAST_EVENT_ID, lastEventId) : parseStart("parameter after", after);
		response.setContentType(MediaType.TEXT_EVENT_STREAM_VALUE);
		response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
		// Keeps nginx from buffering the events
		response.setHeader("X-Accel-Buffering", "no");
		if (!HttpMethod.HEAD.matches(request.getMethod())) {
			this.watchers.add(() -> EventStream.open(request, this.loop::wakeUp), selection, start);
		}
	}

	private Selection select(Set<String> applications, Set<String> profiles) {
		applications.forEach((application) -> Names.require("application", application));
		profiles.forEach((profile) -> Names.require("profile", profile));
		Scope readable = this.permissions.requireForAny(Role.READER);
		applications.stream()
			.filter((application) -> !application.equals(FindSources.ALL_APPLICATIONS))
			.forEach((application) -> this.permissions.require(Role.READER, application));
		return new Selection(applications.isEmpty() ? readable : Scope.of(applications), profiles, readable);
	}

	private static UnaryOperator<Position> parseStart(String origin, @Nullable String text) {
		if (text == null) {
			return UnaryOperator.identity();
		}
		if (REVISION.matcher(text).matches()) {
			return (latest) -> latest.at(Long.parseLong(text));
		}
		Position position = Position.parse(text)
			.orElseThrow(() -> ApiException.badRequest("The %s must be a revision or the ID of an event, but is '%s'"
				.formatted(origin, StringUtils.truncate(text))));
		return (latest) -> position;
	}

}
