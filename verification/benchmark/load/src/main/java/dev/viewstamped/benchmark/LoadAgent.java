package dev.viewstamped.benchmark;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Generates load on demand. It reads one line per load from standard input, and writes
 * one line per event to standard output, starting with {@value #PREFIX}. The process
 * exits when the input ends.
 */
public final class LoadAgent {

	/**
	 * The prefix of every output line that is intended for the benchmark.
	 */
	public static final String PREFIX = "@bench ";

	private final Map<String, Workload> reusable = new HashMap<>();

	private LoadAgent() {
	}

	/**
	 * Execute the instructions from standard input until it ends, and then halt the
	 * process.
	 * @param args not used
	 * @throws IOException if the input cannot be read
	 */
	public static void main(String[] args) throws IOException {
		LoadAgent agent = new LoadAgent();
		BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		emit("ready");
		for (String line = in.readLine(); line != null; line = in.readLine()) {
			agent.load(LoadSpec.parse(line));
		}
		Runtime.getRuntime().halt(0);
	}

	private void load(LoadSpec spec) {
		try {
			emit("result " + measure(spec).format());
		}
		catch (Exception ex) {
			ex.printStackTrace();
			emit("failed " + ex);
		}
	}

	private LoadResult measure(LoadSpec spec) throws Exception {
		Workload workload = this.reusable.remove(spec.workload());
		if (workload == null) {
			workload = new Workload(create(spec), spec);
		}
		try {
			return new Load(workload, spec).run(() -> emit("measuring"));
		}
		finally {
			if (workload.kv().isReusable()) {
				this.reusable.put(spec.workload(), workload);
			}
			else {
				workload.kv().close();
			}
		}
	}

	private static Kv create(LoadSpec spec) throws ReflectiveOperationException {
		String[] words = spec.kv().split(":");
		Class<? extends Kv> type = Class.forName(words[0]).asSubclass(Kv.class);
		return (words.length > 1) ? type.getConstructor(int.class, String.class).newInstance(spec.lanes(), words[1])
				: type.getConstructor(int.class).newInstance(spec.lanes());
	}

	private static void emit(String line) {
		System.out.println(PREFIX + line);
	}

}
