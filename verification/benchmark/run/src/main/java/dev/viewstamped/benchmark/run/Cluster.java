package dev.viewstamped.benchmark.run;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.benchmark.CpuTime;
import dev.viewstamped.benchmark.LoadAgent;
import dev.viewstamped.benchmark.LoadResult;
import dev.viewstamped.benchmark.LoadSpec;
import dev.viewstamped.benchmark.Settings;

/**
 * The processes of one system: freshly started replicas and the load generator.
 */
final class Cluster implements AutoCloseable {

	/** The distance between the first ports of clusters that run simultaneously. */
	static final int PORTS = 200;

	private static final int START_SECONDS = 180;

	private static final int MARGIN_SECONDS = 240;

	/** The slowest rate at which the first load may create the keys of a row. */
	private static final int MIN_KEYS_IN_SECOND = 2000;

	private static final int FEW_CLIENTS = 64;

	private static final int BURN_IN_PARTS = 5;

	/**
	 * Processes that have had a burn-in only need to compile the code of the new
	 * workload.
	 */
	private static final int LATER_BURN_IN_PARTS = 2;

	private static final int IDLE_MILLIS = 200;

	private static final int IDLE_ATTEMPTS = 10;

	/** The CPU time within {@link #IDLE_MILLIS} below which a cluster counts as idle. */
	private static final double IDLE_CPU_SECONDS = 0.035;

	/** The CPU share above which the JIT compilers count as busy. */
	private static final double COMPILING = 0.03;

	/**
	 * The CPU share above which the JIT compilers have a backlog. They get only a third
	 * as much time beside many clients as beside a light load.
	 */
	private static final double BACKLOG = 0.4;

	private static final int LIGHT_LOAD_CLIENTS = 2;

	private Row row;

	private final Options options;

	private final Path data;

	private final List<Child> replicas = new ArrayList<>();

	/** The load generator, or {@code null} if the row has none. */
	private Child generator;

	private final List<String> flags = new ArrayList<>();

	private int runs;

	private int loadSeconds;

	Cluster(Row row, Options options) throws IOException, InterruptedException {
		this.row = row;
		this.options = options;
		this.data = directory(row, options);
		try {
			start();
		}
		catch (IOException | InterruptedException | RuntimeException ex) {
			close();
			throw ex;
		}
	}

	private void start() throws IOException, InterruptedException {
		this.flags.addAll(this.row.flags());
		if (this.row.isTls()) {
			this.flags.addAll(Tls.flags(this.data));
		}
		for (int id = 0; id < Settings.REPLICAS; id++) {
			this.replicas.add(startReplica(id, "replica-" + id));
		}
		if (this.row.hasLoadGenerator()) {
			List<String> command = command(List.of());
			command.add(LoadAgent.class.getName());
			this.generator = new Child(command, log("load"));
			this.generator.await("ready", START_SECONDS);
		}
	}

	private Child startReplica(int id, String log) throws IOException {
		List<String> command = command(this.options.flags());
		command.add(this.row.replica());
		command.add(Integer.toString(id));
		command.addAll(this.row.arguments());
		if (this.row.syncMicros() > 0) {
			command.addAll(0, SlowSync.prefix(this.row.syncMicros(), this.data));
		}
		return new Child(command, log(log));
	}

	/**
	 * Restart a terminated replica with the same directory.
	 * @return the new process, which is not ready yet
	 */
	Child restart(int id) throws IOException {
		Child replica = startReplica(id, "replica-" + id + "-again");
		this.replicas.set(id, replica);
		return replica;
	}

	Endpoint endpoint(int id) {
		return new Endpoint(this.options.port() + id);
	}

	Child replica(int id) {
		return this.replicas.get(id);
	}

	/**
	 * Verify that no process has exited unexpectedly.
	 */
	void checkAlive() {
		processes().forEach(Child::checkAlive);
	}

	/**
	 * Create a data directory for the replicas. It is on a memory file system if one is
	 * available, because only the durable rows use fsync.
	 */
	private static Path directory(Row row, Options options) throws IOException {
		return Files.createTempDirectory(Files.createDirectories(row.isOnDisk() ? options.output() : options.data()),
				"vr-benchmark-");
	}

	private List<String> command(List<String> extraFlags) throws IOException {
		List<String> command = Jvm.command(this.options.systems().resolve(this.row.module()));
		command.addAll(this.flags);
		command.addAll(extraFlags);
		command.addAll(List.of("-Dbench.port=" + this.options.port(), "-Dbench.data=" + this.data));
		return command;
	}

	private Path log(String process) throws IOException {
		return Files.createDirectories(this.options.output().resolve("logs"))
			.resolve(this.row.name().replace('/', '-') + "-" + process + ".log");
	}

	/**
	 * Switch the running processes to a different workload.
	 * @param other the row that defines the workload
	 */
	void use(Row other) {
		this.row = other;
	}

	/**
	 * Generate load until the JIT compilers are mostly idle, within the configured
	 * bounds. The burn-in consists of several loads with different numbers of clients,
	 * because large and small batches take different code paths. Operations may fail
	 * while the code is cold, but no result may be wrong.
	 * @param clients the numbers of clients that will be measured
	 */
	void burnIn(List<Integer> clients) throws IOException, InterruptedException {
		int seconds = this.options.burnInSeconds() / BURN_IN_PARTS;
		if (seconds > 0) {
			CompilerPriority.raisedDuring(pids(), () -> burnIn(clients, seconds));
		}
	}

