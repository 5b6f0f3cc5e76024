package dev.viewstamped.benchmark.shop;

import java.io.Serializable;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** A cart with five lines, which requests change in place. */
final class Cart implements Serializable {

	private static final long serialVersionUID = 1L;

	private static final List<String> PRODUCTS = List.of("Espresso cup", "Linen napkin", "Oak chopping board",
			"Pepper mill", "Cast iron pan");

	private final ArrayList<Line> lines = new ArrayList<>();

	private Instant changedAt = Instant.now();

	Cart() {
		PRODUCTS.forEach((name) -> this.lines.add(new Line(UUID.randomUUID(), name,
				BigDecimal.valueOf(ThreadLocalRandom.current().nextInt(100, 10_000), 2), 0)));
	}

	int items() {
		return this.lines.stream().mapToInt(Line::quantity).sum();
	}

	void addItem() {
		int index = items() % this.lines.size();
		Line line = this.lines.get(index);
		this.lines.set(index, new Line(line.product(), line.name(), line.price(), line.quantity() + 1));
		this.changedAt = Instant.now();
	}

	private record Line(UUID product, String name, BigDecimal price, int quantity) implements Serializable {
	}

}
