package dev.viewstamped.benchmark;

import java.time.Duration;
import java.util.List;

/**
 * Measures the CPU time of processes across all their threads, in user and kernel mode.
 */
public final class CpuTime {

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

	private static double seconds(ProcessHandle process) {
		return process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis() / 1e3;
	}

}
