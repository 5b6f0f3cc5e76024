package dev.viewstamped.simulator;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import dev.viewstamped.simulator.check.Progress;
import dev.viewstamped.simulator.fault.FaultInjector;
import dev.viewstamped.simulator.network.PacketCount;
import dev.viewstamped.simulator.network.PacketCounts;

/**
 * Statistics for one or more runs.
 *
 * @param runsBySize the number of runs for each group size
 * @param steps the number of replica steps, each of which was checked
 * @param packets the network statistics by message type
 * @param faults the counts of other faults
 * @param progress the counts of housekeeping events
 * @param views the number of views started
 * @param recoveries the number of replica recoveries
 * @param commits the number of committed commands
 * @param acknowledged the number of acknowledged commands
 * @param didNotHappen the number of commands reported to their client as not executed
 * @param unknown the number of commands with an unknown outcome
 * @param reads the number of completed queries
 * @param simulatedNanos the total simulated time
 * @param hash a hash of all events, independent of the order of the runs
 */
record SimulatorReport(SortedMap<Integer, Integer> runsBySize, long steps, SortedMap<String, PacketCount> packets,
		SortedMap<FaultInjector.Kind, Long> faults, SortedMap<Progress.Kind, Long> progress, long views,
		long recoveries, long commits, long acknowledged, long didNotHappen, long unknown, long reads,
		long simulatedNanos, long hash) {

	static final SimulatorReport NONE = new SimulatorReport(new TreeMap<>(), 0, new TreeMap<>(), new TreeMap<>(),
			new TreeMap<>(), 0, 0, 0, 0, 0, 0, 0, 0, 0);

	SimulatorReport plus(SimulatorReport other) {
		SortedMap<Integer, Integer> allRuns = new TreeMap<>(this.runsBySize);
		other.runsBySize.forEach((size, count) -> allRuns.merge(size, count, Integer::sum));
		SortedMap<String, PacketCount> allPackets = new TreeMap<>(this.packets);
		other.packets.forEach((type, count) -> allPackets.merge(type, count, PacketCount::plus));
		SortedMap<FaultInjector.Kind, Long> allFaults = new TreeMap<>(this.faults);
		other.faults.forEach((kind, count) -> allFaults.merge(kind, count, Long::sum));
		SortedMap<Progress.Kind, Long> allProgress = new TreeMap<>(this.progress);
		other.progress.forEach((kind, count) -> allProgress.merge(kind, count, Long::sum));
		return new SimulatorReport(allRuns, this.steps + other.steps, allPackets, allFaults, allProgress,
				this.views + other.views, this.recoveries + other.recoveries, this.commits + other.commits,
				this.acknowledged + other.acknowledged, this.didNotHappen + other.didNotHappen,
				this.unknown + other.unknown, this.reads + other.reads, this.simulatedNanos + other.simulatedNanos,
				this.hash + other.hash);
	}

	int runs() {
		return this.runsBySize.values().stream().mapToInt(Integer::intValue).sum();
	}

	long faults(FaultInjector.Kind kind) {
		return this.faults.getOrDefault(kind, 0L);
	}

	long progress(Progress.Kind kind) {
		return this.progress.getOrDefault(kind, 0L);
	}

	PacketCount allPackets() {
		return this.packets.values().stream().reduce(PacketCount.NONE, PacketCount::plus);
	}

	PacketCount packets(String type) {
		return this.packets.getOrDefault(type, PacketCount.NONE);
	}

	/**
	 * Format this report for display.
	 * @return the multi-line text
	 */
	String text() {
		StringBuilder text = new StringBuilder();
		text.append(String.format("%,d runs, by size of the group: %s%n", runs(), this.runsBySize));
		text.append(String.format("%,d steps, each checked, in %,.1f simulated seconds; hash %016x%n", this.steps,
				this.simulatedNanos / 1e9, this.hash));
		text.append(String.format("%,d views started by view changes, %,d recoveries, %,d commands committed%n",
				this.views, this.recoveries, this.commits));
		text.append(String.format("%,d commands acknowledged, %,d not applied, %,d with unknown outcome, %,d queries%n",
				this.acknowledged, this.didNotHappen, this.unknown, this.reads));
		text.append(String.format("%nLong-running behavior%n"));
		for (Map.Entry<Progress.Kind, Long> done : this.progress.entrySet()) {
			text.append(String.format("  %-24s%,12d%n", done.getKey().text(), done.getValue()));
		}
		text.append(String.format("%nFaults%n"));
		for (Map.Entry<FaultInjector.Kind, Long> fault : this.faults.entrySet()) {
			text.append(String.format("  %-24s%,12d%n", fault.getKey().text(), fault.getValue()));
		}
		PacketCount all = allPackets();
		text.append(String.format("  %-24s%,12d%n", "packet lost", all.lost()));
		text.append(String.format("  %-24s%,12d%n", "packet on a cut link", all.cut()));
		text.append(String.format("  %-24s%,12d%n", "packet on a full link", all.overflowed()));
		text.append(String.format("  %-24s%,12d%n", "packet long delayed", all.delayed()));
		text.append(String.format("  %-24s%,12d%n", "packet on a clogged link", all.clogged()));
		text.append(String.format("  %-24s%,12d%n", "packet duplicated", all.duplicated()));
		text.append(String.format("  %-24s%,12d%n", "packet reordered", all.reordered()));
		text.append(String.format("%n%-26s%12s%12s%12s%12s%n", "Message", "sent", "lost", "duplicated", "reordered"));
		for (String type : PacketCounts.types()) {
			PacketCount count = packets(type);
			String duplicated = PacketCounts.isRepeatable(type) ? String.format("%,d", count.duplicated()) : "-";
			text.append(String.format("  %-24s%,12d%,12d%12s%,12d%n", type, count.sent(), count.undelivered(),
					duplicated, count.reordered()));
		}
		return text.toString();
	}

}
