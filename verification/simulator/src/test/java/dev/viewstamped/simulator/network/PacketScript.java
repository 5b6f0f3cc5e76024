package dev.viewstamped.simulator.network;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntSupplier;

import dev.viewstamped.simulator.network.PacketSimulator.Verdict;
import dev.viewstamped.simulator.story.Story;

/**
 * The packet rules of a {@link Story}. The first rule that matches a packet determines
 * what happens to it.
 */
public final class PacketScript implements PacketSimulator.Filter {

	private static final int ANY = -1;

	private final PacketSimulator packets;

	private final IntSupplier clientNode;

	private final List<Rule> rules = new ArrayList<>();

	/**
	 * Create a script without rules.
	 * @param packets the network
	 * @param clientNode supplies the current node of client 0
	 */
	public PacketScript(PacketSimulator packets, IntSupplier clientNode) {
		this.packets = packets;
		this.clientNode = clientNode;
	}

	public void add(Selector selector, Verdict verdict) {
		this.rules.add(new Rule(selector, verdict));
	}

	public void clear() {
		this.rules.clear();
	}

	@Override
	public Verdict judge(Packet packet) {
		for (Rule rule : this.rules) {
			if (matches(packet, rule.selector())) {
				return rule.verdict();
			}
		}
		return Verdict.PASS;
	}

	public boolean isHeld(Selector selector) {
		return this.packets.held().stream().anyMatch((packet) -> matches(packet, selector));
	}

	public void release(Selector selector) {
		this.packets.release((packet) -> matches(packet, selector));
	}

	private boolean matches(Packet packet, Selector selector) {
		boolean kind = selector.kinds().isEmpty()
				|| selector.kinds().stream().anyMatch((type) -> type.isInstance(packet.message()));
		return isAt(selector.from(), packet.from()) && isAt(selector.to(), packet.to()) && kind;
	}

	private boolean isAt(int named, int node) {
		return named == ANY || node == ((named == Story.CLIENT) ? this.clientNode.getAsInt() : named);
	}

	/**
	 * Selects messages between two nodes.
	 *
	 * @param from the sender, or -1 for any
	 * @param to the receiver, or -1 for any
	 * @param kinds the message types, or an empty list for all
	 */
	public record Selector(int from, int to, List<Class<?>> kinds) {

		public static Selector of(int from, int to, Class<?>... kinds) {
			return new Selector(from, to, Arrays.asList(kinds));
		}

	}

	private record Rule(Selector selector, Verdict verdict) {

	}

}
