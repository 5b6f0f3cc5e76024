package dev.viewstamped.internal.boot.address;

import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.viewstamped.internal.spi.StartupException;

/**
 * A member's host and port, parsed from an entry of {@code vr.members} or
 * {@code vr.join}.
 *
 * @param text the original entry
 * @param host the host in lower case, without brackets if it is an IPv6 address
 * @param port the port, or 0 if it is not known yet
 */
public record MemberEntry(String text, String host, int port) {

	private static final Pattern FORM = Pattern
		.compile("(?:wss?://)?(?:\\[(?<v6>[0-9A-Fa-f:.]+)]|(?<name>[A-Za-z0-9._-]+)):(?<port>\\d{1,5})(?<path>/\\S*)?");

	private static final Pattern LOOPBACK = Pattern.compile("127(\\.\\d{1,3}){3}");

	private static final String REMEDY = "Use host:port or ws[s]://host:port[/path], for example 'localhost:8080'.";

	public boolean hasSameAddress(MemberEntry other) {
		return this.port == other.port && canonicalHost().equals(other.canonicalHost());
	}

	/** Return the host, with an IPv6 address in the form that Java writes. */
	public String canonicalHost() {
		return (this.host.indexOf(':') < 0) ? this.host : InetAddress.ofLiteral(this.host).getHostAddress();
	}

	public String hostAndPort() {
		return uriHost() + ":" + this.port;
	}

	public String uriHost() {
		return (this.host.indexOf(':') < 0) ? this.host : "[" + this.host + "]";
	}

	/**
	 * Return whether the host is a loopback name or address, without a DNS lookup.
	 */
	public boolean isLoopback() {
		return this.host.equals("localhost") || canonicalHost().equals("0:0:0:0:0:0:0:1")
				|| LOOPBACK.matcher(this.host).matches();
	}

	/**
	 * Parse an entry.
	 * @param unknownPort whether the port may be 0
	 */
	public static MemberEntry parse(String property, String text, boolean unknownPort) {
		Matcher matcher = FORM.matcher(text);
		boolean uri = text.startsWith("ws://") || text.startsWith("wss://");
		if (!matcher.matches() || (matcher.group("path") != null && !uri)) {
			throw StartupException.ofProperty(property, text, "the value is not a valid member address", REMEDY);
		}
		int port = Integer.parseInt(matcher.group("port"));
		if (port > 65535 || (port == 0 && !unknownPort)) {
			throw StartupException.ofProperty(property, text, "the port is not between 1 and 65535", REMEDY);
		}
		String host = (matcher.group("v6") != null) ? matcher.group("v6") : matcher.group("name");
		if ((matcher.group("v6") != null) ? !isAddress(host) : !isHostName(host)) {
			throw StartupException.ofProperty(property, text, "'" + host + "' is not a valid host name", REMEDY);
		}
		return new MemberEntry(text, host.toLowerCase(Locale.ROOT), port);
	}

	private static boolean isAddress(String text) {
		try {
			return InetAddress.ofLiteral(text) != null;
		}
		catch (IllegalArgumentException _) {
			return false;
		}
	}

	/**
	 * Return whether a string is a valid host name. Underscores are allowed because
	 * container runtimes assign and resolve such names, although {@link URI} rejects
	 * them.
	 */
	public static boolean isHostName(String text) {
		return URI.create("ws://" + text.replace('_', 'x')).getHost() != null;
	}

	/**
	 * Parse a member list and reject duplicate addresses.
	 * @param unknownPorts whether ports may be 0
	 */
	public static List<MemberEntry> parseAll(String property, List<String> values, boolean unknownPorts) {
		List<MemberEntry> entries = new ArrayList<>();
		for (String text : values) {
			MemberEntry entry = parse(property, text, unknownPorts);
			for (MemberEntry earlier : entries) {
				if (entry.port() != 0 && entry.hasSameAddress(earlier)) {
					throw StartupException.ofProperty(property, String.join(",", values),
							"'" + entry.hostAndPort() + "' is listed twice",
							"List each member of the group once, in member ID order.");
				}
			}
			entries.add(entry);
		}
		return List.copyOf(entries);
	}

}
