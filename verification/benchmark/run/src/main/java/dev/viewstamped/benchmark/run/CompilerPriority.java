package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lets the JIT compilers go first during a burn-in. Beside many request threads, they get
 * so little of two cores that they are still busy after ten minutes. It needs Linux and
 * the right to raise a priority.
 */
final class CompilerPriority {

	private static final int RAISED = -10;

	private CompilerPriority() {
	}

	static <E extends Exception> void raisedDuring(List<Long> pids, BurnIn<E> burnIn)
			throws E, IOException, InterruptedException {
		List<String> threads = ThreadCounter.compilerThreadIds(pids);
		boolean raised = !threads.isEmpty() && renice(RAISED, threads);
		if (!raised) {
			System.out.println("The compilers keep their priority, so the burn-in takes longer");
		}
		burnIn.run();
		if (raised) {
			// Some of the threads may have ended, which renice reports as a failure
			renice(0, threads);
		}
	}

	private static boolean renice(int niceness, List<String> threads) throws IOException, InterruptedException {
		return new ProcessBuilder(
				Stream.concat(Stream.of("renice", Integer.toString(niceness), "-p"), threads.stream()).toList())
			.redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.DISCARD)
			.start()
			.waitFor() == 0;
	}

	@FunctionalInterface
	interface BurnIn<E extends Exception> {

		void run() throws E, IOException, InterruptedException;

	}

}
