package dev.viewstamped.simulator.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.history.ListCall.Append;
import dev.viewstamped.simulator.history.ListCall.Outcome;
import dev.viewstamped.simulator.history.ListCall.Read;
import dev.viewstamped.simulator.history.ListCall.Step;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a history of calls on append-only lists is strictly serializable, as Elle
 * does (Kingsbury and Alvaro, 2020). Tokens are unique, so the longest read of a list
 * reveals the order of its appends. That gives the dependencies between the calls, which
 * must not form a cycle together with their real-time order. The check needs only what
 * callers see, and its time is almost linear in the size of the history.
 * <p>
 * Lists start empty. End a history with a read of every list, since a lost append shows
 * only in a later read.
 */
public final class SerializabilityChecker {

	private static final String NAME = "S20-SERIALIZABLE";

	private final List<Node> calls = new ArrayList<>();

	private final Map<String, ListOrder> lists = new LinkedHashMap<>();

	private SerializabilityChecker(Collection<ListCall> history) {
		history.forEach((call) -> this.calls.add(new Node(call)));
	}

	/**
	 * Check a history.
	 * @param history the calls, in any order
	 * @throws InvariantViolation with the calls that no order explains
	 */
	public static void check(Collection<ListCall> history) {
		new SerializabilityChecker(history).check();
	}

	private void check() {
		this.calls.forEach(this::collect);
		this.lists.values().forEach(ListOrder::findEffectiveCalls);
		this.lists.values().forEach(ListOrder::addDependencies);
		List<Node> nodes = new ArrayList<>(this.calls.stream().filter((node) -> node.effective).toList());
		nodes.addAll(addRealTimeOrder(nodes));
		checkAcyclic(nodes);
	}

	private void collect(Node node) {
		Map<String, List<String>> appended = new HashMap<>();
		for (Step step : node.call().steps()) {
			ListOrder list = this.lists.computeIfAbsent(step.list(), ListOrder::new);
			List<String> own = appended.computeIfAbsent(step.list(), (name) -> new ArrayList<>());
			if (step instanceof Append append) {
				list.addAppend(node, append.token(), own.size());
				own.add(append.token());
			}
			else if (step instanceof Read read && node.call().outcome() == Outcome.SUCCEEDED) {
				list.addRead(node, read.tokens(), own);
			}
		}
	}

	/**
	 * Order each call after those that ended before it began. A chain of instants needs
	 * three edges for each call instead of one for each pair.
	 */
	private static Collection<Node> addRealTimeOrder(List<Node> calls) {
		TreeMap<Long, Node> instants = new TreeMap<>();
		for (Node node : calls) {
			if (node.call().outcome() == Outcome.SUCCEEDED) {
				node.precede(instants.computeIfAbsent(node.call().endNanos(), (nanos) -> new Node(null)),
						"ended before the begin of", "");
			}
		}
		instants.forEach((nanos, instant) -> followLastBefore(instants, nanos, instant));
		calls.forEach((node) -> followLastBefore(instants, node.call().beginNanos(), node));
		return instants.values();
	}

	private static void followLastBefore(TreeMap<Long, Node> instants, long nanos, Node node) {
		Map.Entry<Long, Node> earlier = instants.lowerEntry(nanos);
		if (earlier != null) {
			earlier.getValue().precede(node, "", "");
		}
	}

	/**
	 * Remove nodes without predecessors until none is left. If some remain, each has a
	 * predecessor among them, so walking backwards leads into a cycle.
	 */
	private static void checkAcyclic(List<Node> nodes) {
		Deque<Node> free = new ArrayDeque<>(nodes.stream().filter((node) -> node.predecessors == 0).toList());
		while (!free.isEmpty()) {
			for (Edge edge : free.remove().edges) {
				if (--edge.to().predecessors == 0) {
					free.add(edge.to());
				}
			}
		}
		List<Node> remaining = nodes.stream().filter((node) -> node.predecessors > 0).toList();
		if (remaining.isEmpty()) {
			return;
		}
		Map<Node, Node> predecessor = new HashMap<>();
		remaining.forEach((node) -> node.edges.forEach((edge) -> predecessor.putIfAbsent(edge.to(), node)));
		Set<Node> visited = new HashSet<>();
		Node current = remaining.get(0);
		while (visited.add(current)) {
			current = Objects.requireNonNull(predecessor.get(current));
		}
		// A short cycle is easier to read, and the first one often leads to a shorter one
		List<Edge> cycle = shortestCycleThrough(current).stream()
			.filter((edge) -> edge.from().call != null)
			.limit(10)
			.map((edge) -> shortestCycleThrough(edge.from()))
			.min(Comparator.comparingInt(List::size))
			.orElseThrow();
		throw new InvariantViolation(NAME, "no order explains this cycle: " + describe(cycle));
	}

	private static List<Edge> shortestCycleThrough(Node start) {
		Map<Node, Edge> reachedBy = new HashMap<>();
		Deque<Node> frontier = new ArrayDeque<>(List.of(start));
		while (!reachedBy.containsKey(start)) {
			for (Edge edge : frontier.remove().edges) {
				if (reachedBy.putIfAbsent(edge.to(), edge) == null) {
					frontier.add(edge.to());
				}
			}
		}
		Deque<Edge> cycle = new ArrayDeque<>();
		Node node = start;
		do {
			cycle.addFirst(Objects.requireNonNull(reachedBy.get(node)));
			node = cycle.getFirst().from();
		}
		while (node != start);
		return List.copyOf(cycle);
	}

