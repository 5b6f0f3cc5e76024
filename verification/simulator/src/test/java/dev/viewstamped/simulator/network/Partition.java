package dev.viewstamped.simulator.network;

import java.util.Arrays;
import java.util.Locale;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

import dev.viewstamped.simulator.network.PacketSimulator.Direction;

/**
 * A network partition, described by the directed links between members that it cuts.
 */
public final class Partition {

	private final Shape shape;

	private final Direction direction;

	private final boolean[][] cut;

	private Partition(Shape shape, Direction direction, boolean[][] cut) {
		this.shape = shape;
		this.direction = direction;
		this.cut = cut;
	}

	/**
	 * Create a random partition, of any shape that is possible for the group size.
	 * @param members the group size, at least 2
	 * @param random chooses the shape, the direction and the positions of the members
	 */
	public static Partition random(int members, RandomGenerator random) {
		Shape[] possible = Arrays.stream(Shape.values())
			.filter((shape) -> shape.minMembers <= members)
			.toArray(Shape[]::new);
		Shape shape = possible[random.nextInt(possible.length)];
		// Three members in a two-way ring would be fully connected
		boolean oneWay = random.nextBoolean() || (shape == Shape.RING && members == 3);
		Direction direction = random.nextBoolean() ? Direction.FROM_SOME : Direction.TO_SOME;
		return of(shape, oneWay ? direction : Direction.BOTH, members, random);
	}

	/**
	 * Create a partition of the given shape.
	 * @param shape the shape
	 * @param direction the direction in which links are cut
	 * @param members the group size
	 * @param random chooses the positions of the members
	 */
	static Partition of(Shape shape, Direction direction, int members, RandomGenerator random) {
		int[] positions = shuffled(members, random);
		// Members with the same side number stay connected
		int[] sides = new int[members];
		for (int member = 0; member < members; member++) {
			sides[member] = switch (shape) {
				case LINK, ISOLATION -> (positions[member] == 0) ? 0 : 1;
				case HALVES, BRIDGE -> (positions[member] < members / 2) ? 0 : 1;
				case RANDOM -> (positions[member] < 2) ? positions[member] : random.nextInt(2);
				case RING -> positions[member];
			};
		}
		boolean[][] cut = new boolean[members][members];
		for (int from = 0; from < members; from++) {
			for (int to = 0; to < members; to++) {
				boolean apart = sides[from] != sides[to] && switch (shape) {
					case LINK -> positions[from] + positions[to] == 1;
					case BRIDGE -> positions[from] != 0 && positions[to] != 0;
					case RING -> !areNeighbours(positions[from], positions[to], members, direction);
					case ISOLATION, HALVES, RANDOM -> true;
				};
				cut[from][to] = apart && (shape == Shape.RING || isCut(sides[from] < sides[to], direction));
			}
		}
		return new Partition(shape, direction, cut);
	}

	/**
	 * Return whether a directed link is cut.
	 * @param from the source
	 * @param to the destination
	 */
	public boolean cuts(int from, int to) {
		return this.cut[from][to];
	}

	public Shape shape() {
		return this.shape;
	}

	public boolean isOneWay() {
		return this.direction != Direction.BOTH;
	}

	@Override
	public String toString() {
		StringBuilder text = new StringBuilder(this.shape.name().toLowerCase(Locale.ROOT));
		text.append(isOneWay() ? ", one way, cuts" : " cuts");
		for (int from = 0; from < this.cut.length; from++) {
			for (int to = 0; to < this.cut.length; to++) {
				if (this.cut[from][to]) {
					text.append(' ').append(from).append("->").append(to);
				}
			}
		}
		return text.toString();
	}

	private static boolean isCut(boolean forward, Direction direction) {
		return switch (direction) {
			case BOTH -> true;
			case FROM_SOME -> forward;
			case TO_SOME -> !forward;
		};
	}

	private static boolean areNeighbours(int from, int to, int members, Direction direction) {
		boolean next = (from + 1) % members == to;
		boolean previous = (to + 1) % members == from;
		return switch (direction) {
			case BOTH -> next || previous;
			case FROM_SOME -> next;
			case TO_SOME -> previous;
		};
	}

	private static int[] shuffled(int count, RandomGenerator random) {
		int[] numbers = IntStream.range(0, count).toArray();
		for (int i = count - 1; i > 0; i--) {
			int other = random.nextInt(i + 1);
			int number = numbers[i];
			numbers[i] = numbers[other];
			numbers[other] = number;
		}
		return numbers;
	}

	/**
	 * Shapes of partitions.
	 */
	public enum Shape {

		/** Two members cannot reach each other, but the other members reach both. */
		LINK(2),

		/** One member is isolated. */
		ISOLATION(2),

		/** Two sides of about the same size. */
		HALVES(4),

		/** Each member is assigned to one of two sides at random. */
		RANDOM(3),

		/** Two sides that have one member in common. */
		BRIDGE(4),

		/**
		 * Each member is connected only to its two neighbors. In a one-way ring, it
		 * receives from one and sends to the other.
		 */
		RING(3);

		private final int minMembers;

		Shape(int minMembers) {
			this.minMembers = minMembers;
		}

	}

}
