package dev.viewstamped.internal.spi.boot;

import java.util.List;

import dev.viewstamped.internal.boot.address.MemberEntry;
import dev.viewstamped.internal.spi.platform.PodAddresses;
import dev.viewstamped.internal.spi.platform.PodName;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * The StatefulSet pod that runs this application. All pods share the same settings, so
 * the ordinal in the pod's name determines how it starts. A pod whose ordinal is an index
 * into the member list starts as that initial member. Any later pod joins the group
 * through the initial members.
 *
 * @param name the name of the pod
 * @param initialMembers the addresses of the initial members, as host:port
 */
public record StatefulSetPod(PodName name, List<String> initialMembers) {

	/**
	 * Detect the pod from the environment.
	 * @return the pod, or {@code null} if the application is not running in a StatefulSet
	 * pod or no members are configured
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

	public static List<String> list(Environment environment, String property) {
		return Binder.get(environment).bind(property, Bindable.listOf(String.class)).orElse(List.of());
	}

	/**
	 * Return the addresses of the StatefulSet's pods.
	 * @return the addresses, or {@code null} if the initial members are not the first
	 * pods of this StatefulSet
	 */
	public @Nullable PodAddresses addresses() {
		PodAddresses addresses = PodAddresses.of(this.initialMembers);
		return (addresses != null && addresses.set().equals(this.name.set())) ? addresses : null;
	}

	/**
	 * Return whether this pod joins the group rather than being an initial member.
	 */
	public boolean joins() {
		PodAddresses addresses = addresses();
		if (addresses == null) {
			return this.name.ordinal() >= this.initialMembers.size();
		}
		// Look for this pod's address instead of comparing its ordinal with the list's
		// size, because the list's last member may be a witness rather than a pod
		return !this.initialMembers.contains(addresses.of(this.name.ordinal()));
	}

}