	private void burnIn(List<Integer> clients, int seconds) throws IOException, InterruptedException {
		int least = (this.runs == 0) ? BURN_IN_PARTS : LATER_BURN_IN_PARTS;
		int most = least + (this.options.maxBurnInSeconds() - this.options.burnInSeconds()) / seconds;
		List<Integer> numbers = Stream.concat(clients.stream(), Stream.of(FEW_CLIENTS))
			.distinct()
			.sorted(Comparator.reverseOrder())
			.toList();
		ThreadCounter compilers = ThreadCounter.compilerNanos(processes().map(Child::pid).toList());
		double share = 0;
		boolean compiling = true;
		for (int i = 0, full = 0; i < least || compiling && i < most; i++) {
			boolean light = share > BACKLOG && full >= numbers.size() && i < most - 1;
			int lanes = light ? LIGHT_LOAD_CLIENTS : numbers.get(full++ % numbers.size());
			long wrong = load(lanes, 0, seconds * this.row.burnInFactor()).violations();
			if (wrong > 0) {
				throw new IllegalStateException(
						"%d wrong results in the burn-in of '%s'".formatted(wrong, this.row.name()));
			}
			share = (double) compilers.increase() / TimeUnit.SECONDS.toNanos(seconds) / this.row.burnInFactor();
			compiling = light || share > COMPILING;
		}
		if (compiling) {
			System.out.printf("The compilers of '%s' are still busy. Raise 'bench.max-burnin'%n", this.row.name());
		}
		awaitIdle();
	}

	/**
	 * Wait for a short time until the work that a load leaves behind, such as compilation
	 * and compaction, is done.
	 */
	void awaitIdle() throws InterruptedException {
		List<Long> pids = pids();
		for (int i = 0; i < IDLE_ATTEMPTS; i++) {
			double before = CpuTime.seconds(pids);
			Thread.sleep(IDLE_MILLIS);
			if (CpuTime.seconds(pids) - before < IDLE_CPU_SECONDS) {
				return;
			}
		}
	}

	/**
	 * Return the IDs of all processes, including the load generator.
	 */
	List<Long> pids() {
		return processes().flatMap(Child::pids).toList();
	}

	private Stream<Child> processes() {
		return Stream.concat(this.replicas.stream(), Stream.ofNullable(this.generator));
	}

	LoadResult load(int clients, int warmupSeconds, int seconds) throws InterruptedException {
		startLoad(clients, warmupSeconds, seconds);
		return awaitLoad();
	}

	/**
	 * Start a load, and return when its measurement begins.
	 * @param clients the number of closed-loop clients
	 * @param warmupSeconds the duration of the warm-up
	 * @param seconds the duration of the measurement
	 */
	void startLoad(int clients, int warmupSeconds, int seconds) throws InterruptedException {
		this.loadSeconds = seconds;
		this.generator.tell(new LoadSpec(this.row.kv(), "%08x".formatted(++this.runs), clients, this.row.keys(),
				warmupSeconds, seconds, replicaPids())
			.format());
		this.generator.await("measuring", MARGIN_SECONDS + this.row.keys() / MIN_KEYS_IN_SECOND + warmupSeconds,
				this::checkAlive);
	}

	/**
	 * Wait for the end of the load that was started last.
	 */
	LoadResult awaitLoad() throws InterruptedException {
		return LoadResult.parse(this.generator.await("result", MARGIN_SECONDS + this.loadSeconds));
	}

	List<Long> replicaPids() {
		return this.replicas.stream().flatMap(Child::pids).toList();
	}

	/**
	 * Return the size of the largest data directory of a replica of this library.
	 */
	long diskBytes() {
		return IntStream.range(0, Settings.REPLICAS)
			.mapToLong((id) -> bytes(this.data.resolve("member-" + id).toFile()))
			.max()
			.orElseThrow();
	}

	/**
	 * Unlike {@link Files#walk}, this tolerates files that are deleted meanwhile.
	 */
	private static long bytes(File file) {
		File[] children = file.listFiles();
		return (children != null) ? Stream.of(children).mapToLong(Cluster::bytes).sum() : file.length();
	}

	/**
	 * Wait for a primary and return it. Only this library's replicas report their role.
	 */
	Child findPrimary() throws InterruptedException {
		for (int second = 0; second < START_SECONDS; second++) {
			for (Child replica : this.replicas) {
				replica.tell("role");
				if (replica.await("role", START_SECONDS).equals("PRIMARY")) {
					return replica;
				}
			}
			Thread.sleep(1000);
		}
		throw new IllegalStateException("'" + this.row.name() + "' has no primary");
	}

	@Override
	public void close() throws IOException {
		if (this.generator != null) {
			this.generator.close();
		}
		this.replicas.forEach(Child::close);
		try (Stream<Path> files = Files.walk(this.data)) {
			for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
				Files.delete(file);
			}
		}
	}

}
