package dev.viewstamped.benchmark.orders;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * An {@link Order} as a mutable class.
 */
public class MutableOrder {

	private UUID id;

	private long revision;

	private Status status;

	private Instant placedAt;

	private List<Line> lines;

	private Map<String, String> attributes;

	/**
	 * Create an unchanged order.
	 * @param key the key from which its ID is derived
	 */
	public static MutableOrder of(String key) {
		Order template = Order.of(key);
		MutableOrder order = new MutableOrder();
		order.id = template.id();
		order.status = template.status();
		order.placedAt = template.placedAt();
		order.lines = new ArrayList<>(template.lines());
		order.attributes = new LinkedHashMap<>(template.attributes());
		return order;
	}

	/**
	 * Replace a line, which starts the next revision.
	 * @param index the index of the line
	 * @param line the new line
	 */
	public Line replaceLine(int index, Line line) {
		this.revision++;
		return this.lines.set(index, line);
	}

	public UUID getId() {
		return this.id;
	}

	public void setId(UUID id) {
		this.id = id;
	}

	public long getRevision() {
		return this.revision;
	}

	public void setRevision(long revision) {
		this.revision = revision;
	}

	public Status getStatus() {
		return this.status;
	}

	public void setStatus(Status status) {
		this.status = status;
	}

	public Instant getPlacedAt() {
		return this.placedAt;
	}

	public void setPlacedAt(Instant placedAt) {
		this.placedAt = placedAt;
	}

	public List<Line> getLines() {
		return this.lines;
	}

	public void setLines(List<Line> lines) {
		this.lines = lines;
	}

	public Map<String, String> getAttributes() {
		return this.attributes;
	}

	public void setAttributes(Map<String, String> attributes) {
		this.attributes = attributes;
	}

}
