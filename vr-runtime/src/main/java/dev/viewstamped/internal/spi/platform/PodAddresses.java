package dev.viewstamped.internal.spi.platform;

import java.util.List;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * Maps the pod ordinals of a StatefulSet to member addresses and back. An address
 * consists of the pod's name, the domain of the governing service and a port, as in
 * {@code vr-0.vr-peers:8080}. A witness has settings of its own, so it is not one of
 * these pods.
 */
public final class PodAddresses {

	private static final int MIN_PODS_BESIDE_WITNESS = 2;

	private final String set;

	private final String suffix;

	private final @Nullable String witness;

	private PodAddresses(String set, String suffix, @Nullable String witness) {
		this.set = set;
		this.suffix = suffix;
		this.witness = witness;
	}

	/**
	 * Derive the address pattern from the addresses of the first pods.
	 * @param first the pod addresses as host:port, by ascending ordinal starting at 0. If
	 * there are at least two pods, the list may end with the address of a witness
	 * @return the mapping, or {@code null} if the addresses do not belong to the pods of
	 * a single StatefulSet
	 */
	public static @Nullable PodAddresses of(List<String> first) {
		if (first.isEmpty()) {
			return null;
		}
		int end = endOfPodName(first.getFirst());
		PodName pod = PodName.parse(first.getFirst().substring(0, end));
		if (pod == null) {
			return null;
		}
		PodAddresses addresses = new PodAddresses(pod.set(), first.getFirst().substring(end), null);
		int last = first.size() - 1;
		if (last >= MIN_PODS_BESIDE_WITNESS && addresses.ordinal(first.get(last)) < 0) {
			return addresses.first(last).equals(first.subList(0, last))
					? new PodAddresses(addresses.set, addresses.suffix, first.get(last)) : null;
		}
		return addresses.first(first.size()).equals(first) ? addresses : null;
	}

	private static int endOfPodName(String address) {
		int dot = address.indexOf('.');
		int colon = address.indexOf(':');
		int end = (dot >= 0) ? dot : colon;
		return (end >= 0) ? end : address.length();
	}

	public String set() {
		return this.set;
	}

	/**
	 * Return whether an address is that of the witness, which the initial member list may
	 * name after the StatefulSet's pods.
	 */
	public boolean isWitness(String address) {
		return address.equals(this.witness);
	}

	public String of(int ordinal) {
		return new PodName(this.set, ordinal) + this.suffix;
	}

	/**
	 * Return the addresses of the pods with the ordinals 0 to {@code count - 1}.
	 */
	public List<String> first(int count) {
		return IntStream.range(0, count).mapToObj(this::of).toList();
	}

	/**
	 * Return the ordinal of the pod at the given address.
	 * @param address an address as host:port
	 * @return the ordinal, or -1 if the address does not belong to a pod of the
	 * StatefulSet
	 */
	public int ordinal(String address) {
		PodName pod = PodName.parse(address.substring(0, endOfPodName(address)));
		return (pod != null && of(pod.ordinal()).equals(address)) ? pod.ordinal() : -1;
	}

}
