package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Monitors the JIT compilers of a set of JVMs. Compilation tasks are queued and progress
 * slowly while the load keeps the CPUs busy. Relies on Linux scheduler statistics; on
 * other systems the compilers always appear idle.
 */
final class Compilers {

	private static final Path PROCESSES = Path.of("/proc");

	private static final String NAME = "CompilerThre";

	private static final String STATISTICS = "schedstat";

	private final List<Long> pids;

	/** Tracked per thread, because a thread's CPU time disappears when it exits. */
	private Map<Path, Long> cpuNanos = Map.of();

	/**
	 * Create a monitor.
	 * @param pids the process IDs of the JVMs
	 */
	Compilers(List<Long> pids) {
		this.pids = pids;
	}

	/**
	 * Return the CPU time that the compilers used since the last call.
	 */
	double takenSeconds() throws IOException {
		Map<Path, Long> before = this.cpuNanos;
		this.cpuNanos = new HashMap<>();
		for (long pid : this.pids) {
			look(PROCESSES.resolve(Long.toString(pid)).resolve("task"));
		}
		long taken = 0;
		for (Map.Entry<Path, Long> thread : this.cpuNanos.entrySet()) {
			taken += thread.getValue() - before.getOrDefault(thread.getKey(), 0L);
		}
		return taken / (double) TimeUnit.SECONDS.toNanos(1);
	}

	private void look(Path threads) throws IOException {
		if (!Files.isDirectory(threads)) {
			return;
		}
		try (Stream<Path> list = Files.list(threads)) {
			for (Path thread : list.toList()) {
				look(thread, thread.resolve(STATISTICS));
			}
		}
	}

	private void look(Path thread, Path statistics) throws IOException {
		try {
			if (Files.exists(statistics) && Files.readString(thread.resolve("comm")).contains(NAME)) {
				this.cpuNanos.put(thread, Long.valueOf(Files.readString(statistics).split(" ")[0]));
			}
		}
		catch (IOException ex) {
			if (Files.exists(thread)) {
				throw ex;
			}
		}
	}

}
