package dev.viewstamped.internal.transport;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import javax.naming.CommunicationException;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.OperationNotSupportedException;
import javax.naming.ServiceUnavailableException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

import org.springframework.util.StringUtils;

/**
 * Resolves a DNS name to the addresses of all instances. It queries the name servers
 * through JNDI to bypass the cache of {@link InetAddress}, which can be configured only
 * for the whole JVM. JNDI ignores search domains, so this class applies them itself. JNDI
 * also ignores the hosts file, so a failed lookup falls back to {@link InetAddress}.
 */
public final class DnsLookup {

	private static final String NDOTS = "ndots:";

	private final Path resolverConfiguration;

	/**
	 * Create a lookup that uses the name servers and search domains of this machine.
	 */
	public DnsLookup() {
		this(Path.of("/etc/resolv.conf"));
	}

	DnsLookup(Path resolverConfiguration) {
		this.resolverConfiguration = resolverConfiguration;
	}

	/**
	 * Return the addresses of a name in the preferred family, or in the other one if it
	 * has none, so that an instance with both appears once. Blocks.
	 */
	public Answer resolve(String name, boolean prefersIpv6) throws IOException {
		try {
			return query(candidates(name), prefersIpv6);
		}
		catch (NamingException ex) {
			return answer("", fallBack(name, ex), prefersIpv6);
		}
	}

	static Answer answer(String name, List<InetAddress> found, boolean prefersIpv6) {
		boolean ipv4 = prefersIpv6 ? found.stream().allMatch(Inet4Address.class::isInstance)
				: found.stream().anyMatch(Inet4Address.class::isInstance);
		return new Answer(StringUtils.trimTrailingCharacter(name, '.').toLowerCase(Locale.ROOT),
				found.stream()
					.filter((address) -> ipv4 == (address instanceof Inet4Address))
					.map((address) -> ipv4 ? address.getHostAddress() : "[" + address.getHostAddress() + "]")
					.toList());
	}

	private static List<InetAddress> fallBack(String name, NamingException failure) throws IOException {
		try {
			return List.of(InetAddress.getAllByName(name));
		}
		catch (UnknownHostException _) {
			throw new IOException("'" + name + "' does not resolve (" + ((failure instanceof CommunicationException)
					? "no name server answers" : failure.getExplanation()) + ")", failure);
		}
	}

	/**
	 * Return the names to try, in the order of resolv.conf(5).
	 */
	List<String> candidates(String name) throws IOException {
		if (name.endsWith(".") || !Files.exists(this.resolverConfiguration)) {
			return List.of(name);
		}
		List<String> domains = List.of();
		int minDots = 1;
		for (String line : Files.readAllLines(this.resolverConfiguration, StandardCharsets.ISO_8859_1)) {
			List<String> words = List.of(line.replaceFirst("[#;].*", "").strip().split("\\s+"));
			if (words.getFirst().equals("search") || words.getFirst().equals("domain")) {
				domains = words.subList(1, words.size());
			}
			for (String word : words) {
				if (word.matches(NDOTS + "\\d{1,2}")) {
					minDots = Integer.parseInt(word.substring(NDOTS.length()));
				}
			}
		}
		List<String> names = new ArrayList<>();
		domains.stream().filter((domain) -> !domain.equals(".")).forEach((domain) -> names.add(name + "." + domain));
		names.add((StringUtils.countOccurrencesOf(name, ".") >= minDots) ? 0 : names.size(), name);
		return List.copyOf(names);
	}

	// The DNS provider takes a Hashtable
	@SuppressWarnings("JdkObsolete")
	private Answer query(List<String> names, boolean prefersIpv6) throws NamingException {
		DirContext context = new InitialDirContext(new Hashtable<>(Map.of(Context.INITIAL_CONTEXT_FACTORY,
				"com.sun.jndi.dns.DnsContextFactory", "com.sun.jndi.dns.timeout.retries", "2")));
		try {
			NamingException failure = new NameNotFoundException("it has no address");
			for (String name : names) {
				try {
					List<InetAddress> found = records(context, name, prefersIpv6 ? "AAAA" : "A");
					found = found.isEmpty() ? records(context, name, prefersIpv6 ? "A" : "AAAA") : found;
					if (!found.isEmpty()) {
						return answer(name, found, prefersIpv6);
					}
				}
				catch (NameNotFoundException | ServiceUnavailableException | OperationNotSupportedException ex) {
					// The server answered NXDOMAIN, SERVFAIL or REFUSED, so try the next
					// name
					failure = ex;
				}
			}
			throw failure;
		}
		finally {
			context.close();
		}
	}

	// JNDI is safe here: its DNS provider returns only text, and deserializes no objects
	@SuppressWarnings("BanJNDI")
	private static List<InetAddress> records(DirContext context, String name, String type) throws NamingException {
		Attribute records = context.getAttributes(name, new String[] { type }).get(type);
		List<InetAddress> addresses = new ArrayList<>();
		for (int i = 0; records != null && i < records.size(); i++) {
			addresses.add(InetAddress.ofLiteral(records.get(i).toString()));
		}
		return addresses;
	}

	/**
	 * The result of a lookup.
	 *
	 * @param name the fully qualified name that has resolved, or an empty string if it is
	 * not known
	 * @param addresses the addresses as they are written in a URI
	 */
	public record Answer(String name, List<String> addresses) {
	}

}
