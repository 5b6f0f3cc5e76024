package dev.viewstamped.sample.config.security;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Where this process listens, and where the other members of its group are.
 */
public final class Placement {

	private static final List<String> SERVER_ADDRESS_PROPERTIES = List.of("server.address",
			"management.server.address");

	private static final List<String> ADDRESS_PROPERTIES = List.of("server.address", "management.server.address",
			"vr.address", "vr.members", "vr.join");

	/** Extracts the host from a name, {@code host:port}, or a WebSocket URL. */
	private static final Pattern HOST = Pattern.compile("(?:\\w+://)?(\\[[^\\]]*]|[^:/]*)(?::\\d+)?(?:/.*)?");

	private final Binder binder;

	public Placement(Environment environment) {
		this.binder = Binder.get(environment);
	}

	public int port() {
		return this.binder.bind("server.port", Integer.class).orElse(8080);
	}

	public boolean isClient() {
		return hasMode("client");
	}

	public boolean isWitness() {
		return hasMode("witness");
	}

	private boolean hasMode(String mode) {
		return mode.equalsIgnoreCase(this.binder.bind("vr.mode", String.class).orElse(""));
	}

	/**
	 * Return whether the group is in this JVM alone.
	 */
	public boolean isSelfContained() {
		return !isClient() && values("vr.members").isEmpty() && values("vr.join").isEmpty();
	}

	/**
	 * Return whether this JVM runs several replicas.
	 */
	public boolean isEmbedded() {
		return isSelfContained() && !hasMode("single")
				&& this.binder.bind("vr.embedded.replicas", Integer.class).orElse(0) > 1;
	}

	/**
	 * Return whether the Actuator, which by default has the address of the server, is
	 * explicitly restricted to loopback.
	 */
	public boolean isActuatorOnLoopback(boolean ownPort) {
		List<String> address = values(ownPort ? "management.server.address" : "server.address");
		return !address.isEmpty() && isLoopback(address.get(0));
	}

	/**
	 * Find a configured address that is not on the loopback interface.
	 * @return the property and the address
	 */
	public Optional<Map.Entry<String, String>> findExternalAddress() {
		// An empty value overrides a default, and makes a server listen on all addresses
		Stream<Map.Entry<String, String>> empty = SERVER_ADDRESS_PROPERTIES.stream()
			.filter((property) -> this.binder.bind(property, String.class).map(String::isBlank).orElse(false))
			.map((property) -> Map.entry(property, ""));
		Stream<Map.Entry<String, String>> external = ADDRESS_PROPERTIES.stream()
			.flatMap((property) -> values(property).stream().map((address) -> Map.entry(property, address)))
			.filter((entry) -> !isLoopback(entry.getValue()));
		return Stream.concat(empty, external).findFirst();
	}

	/**
	 * Return the host under which the other members on this machine reach this one. To
	 * listen on that name works whether it resolves to IPv4 or to IPv6.
	 */
	public String ownHost() {
		List<String> members = isClient() ? List.of() : values("vr.members");
		int memberId = this.binder.bind("vr.member-id", Integer.class).orElse(-1);
		Stream<String> own = (memberId >= 0) ? members.stream().skip(memberId)
				: members.stream().filter((member) -> member.matches(".*:" + port() + "(/.*)?"));
		return Stream.of(values("vr.address").stream(), own, values("vr.join").stream())
			.flatMap(Function.identity())
			.map(Placement::hostOf)
			.findFirst()
			.orElse("localhost");
	}

	/**
	 * Return the hosts of all configured addresses.
	 */
	Set<String> hosts() {
		return ADDRESS_PROPERTIES.stream()
			.flatMap((property) -> values(property).stream())
			.map(Placement::hostOf)
			.collect(Collectors.toSet());
	}

	private List<String> values(String property) {
		return this.binder.bind(property, Bindable.listOf(String.class)).orElse(List.of());
	}

	static String hostOf(String address) {
		Matcher matcher = HOST.matcher(address);
		return (matcher.matches() ? matcher.group(1) : address).toLowerCase(Locale.ROOT);
	}

	private static boolean isLoopback(String address) {
		try {
			return Stream.of(InetAddress.getAllByName(hostOf(address))).allMatch(InetAddress::isLoopbackAddress);
		}
		catch (UnknownHostException ex) {
			return false;
		}
	}

}
