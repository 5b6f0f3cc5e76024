package dev.viewstamped.internal.boot.config;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.viewstamped.autoconfigure.VrDiscovery;
import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.internal.boot.address.MemberEntry;
import dev.viewstamped.internal.runtime.DiscoverySettings;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.platform.Platform;
import dev.viewstamped.internal.transport.DnsLookup;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * The source of the instances' addresses: a {@link VrDiscovery} bean, or else
 * {@code vr.discovery.dns}. Rejects the properties that contradict discovery.
 */
final class DiscoverySource {

	private static final String DNS = "vr.discovery.dns";

	private static final Pattern FORM = Pattern
		.compile("(?<name>[\\w-]{1,63}(?:\\.[\\w-]{1,63})*\\.?)(?::(?<port>\\d{1,5}))?");

	private final VrProperties properties;

	private final Environment environment;

	private final @Nullable VrDiscovery bean;

	/** The name and port to resolve, unless there is a bean. */
	private final @Nullable MemberEntry dns;

	private DiscoverySource(VrProperties properties, Environment environment, @Nullable VrDiscovery bean) {
		this.properties = properties;
		this.environment = environment;
		this.bean = bean;
		checkConflicts();
		this.dns = (bean == null) ? parse(String.valueOf(properties.discovery().dns()).strip()) : null;
	}

	/**
	 * Return the source, or {@code null} if the application does not use discovery.
	 */
	static @Nullable DiscoverySource find(VrProperties properties, Environment environment,
			@Nullable VrDiscovery bean) {
		return (bean != null || StringUtils.hasText(properties.discovery().dns()))
				? new DiscoverySource(properties, environment, bean) : null;
	}

	private void checkConflicts() {
		VrProperties vr = this.properties;
		reject(!vr.members().isEmpty(), "vr.members", String.join(",", vr.members()), "chooses its own members");
		reject(!vr.join().isEmpty(), "vr.join", String.join(",", vr.join()), "is joined without a list of addresses");
		reject(vr.memberId() != null, "vr.member-id", vr.memberId(), "assigns the IDs of its members");
		reject(vr.mode() == VrProperties.Mode.WITNESS, "vr.mode", "witness",
				"has no witness, because its instances are interchangeable");
		reject(vr.groups().number() > 0, "vr.groups.number", vr.groups().number(), "cannot be one of several groups");
		reject(vr.embedded().groups() > 1, "vr.embedded.groups", vr.embedded().groups(),
				"cannot be one of several groups");
		if (vr.discovery().replaceAfter().compareTo(vr.timing().viewChangeTimeout()) < 0) {
			throw StartupException.ofProperty("vr.discovery.replace-after",
					vr.discovery().replaceAfter().toMillis() + "ms",
					"it is shorter than 'vr.timing.view-change-timeout', so a member would be replaced before it is suspected",
					"Use several times the view-change timeout.");
		}
	}

	private void reject(boolean conflict, String property, @Nullable Object value, String reason) {
		if (conflict) {
			throw StartupException.ofProperty(property, value, "a group that uses discovery " + reason,
					"Remove either '" + property + "' or "
							+ ((this.bean != null) ? "the VrDiscovery bean." : "'" + DNS + "'."));
		}
	}

	private MemberEntry parse(String text) {
		Matcher matcher = FORM.matcher(text);
		if (!matcher.matches()) {
			throw StartupException.ofProperty(DNS, text, "the value is not one DNS name",
					"Use name or name:port, for example 'shop-headless' or 'shop-headless:8080'.");
		}
		return (matcher.group("port") != null) ? MemberEntry.parse(DNS, text, false)
				: new MemberEntry(text, matcher.group("name"), port().number());
	}

	/**
	 * Return the DNS name used for discovery, which an instance's TLS certificate may
	 * name instead of that instance's address. Returns {@code null} if there is no such
	 * name.
	 */
	@Nullable String sharedName() {
		// A TLS host name may contain neither an underscore nor a trailing dot
		return (this.dns != null && !this.dns.host().contains("_"))
				? StringUtils.trimTrailingCharacter(this.dns.host(), '.') : null;
	}

	DiscoverySettings settings(@Nullable Platform platform) {
		if (this.dns != null && this.dns.port() <= 0) {
			throw StartupException.ofProperty(DNS, this.dns.text(),
					"the name has no port, and '" + port().property()
							+ "' is not a fixed port that all instances share",
					"Set '" + port().property() + "', or use name:port. In a test with a random port, set '" + DNS
							+ "=' to run a group of one.");
		}
		String address = this.properties.address();
		return new DiscoverySettings(this::lookUp,
				(address != null) ? MemberEntry.parse("vr.address", address, false).hostAndPort() : null, this::isOwn,
				platform);
	}

	private DnsLookup.Answer lookUp() throws IOException {
		if (this.bean != null) {
			return new DnsLookup.Answer("",
					this.bean.getAddresses()
						.stream()
						.map((address) -> MemberEntry.parse("VrDiscovery", address, false).hostAndPort())
						.toList());
		}
		MemberEntry name = Objects.requireNonNull(this.dns);
		DnsLookup.Answer answer = new DnsLookup().resolve(name.host(),
				boundAddress() instanceof Inet6Address || Boolean.getBoolean("java.net.preferIPv6Addresses"));
		return new DnsLookup.Answer(answer.name(),
				answer.addresses().stream().map((host) -> host + ":" + name.port()).toList());
	}

	/**
	 * Return whether an address has this instance's port, and a host on which it listens.
	 */
	private boolean isOwn(String address) {
		MemberEntry entry = MemberEntry.parse("vr.address", address, false);
		return entry.port() == ((this.dns != null) ? this.dns.port() : port().number()) && listensOn(entry.host());
	}

	private @Nullable InetAddress boundAddress() {
		return Binder.get(this.environment).bind("server.address", InetAddress.class).orElse(null);
	}

	private boolean listensOn(String name) {
		try {
			InetAddress host = InetAddress.getByName(name);
			InetAddress bound = boundAddress();
			return (bound != null && !bound.isAnyLocalAddress()) ? bound.equals(host) : LocalHosts.isLocal(host);
		}
		catch (UnknownHostException _) {
			return false;
		}
	}

	/**
	 * Return the URI at which to probe an instance again, in case it serves the transport
	 * on its web server's port while this replica uses a dedicated port.
	 */
	@Nullable URI applicationBase(String address, boolean refused, WebStack stack) {
		MemberEntry entry = MemberEntry.parse("vr.address", address, false);
		int serverPort = refused ? TransportPort.serverPort(this.environment) : entry.port();
		if (!port().own() || stack == WebStack.NONE || serverPort <= 0 || (refused && listensOn(entry.host()))) {
			return null;
		}
		return URI
			.create("%s://%s:%s%s".formatted(PortTls.isSetOnServer(this.environment) ? "wss" : "ws", entry.uriHost(),
					serverPort, TransportPath.ofAnyApplication(this.environment, this.properties.transport(), stack)));
	}

	private TransportPort port() {
		return TransportPort.of(this.environment);
	}

}
