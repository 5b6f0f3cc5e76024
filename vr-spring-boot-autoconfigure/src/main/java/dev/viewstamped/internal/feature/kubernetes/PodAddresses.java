package dev.viewstamped.internal.feature.kubernetes;

import java.util.List;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * Maps the pod ordinals of a StatefulSet to member addresses and back. An address
 * consists of the pod's name, the domain of the governing service and a port, as in
 * {@code vr-0.vr-peers:8080}.
 */
public final class PodAddresses {

	private final String set;

	private final String suffix;

	private PodAddresses(String set, String suffix) {
		this.set = set;
		this.suffix = suffix;
	}

	/**
	 * Derive the address pattern from the addresses of the first pods.
	 * @param first the pod addresses as host:port, by ascending ordinal starting at 0
	 * @return the mapping, or {@code null} if the addresses do not belong to the pods of
	 * a single StatefulSet
	 */
	public static @Nullable PodAddresses of(List<String> first) {
		if (first.isEmpty()) {
			return null;
		}
		int end = endOfPodName(first.get(0));
		PodName pod = PodName.parse(first.get(0).substring(0, end));
		if (pod == null) {
			return null;
		}
		PodAddresses addresses = new PodAddresses(pod.set(), first.get(0).substring(end));
		return addresses.first(first.size()).equals(first) ? addresses : null;
	}

	private static int endOfPodName(String address) {
		int dot = address.indexOf('.');
		int colon = address.indexOf(':');
		int end = (dot >= 0) ? dot : colon;
		return (end >= 0) ? end : address.length();
	}

	/**
	 * Return the name of the StatefulSet.
	 * @return the name
	 */
	public String set() {
		return this.set;
	}

	/**
	 * Return the address of a pod.
	 * @param ordinal the pod's ordinal
	 * @return the address as host:port
	 */
	public String of(int ordinal) {
		return new PodName(this.set, ordinal) + this.suffix;
	}

	/**
	 * Return the addresses of the first pods.
	 * @param count the number of pods
	 * @return the addresses, by ascending ordinal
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
