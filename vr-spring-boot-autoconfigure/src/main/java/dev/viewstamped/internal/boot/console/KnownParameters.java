package dev.viewstamped.internal.boot.console;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import dev.viewstamped.internal.boot.actuate.ActionBody;
import dev.viewstamped.internal.boot.actuate.EntryOperations;
import dev.viewstamped.internal.spi.log.UserText;
import org.jspecify.annotations.Nullable;

/**
 * The parameters that each request of the {@code vr} endpoint takes. The Actuator ignores
 * any other, and would perform the rest of the request without it. A request that is not
 * listed here takes none.
 */
final class KnownParameters {

	private static final List<Request> REQUESTS = List.of(
			request("GET (activity|locks|(timers|events)/(pending|parked))", "from"),
			request("GET maps/.+", "from", "size", "order", "key", "prefix", "start", "end", "index", "value",
					"partition"),
			request("(GET|POST|DELETE) entries/.+", "key"), request("POST backup", "consistency"),
			request("POST reconfiguration", "expectedEpoch", "members", "replicationQuorumMax"),
			request("POST recovery", "gone"), request("DELETE locks", "name", "fencingToken"));

	private static final Set<String> LISTS = Set.of("members", "gone");

	/** Spring Security reads the first, and adds the second after a login. */
	private static final Set<String> OF_SECURITY = Set.of("_csrf", "continue");

	private KnownParameters() {
	}

	/**
	 * Return why the parameters of a request are refused, or {@code null} if they are
	 * not.
	 * @param path the decoded path below the endpoint
	 */
	static @Nullable String refusal(String method, String path, Map<String, List<String>> parameters) {
		if (method.equals("OPTIONS")) {
			// A CORS preflight request has the parameters of another method
			return null;
		}
		List<String> known = of((method.equals("HEAD") ? "GET" : method) + " " + path);
		for (Map.Entry<String, List<String>> parameter : parameters.entrySet()) {
			String name = parameter.getKey();
			if (!known.contains(name) && !OF_SECURITY.contains(name)) {
				return "The request has the unknown parameter '%s', and was not performed. %s"
					.formatted(UserText.of(name), remedy(name, known));
			}
			List<String> values = parameter.getValue();
			if (known.contains(name) && !LISTS.contains(name) && (values.size() != 1 || values.getFirst() == null)) {
				return "The parameter '%s' must have one value, so the request was not performed".formatted(name);
			}
		}
		return null;
	}

	private static String remedy(String name, List<String> known) {
		if (name.startsWith("{")) {
			return "Send a JSON body with the header 'Content-Type: application/json'";
		}
		return known.isEmpty() ? "It takes no parameters" : "It takes " + String.join(", ", known);
	}

	/**
	 * Return whether a request takes a body. The body of any other must be empty, because
	 * its fields would be ignored too.
	 */
	static boolean takesBody(String method, String path) {
		return method.equals("POST") && (ActionBody.of(path) != null || path.startsWith(EntryOperations.PATH));
	}

	private static List<String> of(String request) {
		return REQUESTS.stream()
			.filter((known) -> known.pattern().matcher(request).matches())
			.flatMap((known) -> known.parameters().stream())
			.toList();
	}

	private static Request request(String pattern, String... parameters) {
		return new Request(Pattern.compile(pattern, Pattern.DOTALL), List.of(parameters));
	}

	private record Request(Pattern pattern, List<String> parameters) {

	}

}
