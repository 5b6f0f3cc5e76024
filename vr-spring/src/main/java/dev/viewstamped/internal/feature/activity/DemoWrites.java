package dev.viewstamped.internal.feature.activity;

import java.time.Duration;
import java.util.List;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.spi.GroupExtension;

/**
 * Handles the commands of the {@code DemoLoad}. They write to a bounded map of their own,
 * whose entries expire.
 */
public final class DemoWrites implements GroupExtension {

	static final String COMMAND = "vr.demo.write";

	private static final int KEYS = 100;

	private static final Duration TIME_TO_LIVE = Duration.ofMinutes(1);

	private final ReplicatedMap<Integer, Long> entries;

	public DemoWrites(ReplicatedMaps maps) {
		this.entries = maps.map("vr.demo", Integer.class, Long.class);
	}

	@Override
	public List<Object> handlers() {
		return List.of(this);
	}

	@ReplicatedCommand(COMMAND)
	void write(Write command) {
		this.entries.put(Math.floorMod(command.number(), KEYS), command.number(), TIME_TO_LIVE);
	}

	/**
	 * Command that performs one write of the demo load.
	 *
	 * @param number its position in the load
	 */
	public record Write(long number) implements Command<Void> {
	}

}
