package dev.viewstamped.manifests;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.internal.status.JvmMemory;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Volume;

/**
 * Checks the container's environment: variables must name existing properties, and
 * addresses and ports must match the other objects.
 */
final class EnvironmentRules {

	private static final Set<String> NON_PROPERTY_VARIABLES = Set.of("POD_NAME", "POD_NAMESPACE", "JAVA_TOOL_OPTIONS",
			"MALLOC_ARENA_MAX");

	private static final Pattern REFERENCE = Pattern.compile("\\$\\(([^)]+)\\)");

	private final Manifests manifests;

	EnvironmentRules(Manifests manifests) {
		this.manifests = manifests;
	}

	void check() {
		names(this.manifests.container());
		addresses();
		port("http", "SERVER_PORT");
		port("management", "MANAGEMENT_SERVER_PORT");
		require(this.manifests.value("JAVA_TOOL_OPTIONS").contains("-Dsun.net.inetaddr.ttl="),
				"JAVA_TOOL_OPTIONS: a pod that restarts with a new address is not found for 30 seconds");
		require(this.manifests.value("SERVER_SSL_BUNDLE").isEmpty()
				|| this.manifests.value("MANAGEMENT_SERVER_SSL_ENABLED").equals("false"),
				"MANAGEMENT_SERVER_SSL_ENABLED: has to be false, or the probes need https");
		require(Set.of("memory", "durable").contains(this.manifests.value("VR_STORAGE_MODE")),
				"VR_STORAGE_MODE: not set, so the sample would write to the read-only root file system");
		users();
		memory();
		this.manifests.variable("VR_TRANSPORT_SECRET")
			.ifPresentOrElse(
					(variable) -> require(
							variable.getValueFrom() != null && variable.getValueFrom().getSecretKeyRef() != null,
							"VR_TRANSPORT_SECRET: does not come from a Secret"),
					() -> require(false, "VR_TRANSPORT_SECRET: not set, so connections are not authenticated"));
	}

	private void memory() {
		String options = this.manifests.value("JAVA_TOOL_OPTIONS");
		Matcher heap = Pattern.compile("-Xmx(\\d+)m").matcher(options);
		long heapMegabytes = heap.find() ? Long.parseLong(heap.group(1)) : 0;
		require(options.contains(JvmOptionsTests.advisedOptions(heapMegabytes))
				&& this.manifests.value("MALLOC_ARENA_MAX").equals("2"),
				"JAVA_TOOL_OPTIONS or MALLOC_ARENA_MAX: differs from the manual");
		long limitBytes = this.manifests.container()
			.getResources()
			.getLimits()
			.get("memory")
			.getNumericalAmount()
			.longValue();
		require(heapMegabytes > 0 && !new JvmMemory(heapMegabytes << 20, limitBytes).exceedsContainer(),
				"JAVA_TOOL_OPTIONS: -Xmx leaves the JVM too little of the memory limit");
	}

	/**
	 * The sample does not start in a cluster without users.
	 */
	private void users() {
		Set<String> secretVolumes = this.manifests.pod()
			.getVolumes()
			.stream()
			.filter((volume) -> volume.getSecret() != null)
			.map(Volume::getName)
			.collect(Collectors.toSet());
		require(this.manifests.container()
			.getVolumeMounts()
			.stream()
			.anyMatch((mount) -> secretVolumes.contains(mount.getName())
					&& this.manifests.value("SPRING_CONFIG_IMPORT").equals("configtree:" + mount.getMountPath() + "/")),
				"SPRING_CONFIG_IMPORT: does not read the users from a Secret");
	}

	private void names(Container container) {
		KnownProperties properties = KnownProperties.onClasspath();
		Set<String> before = new HashSet<>();
		for (EnvVar variable : container.getEnv()) {
			String name = variable.getName();
			require(NON_PROPERTY_VARIABLES.contains(name) || properties.contains(name),
					name + ": there is no such property");
			require(!name.startsWith("MANAGEMENT_ENDPOINT_HEALTH_GROUP"),
					name + ": the library configures the health groups itself");
			Matcher references = REFERENCE.matcher((variable.getValue() != null) ? variable.getValue() : "");
			while (references.find()) {
				require(before.contains(references.group(1)),
						name + ": refers to " + references.group(1) + ", which is not defined before it");
			}
			require(before.add(name), name + ": occurs twice");
		}
	}

	private void addresses() {
		String host = "." + this.manifests.statefulSet().getSpec().getServiceName() + ":"
				+ this.manifests.value("SERVER_PORT");
		List<String> members = List.of(this.manifests.value("VR_MEMBERS").split(","));
		List<String> witness = this.manifests.witness().map((set) -> pod(set, 0)).stream().toList();
		Stream<String> replicas = IntStream.range(0, members.size() - witness.size())
			.mapToObj((ordinal) -> pod(this.manifests.replicas(), ordinal));
		String expected = Stream.concat(replicas, witness.stream())
			.map((pod) -> pod + host)
			.collect(Collectors.joining(","));
		require(expected.equals(String.join(",", members)), "VR_MEMBERS: has to be " + expected);
		require(members.size() >= 3 && members.size() <= this.manifests.groupSize(), "VR_MEMBERS: the " + members.size()
				+ " initial members do not match the " + this.manifests.groupSize() + " pods");
		require(("$(POD_NAME)" + host).equals(this.manifests.value("VR_ADDRESS")),
				"VR_ADDRESS: has to be $(POD_NAME)" + host);
	}

	private static String pod(Manifests set, int ordinal) {
		return set.statefulSet().getMetadata().getName() + "-" + ordinal;
	}

	private void port(String name, String variable) {
		require(this.manifests.container()
			.getPorts()
			.stream()
			.anyMatch((port) -> name.equals(port.getName())
					&& port.getContainerPort().toString().equals(this.manifests.value(variable))),
				variable + ": is not the port '" + name + "' of the container");
	}

	private void require(boolean condition, String problem) {
		this.manifests.require(condition, problem);
	}

}
