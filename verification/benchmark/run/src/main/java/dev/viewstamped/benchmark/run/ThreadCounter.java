package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.viewstamped.benchmark.CpuTime;

/**
 * A statistic of the Linux scheduler, summed over the threads of some processes. On other
 * systems it never increases.
 */
final class ThreadCounter {

	private static final Path PROCESSES = Path.of("/proc");

	private final List<Long> pids;

	private final Statistic statistic;

	/** Tracked per thread, because a thread's count disappears when it exits. */
	private Map<Path, Long> counts;

	private ThreadCounter(List<Long> pids, Statistic statistic) throws IOException {
		this.pids = pids;
		this.statistic = statistic;
		this.counts = read();
	}

	static boolean isAvailable() {
		return Files.exists(PROCESSES.resolve("self/schedstat"));
	}

	/**
	 * Count CPU time, at a finer resolution than {@link CpuTime} has.
	 */
	static ThreadCounter cpuNanos(List<Long> pids) throws IOException {
		return new ThreadCounter(pids, ThreadCounter::readCpuNanos);
	}

	/**
	 * Count the CPU time of the JIT compilers, whose tasks are queued and progress slowly
	 * while the load keeps the CPUs busy.
	 */
	static ThreadCounter compilerNanos(List<Long> pids) throws IOException {
		return new ThreadCounter(pids, (thread) -> isCompiler(thread) ? readCpuNanos(thread) : 0);
	}

	static List<String> compilerThreadIds(List<Long> pids) throws IOException {
		return new ThreadCounter(pids, (thread) -> isCompiler(thread) ? 1 : 0).counts.entrySet()
			.stream()
			.filter((thread) -> thread.getValue() == 1)
			.map((thread) -> thread.getKey().getFileName().toString())
			.toList();
	}

	private static boolean isCompiler(Path thread) throws IOException {
		return Files.readString(thread.resolve("comm")).contains("CompilerThre");
	}

	/**
	 * Count voluntary and involuntary context switches.
	 */
	static ThreadCounter contextSwitches(List<Long> pids) throws IOException {
		return new ThreadCounter(pids,
				(thread) -> Files.readAllLines(thread.resolve("status"))
					.stream()
					.filter((line) -> line.contains("ctxt_switches:"))
					.mapToLong((line) -> Long.parseLong(line.split("\\s+")[1]))
					.sum());
	}

	private static long readCpuNanos(Path thread) throws IOException {
		return Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ")[0]);
	}

	/**
	 * Return the increase since the last call, or since this counter was created.
	 */
	long increase() throws IOException {
		Map<Path, Long> before = this.counts;
		this.counts = read();
		return this.counts.entrySet()
			.stream()
			.mapToLong((thread) -> thread.getValue() - before.getOrDefault(thread.getKey(), 0L))
			.sum();
	}

	private Map<Path, Long> read() throws IOException {
		Map<Path, Long> found = new HashMap<>();
		for (long pid : this.pids) {
			for (Path thread : threads(pid)) {
				try {
					found.put(thread, this.statistic.read(thread));
				}
				catch (IOException ex) {
					if (Files.exists(thread)) {
						throw ex;
					}
				}
			}
		}
		return found;
	}

	private static List<Path> threads(long pid) throws IOException {
		Path directory = PROCESSES.resolve(pid + "/task");
		if (!isAvailable() || !Files.isDirectory(directory)) {
			return List.of();
		}
		try (Stream<Path> threads = Files.list(directory)) {
			return threads.toList();
		}
	}

	@FunctionalInterface
	private interface Statistic {

		long read(Path thread) throws IOException;

	}

}
