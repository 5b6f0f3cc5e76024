package dev.viewstamped;

import java.util.List;
import java.util.stream.Stream;

/**
 * The layering of the packages under {@code dev.viewstamped}, from the bottom up. A
 * package may import only packages of lower layers. {@code ArchitectureTests} enforces
 * this.
 */
public final class Layers {

	/** The values, messages and state that the protocol works with. */
	public static final List<List<String>> DATA = below("internal.protocol.", "model", "message", "codec", "state");

	/** The parts of a replica. */
	public static final List<List<String>> REPLICA = below("internal.protocol.replica.", "port", "log session clock",
			"core", "checkpoint", "transfer", "normal", "read", "view", "epoch", "startup");

	/** The whole library. */
	public static final List<List<String>> ALL = Stream.of(DATA, below("internal.protocol.", "replica", "client"),
			below("internal.", "thread"),
			below("internal.io.", "storage wire websocket", "tomcat", "transport", "runtime"),
			below("internal.service.", "common", "json", "key", "failure", "handler", "propagation", "map", "execution",
					"partition", "template"),
			below("internal.", "group problem"),
			below("internal.feature.", "event timer maintenance console backup", "lock", "leader kubernetes session"),
			below("", "integration shedlock"), below("internal.spring.",
					"actuate config diagnostics validation propagation proxy", "web console", "context"),
			below("", "autoconfigure", "embedded"))
		.flatMap(List::stream)
		.toList();

	private Layers() {
	}

	/**
	 * Build layers from names. Packages of one layer are separated by spaces.
	 */
	private static List<List<String>> below(String prefix, String... layers) {
		return Stream.of(layers).map((layer) -> Stream.of(layer.split(" ")).map(prefix::concat).toList()).toList();
	}

}
