package dev.viewstamped.internal.protocol.model;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * A score of how well a set of voting members is spread over failure domains. Of two sets
 * of the same size, the one with fewer voters in its most crowded domains compares as
 * greater. Wide domains (zones) are compared first, then narrow ones (nodes), and then IP
 * address prefixes, because platforms assign a subnet to each zone or node.
 */
public final class Spread implements Comparable<Spread> {

	private static final int MAX_PREFIX_BITS = 128;

	/**
	 * For each voter, the number of other voters in the same failure domain, highest
	 * first. One such sequence follows another, from the widest domains to the narrowest.
	 */
	private final int[] crowding;

	private Spread(int[] crowding) {
		this.crowding = crowding;
	}

	public static Spread of(List<Placement> voters) {
		List<byte[]> ips = voters.stream().map(Placement::ip).toList();
		IntStream named = IntStream.rangeClosed(1, Placement.MAX_DEPTH)
			.flatMap((depth) -> crowding(voters, (one, other) -> one.domain(depth) != null
					&& Objects.equals(one.domain(depth), other.domain(depth))));
		IntStream subnets = IntStream.rangeClosed(1, MAX_PREFIX_BITS)
			.flatMap((bits) -> crowding(ips, (one, other) -> commonBits(one, other) >= bits));
		return new Spread(IntStream.concat(named, subnets).toArray());
	}

	private static <T> IntStream crowding(List<T> voters, BiPredicate<T, T> together) {
		int[] neighbors = new int[voters.size()];
		for (int i = 0; i < neighbors.length; i++) {
			for (int j = 0; j < neighbors.length; j++) {
				neighbors[i] += (i != j && together.test(voters.get(i), voters.get(j))) ? 1 : 0;
			}
		}
		Arrays.sort(neighbors);
		return IntStream.range(0, neighbors.length).map((i) -> neighbors[neighbors.length - 1 - i]);
	}

	private static int commonBits(byte[] one, byte[] other) {
		if (one.length != other.length) {
			return 0;
		}
		int index = Arrays.mismatch(one, other);
		return (index < 0) ? Byte.SIZE * one.length
				: Byte.SIZE * index + Integer.numberOfLeadingZeros((one[index] ^ other[index]) << 24);
	}

	/**
	 * Return the narrowest named domain that holds most of the voters, if there are
	 * several voters.
	 */
	public static @Nullable String domainOfMajority(List<Placement> voters) {
		for (int depth = Placement.MAX_DEPTH; depth > 0 && voters.size() > 1; depth--) {
			Map<String, Integer> counts = new HashMap<>();
			for (Placement voter : voters) {
				String domain = voter.domain(depth);
				if (domain != null && 2 * counts.merge(domain, 1, Integer::sum) > voters.size()) {
					return domain;
				}
			}
		}
		return null;
	}

	@Override
	public int compareTo(Spread other) {
		return Arrays.compare(other.crowding, this.crowding);
	}

}
