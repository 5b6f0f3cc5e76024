package dev.viewstamped;

import java.util.List;

/**
 * The order of the packages, from the ground up. Each imports only those below it, and
 * those in one list do not know each other. {@code ArchitectureTests} holds that.
 */
public final class Floors {

	/** The packages below {@code dev.viewstamped}. */
	public static final List<List<String>> ALL = List.of(List.of("message", "state"), List.of("replica"),
			List.of("client"), List.of("storage", "transport"), List.of("runtime"), List.of("service"),
			List.of("event", "timer"), List.of("lock"), List.of("integration", "leader", "shedlock"),
			List.of("actuate", "kubernetes", "session"), List.of("autoconfigure"), List.of("embedded"));

	/** The packages of the protocol. */
	public static final List<List<String>> PROTOCOL = List.of(List.of("replica.port"),
			List.of("replica.log", "replica.session"), List.of("replica.core"), List.of("replica.checkpoint"),
			List.of("replica.transfer"), List.of("replica.normal"), List.of("replica.read"), List.of("replica.view"),
			List.of("replica.epoch"), List.of("replica.boot"));

	private Floors() {
	}

}
