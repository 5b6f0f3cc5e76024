package dev.viewstamped.benchmark.run;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import dev.viewstamped.benchmark.LoadAgent;
import dev.viewstamped.benchmark.LoadResult;
import dev.viewstamped.benchmark.LoadSpec;

/**
 * The processes of one row: freshly started replicas and the load generators.
 */
final class Cluster implements AutoCloseable {

	/**
	 * Flags for all JVMs: the same heap size, backed by huge pages. Without huge pages,
	 * memory reads are several times slower on some virtual machines.
	 */
	private static final List<String> FLAGS = List.of("-Xmx1g", "-XX:+UseTransparentHugePages");

	private static final int START_SECONDS = 180;

	private static final int MARGIN_SECONDS = 240;

	private static final int FEW_CLIENTS = 64;

	private static final int LEAST_BURN_INS = 5;

	private static final int MOST_BURN_INS = 20;

	/** The CPU share above which the JIT compilers count as busy. */
	private static final double COMPILING = 0.05;

	private Row row;

	private final Options options;

	private final Path data;

	private final List<Child> replicas = new ArrayList<>();

	private final List<Child> loads = new ArrayList<>();

	private int runs;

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
		for (int id = 0; id < this.row.replicas(); id++) {
			this.replicas.add(startReplica(id, "replica-" + id));
		}
		if (this.row.place() == Place.LOAD) {
			List<String> command = command(List.of());
			command.add(LoadAgent.class.getName());
			this.loads.add(new Child(command, log("load")));
		}
		else {
			this.loads.addAll(this.replicas);
		}
		for (Child load : this.loads) {
			load.await(Child.READY, START_SECONDS);
		}
		if (this.row.place() == Place.PRIMARY || this.row.place() == Place.BACKUP) {
			this.loads.retainAll(List.of(find(this.row.place())));
		}
	}

	private Child startReplica(int id, String log) throws IOException {
		List<String> command = command(this.options.flags());
		command.add(this.row.replica());
		command.add(Integer.toString(id));
		command.addAll(this.row.arguments());
		return new Child(command, log(log));
	}

	/**
	 * Restart a terminated replica with the same directory.
	 * @param id the replica ID
	 * @return the new process, which is not ready yet
	 */
	Child restart(int id) throws IOException {
		Child replica = startReplica(id, "replica-" + id + "-again");
		Collections.replaceAll(this.loads, this.replicas.get(id), replica);
		this.replicas.set(id, replica);
		return replica;
	}

	Child replica(int id) {
		return this.replicas.get(id);
	}

	/**
	 * Verify that no process has exited unexpectedly.
	 */
	void checkAlive() {
		Stream.concat(this.replicas.stream(), this.loads.stream()).forEach(Child::checkAlive);
	}

	/**
	 * Create a data directory for the replicas. It is on a memory file system if one is
	 * available, because only the durable rows use fsync.
	 */
	private static Path directory(Row row, Options options) throws IOException {
		return Files.createTempDirectory(row.isOnDisk() ? options.output() : options.data(), "vr-benchmark-");
	}

	private List<String> command(List<String> extraFlags) throws IOException {
		Path target = this.options.systems().resolve(this.row.module()).resolve("target");
		String classPath = target.resolve("classes") + File.pathSeparator
				+ Files.readString(target.resolve("class-path"));
		List<String> command = new ArrayList<>();
		command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
		command.addAll(FLAGS);
		command.addAll(this.row.flags());
		command.addAll(extraFlags);
		command.addAll(List.of("-Dbench.port=" + this.options.port(), "-Dbench.replicas=" + this.row.replicas(),
				"-Dbench.data=" + this.data, "-cp", classPath));
		return command;
	}

	private Path log(String process) throws IOException {
		return Files.createDirectories(this.options.output().resolve("logs"))
			.resolve(this.row.name() + "-" + process + ".log");
	}

	/**
	 * Switch the running processes to a different workload.
	 * @param other the row that defines the workload
	 */
	void use(Row other) {
		this.row = other;
	}

	/**
	 * Generate load until the JIT compilers are mostly idle. The burn-in consists of
	 * several runs, because otherwise clients that connect and disconnect would
	 * deoptimize the compiled code when the measurement starts. The runs alternate
	 * between a few clients and the maximum number, because large and small batches take
	 * different code paths. All runs use the same keys so that large values fit in the
	 * replicas' memory, which makes their counts of wrong results meaningless.
	 */
	void burnIn() throws IOException, InterruptedException {
		int seconds = this.options.burnInSeconds() / LEAST_BURN_INS;
		int few = Math.min(FEW_CLIENTS, this.row.maxClients());
		int most = (this.row.fault() != Fault.NONE) ? few
				: Math.min(Collections.max(this.options.clients()), this.row.maxClients());
		Compilers compilers = new Compilers(
				Stream.concat(this.replicas.stream(), this.loads.stream()).map(Child::pid).distinct().toList());
		boolean compiling = true;
		for (int i = 0; seconds > 0 && (i < LEAST_BURN_INS || compiling && i < MOST_BURN_INS); i++) {
			load(0, (i % 2 == 0) ? few : most, seconds - 1, 1, () -> {
			});
			compiling = compilers.takenSeconds() > COMPILING * seconds;
		}
	}

	/**
	 * Generate load on a fresh set of keys and measure it.
	 * @param clients the number of closed-loop clients
	 * @param warmupSeconds the duration of the warm-up
	 * @param seconds the duration of the measurement
	 * @param meanwhile an action to run once the measurement has started
	 */
	LoadResult load(int clients, int warmupSeconds, int seconds, Meanwhile meanwhile) throws InterruptedException {
		this.runs++;
		return load(this.runs, clients, warmupSeconds, seconds, meanwhile);
	}

	private LoadResult load(int number, int clients, int warmupSeconds, int seconds, Meanwhile meanwhile)
			throws InterruptedException {
		String run = "%08x".formatted(number);
		List<Child> used = this.loads.subList(0, Math.min(clients, this.loads.size()));
		int first = 0;
		for (int i = 0; i < used.size(); i++) {
			int lanes = (clients - first) / (used.size() - i);
			LoadSpec spec = new LoadSpec(this.row.kv(), run, first, lanes, this.row.valueBytes(), this.row.isReads(),
					warmupSeconds, seconds, pids(i));
			used.get(i).tell(spec.format());
			first += lanes;
		}
		for (Child load : used) {
			load.await("measuring", MARGIN_SECONDS + warmupSeconds);
		}
		meanwhile.run();
		List<LoadResult> results = new ArrayList<>();
		for (Child load : used) {
			results.add(LoadResult.parse(load.await("result", MARGIN_SECONDS + seconds)));
		}
		return LoadResult.merge(results);
	}

	/**
	 * Return the processes whose CPU time a load generator reports. If the generators run
	 * inside the replicas, the first one reports for all.
	 */
	private List<Long> pids(int load) {
		return (load == 0) ? this.replicas.stream().map(Child::pid).toList() : List.of();
	}

	/**
	 * Wait for a replica with the given role and return it. Only this library's replicas
	 * report their role.
	 * @param role primary or backup
	 */
	Child find(Place role) throws InterruptedException {
		for (int second = 0; second < START_SECONDS; second++) {
			for (Child replica : this.replicas) {
				replica.tell("role");
				if (replica.await("role", START_SECONDS).equals(role.name())) {
					return replica;
				}
			}
			Thread.sleep(1000);
		}
		throw new IllegalStateException("No replica of '" + this.row.name() + "' is " + role);
	}

	@Override
	public void close() throws IOException {
		this.loads.forEach(Child::close);
		this.replicas.forEach(Child::close);
		try (Stream<Path> files = Files.walk(this.data)) {
			for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
				Files.delete(file);
			}
		}
	}

	/**
	 * An action that runs during a measurement.
	 */
	@FunctionalInterface
	interface Meanwhile {

		void run() throws InterruptedException;

	}

}
