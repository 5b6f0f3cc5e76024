package dev.viewstamped.benchmark;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Generates load on demand, either in its own process or inside a replica. It reads one
 * line per load from standard input, and writes one line per event to standard output,
 * starting with {@value #PREFIX}. The process exits when the input ends.
 */
public final class LoadAgent {

	/**
	 * The prefix of every output line that is intended for the benchmark.
	 */
	public static final String PREFIX = "@bench ";

	private final KvFactory kvs;

	private final Supplier<String> role;

	private final PrintStream out;

	private final Map<String, Workload> reusable = new HashMap<>();

	/**
	 * Create an agent.
	 * @param kvs creates the systems under test
	 * @param role supplies the role of this process, in response to the input line
	 * {@code role}
	 */
	public LoadAgent(KvFactory kvs, Supplier<String> role) {
		this.kvs = kvs;
		this.role = role;
		this.out = System.out;
	}

	/**
	 * Run a standalone load generator, in which {@link LoadSpec#kv()} is a class name.
	 * @param args not used
	 * @throws IOException if the input cannot be read
	 */
	public static void main(String[] args) throws IOException {
		new LoadAgent((name, lanes) -> (Kv) Class.forName(name).getConstructor(int.class).newInstance(lanes),
				() -> "LOAD")
			.run();
	}

	/**
	 * Execute the instructions from standard input until it ends, and then halt the
	 * process.
	 * @throws IOException if the input cannot be read
	 */
	public void run() throws IOException {
		BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		emit("ready");
		for (String line = in.readLine(); line != null; line = in.readLine()) {
			if (line.equals("role")) {
				emit("role " + this.role.get());
			}
			else {
				load(LoadSpec.parse(line));
			}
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
			workload = new Workload(this.kvs.create(spec.kv(), spec.lanes()), spec);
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

	private void emit(String line) {
		synchronized (this.out) {
			this.out.println(PREFIX + line);
			this.out.flush();
		}
	}

	/**
	 * Factory for systems under test.
	 */
	@FunctionalInterface
	public interface KvFactory {

		/**
		 * Create a system under test.
		 * @param name its name
		 * @param lanes the number of lanes that will use it
		 * @return the system
		 * @throws Exception if it cannot be created
		 */
		Kv create(String name, int lanes) throws Exception;

	}

}
