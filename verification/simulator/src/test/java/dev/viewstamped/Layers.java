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
	public static final List<List<String>> DATA = below("internal.", "spi.codec", "protocol.model", "protocol.message",
			"protocol.codec", "protocol.state");

	/** The parts of a replica. */
	public static final List<List<String>> REPLICA = below("internal.protocol.replica.", "port", "options", "report",
			"log session clock", "core", "checkpoint", "transfer", "normal", "read", "view", "epoch", "autopilot",
			"startup", "successor");

	/**
	 * The engine and the test support. A package that is not listed belongs to the one
	 * around it.
	 */
	public static final List<List<String>> ALL = Stream.of(
			// vr-core
			DATA, below("internal.protocol.", "replica", "client discovery", "handshake"),
			below("internal.", "spi.log", "thread diagnostics", "spi.thread", "storage wire", "node"),
			// vr-runtime
			below("internal.", "spi.platform", "transport.websocket", "transport.tomcat transport.http", "transport",
					"status", "runtime"),
			// vr-spring
			below("internal.", "spi", "support spi.web"),
			below("internal.", "json.form", "json.check", "json.mapper", "json.direct", "json", "map.key spi.json"),
			below("internal.", "map", "handler.failure", "handler", "handler.context", "handler.execution"),
			below("", "reactive"), below("internal.", "template", "group web template.validation", "proxy"),
			below("internal.feature.", "event timer idempotency maintenance activity certificate backup", "lock",
					"leader layout"),
			// vr-cli
			below("internal.", "cli"),
			// vr-spring-boot-autoconfigure
			below("internal.", "embedded.demo spi.actuate boot.address", "spi.boot"),
			below("internal.boot.", "config diagnostics", "actuate", "web", "console", "context", "feature"),
			below("", "autoconfigure", "internal.embedded"),
			// vr-groups
			below("internal.shard.", "model", "routing", "member", "transaction", "move directory"),
			below("internal.", "shard", "partitioning", "partitioning.backup partitioning.actuate"),
			below("", "groups.autoconfigure"),
			// vr-spring-boot-test
			below("", "test"))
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
