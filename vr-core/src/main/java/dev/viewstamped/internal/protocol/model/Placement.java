package dev.viewstamped.internal.protocol.model;

import java.net.InetAddress;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The location of an instance, used to judge which instances may fail together.
 *
 * @param location its failure domains from the widest to the narrowest, such as
 * {@code zone/node}. Any of them may be empty if it is not known
 * @param address its host and port
 */
public record Placement(String location, String address) {

	/** The maximum number of failure domains in a location. */
	public static final int MAX_DEPTH = 4;

	/** The maximum length of a location. */
	public static final int MAX_LOCATION_BYTES = 255;

	private static final Pattern IP_ADDRESS = Pattern
		.compile("((?:(?:25[0-5]|2[0-4]\\d|1?\\d?\\d)\\b\\.?){4}|\\[[\\p{XDigit}:.]+]):\\d+");

	/**
	 * Return the path of the failure domain at a depth, such as {@code zone/node} for 2.
	 * @param depth 1 for the widest
	 * @return the name, or {@code null} if it is not known
	 */
	public @Nullable String domain(int depth) {
		List<String> names = List.of(this.location.split("/"));
		return (depth <= names.size() && !names.get(depth - 1).isEmpty()) ? String.join("/", names.subList(0, depth))
				: null;
	}

	/**
	 * Return the bytes of the IP address, or none for a host name.
	 */
	byte[] ip() {
		Matcher matcher = IP_ADDRESS.matcher(this.address);
		try {
			return matcher.matches() ? InetAddress.ofLiteral(matcher.group(1)).getAddress() : new byte[0];
		}
		catch (IllegalArgumentException _) {
			return new byte[0];
		}
	}

}