	private static String describe(List<Edge> cycle) {
		StringBuilder text = new StringBuilder();
		for (Edge edge : cycle) {
			if (edge.from().call != null) {
				text.append(edge.from()).append(' ').append(edge.reason().formatted(edge.list())).append(' ');
			}
		}
		return text.append(cycle.get(0).from()).toString();
	}

	/**
	 * The appends and reads of one list.
	 */
	private static final class ListOrder {

		private final String name;

		private final Map<String, Writer> writers = new LinkedHashMap<>();

		private final List<Reader> readers = new ArrayList<>();

		private List<String> longest = List.of();

		private @Nullable Node longestReader;

		ListOrder(String name) {
			this.name = name;
		}

		void addAppend(Node node, String token, int earlierAppends) {
			if (this.writers.put(token, new Writer(node, earlierAppends)) != null) {
				throw new IllegalArgumentException(
						"The history appends the token '%s' to '%s' twice".formatted(token, this.name));
			}
		}

		void addRead(Node node, List<String> tokens, List<String> own) {
			int foreign = tokens.size() - own.size();
			InvariantViolation.check(foreign >= 0 && tokens.subList(foreign, tokens.size()).equals(own), NAME,
					"%s appended %s to %s, and then read %s", node, own, this.name, tokens);
			for (int i = 0; i < Math.min(tokens.size(), this.longest.size()); i++) {
				if (!tokens.get(i).equals(this.longest.get(i))) {
					throw new InvariantViolation(NAME, "at position %d of %s, %s read %s and %s read %s".formatted(i,
							this.name, node, tokens.get(i), this.longestReader, this.longest.get(i)));
				}
			}
			if (tokens.size() > this.longest.size()) {
				this.longest = tokens;
				this.longestReader = node;
			}
			this.readers.add(new Reader(node, foreign, own.size()));
		}

		/**
		 * A call has taken effect if one of its tokens was read, whatever its caller
		 * knows.
		 */
		void findEffectiveCalls() {
			Set<String> seen = new HashSet<>();
			Map<Node, Integer> appends = new HashMap<>();
			for (String token : this.longest) {
				Writer writer = this.writers.get(token);
				InvariantViolation.check(seen.add(token), NAME, "%s read %s twice in %s", this.longestReader, token,
						this.name);
				if (writer == null || writer.node().call().outcome() == Outcome.FAILED) {
					throw new InvariantViolation(NAME,
							"%s read %s in %s, which %s".formatted(this.longestReader, token, this.name,
									(writer != null) ? "is from the failed call " + writer.node() : "nobody appended"));
				}
				InvariantViolation.check(appends.merge(writer.node(), 1, Integer::sum) == writer.earlierAppends() + 1,
						NAME, "the appends of %s are out of order in %s", writer.node(), this.name);
				writer.node().effective = true;
			}
		}

		void addDependencies() {
			for (int i = 1; i < this.longest.size(); i++) {
				writerAt(i - 1).precede(writerAt(i), "appended to %s before", this.name);
			}
			List<Node> sawAll = new ArrayList<>();
			for (Reader reader : this.readers) {
				if (reader.foreign() > 0) {
					InvariantViolation.check(writerAt(reader.foreign() - 1) != reader.node(), NAME,
							"%s read its own token in %s before appending it", reader.node(), this.name);
					writerAt(reader.foreign() - 1).precede(reader.node(), "appended to %s what was read by", this.name);
				}
				if (reader.foreign() + reader.own() < this.longest.size()) {
					reader.node()
						.precede(writerAt(reader.foreign() + reader.own()), "read %s without the append of", this.name);
				}
				else {
					sawAll.add(reader.node());
				}
			}
			addUnreadAppends(sawAll);
		}

		/**
		 * An append that took effect and that nobody has read follows all reads.
		 */
		private void addUnreadAppends(List<Node> sawAll) {
			Set<String> read = new HashSet<>(this.longest);
			this.writers.forEach((token, writer) -> {
				if (writer.node().effective && !read.contains(token)) {
					sawAll.forEach((node) -> node.precede(writer.node(), "read %s without the append of", this.name));
					if (!this.longest.isEmpty()) {
						writerAt(this.longest.size() - 1).precede(writer.node(), "appended to %s before", this.name);
					}
				}
			});
		}

		private Node writerAt(int position) {
			return Objects.requireNonNull(this.writers.get(this.longest.get(position))).node();
		}

	}

	/**
	 * A call, or an instant at which calls ended.
	 */
	private static final class Node {

		private final @Nullable ListCall call;

		private final List<Edge> edges = new ArrayList<>();

		private int predecessors;

		private boolean effective;

		Node(@Nullable ListCall call) {
			this.call = call;
			this.effective = call != null && call.outcome() == Outcome.SUCCEEDED;
		}

		ListCall call() {
			return Objects.requireNonNull(this.call);
		}

		void precede(Node later, String reason, String list) {
			if (later != this) {
				this.edges.add(new Edge(this, later, reason, list));
				later.predecessors++;
			}
		}

		@Override
		public String toString() {
			return "[" + call().name() + "]";
		}

	}

	private record Edge(Node from, Node to, String reason, String list) {
	}

	private record Writer(Node node, int earlierAppends) {
	}

	/**
	 * A read, with the numbers of tokens that other calls and its own call had appended.
	 */
	private record Reader(Node node, int foreign, int own) {
	}

}
