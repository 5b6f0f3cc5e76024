package dev.viewstamped.internal.spring.config;

import java.util.List;

import dev.viewstamped.internal.feature.kubernetes.PodAddresses;
import dev.viewstamped.internal.feature.kubernetes.PodName;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * This application's StatefulSet pod, whose ordinal tells whether it is one of the
 * group's configured initial members or joins later. All pods have the same settings, so
 * the name tells what a pod is when it starts: one with a place in the list begins as
 * that member, and any later one joins the group through them.
 *
 * @param name name of the pod
 * @param firstMembers addresses as host:port
 */
public record StatefulSetPod(PodName name, List<String> firstMembers) {

	/**
	 * Find the pod.
	 * @return the pod; {@code null} if this is none, or no members are set
	 */
	public static @Nullable StatefulSetPod find(Environment environment) {
		if (!CloudPlatform.KUBERNETES.isActive(environment)) {
			return null;
		}
		String podName = environment.getProperty("POD_NAME");
		PodName name = PodName.parse(StringUtils.hasText(podName) ? podName : environment.getProperty("HOSTNAME", ""));
		List<String> members = list(environment, "vr.members");
		if (members.isEmpty()) {
			members = list(environment, "vr.join");
		}
		if (name == null || members.isEmpty()) {
			return null;
		}
		return new StatefulSetPod(name,
				MemberEntry.parseAll("vr.members", members, false).stream().map(MemberEntry::hostAndPort).toList());
	}

	static List<String> list(Environment environment, String property) {
		return Binder.get(environment).bind(property, Bindable.listOf(String.class)).orElse(List.of());
	}

	/**
	 * Addresses of the pods of the set.
	 * @return the addresses; {@code null} if the first members are not the first pods of
	 * the set
	 */
	public @Nullable PodAddresses addresses() {
		PodAddresses addresses = PodAddresses.of(this.firstMembers);
		return (addresses != null && addresses.set().equals(this.name.set())) ? addresses : null;
	}

	/**
	 * Whether the pod has no place among the first members.
	 */
	boolean joins() {
		return this.name.ordinal() >= this.firstMembers.size();
	}

}
