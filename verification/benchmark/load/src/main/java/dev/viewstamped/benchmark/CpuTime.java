package dev.viewstamped.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Measures the CPU time of processes across all their threads, in user and kernel mode.
 */
public final class CpuTime {

	private static final Path STATISTICS = Path.of("/proc/stat");

	private static final double TICKS_PER_SECOND = 100;

	private CpuTime() {
	}

	/**
	 * Return the CPU time used so far.
	 * @param pids the process IDs; a process that has exited counts as zero
	 */
	public static double seconds(List<Long> pids) {
		return pids.stream().flatMap((pid) -> ProcessHandle.of(pid).stream()).mapToDouble(CpuTime::seconds).sum();
	}

	static double ownSeconds() {
		return seconds(ProcessHandle.current());
	}

	/**
	 * Return the time that all cores together have been idle or waiting for a disk.
	 * @return the seconds, or NaN on systems other than Linux
	 */
	static double idleSeconds() throws IOException {
		if (!Files.exists(STATISTICS)) {
			return Double.NaN;
		}
		// cpu user nice system idle iowait ...
		String[] ticks = Files.readAllLines(STATISTICS).get(0).split(" +");
		return (Long.parseLong(ticks[4]) + Long.parseLong(ticks[5])) / TICKS_PER_SECOND;
	}

	private static double seconds(ProcessHandle process) {
		return process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis() / 1e3;
	}

}
