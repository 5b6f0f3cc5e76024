package dev.viewstamped.benchmark.run;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import dev.viewstamped.benchmark.Settings;

/**
 * One workload for one system. A separate process generates the load on three replicas.
 */
final class Row {

	private static final String ROOT = "dev.viewstamped.benchmark.";

	private final String name;

	private final String module;

	private final String replica;

	private final String kv;

	private final String settings;

	private boolean onDisk;

	private int syncMicros;

	private boolean tls;

	private int keys;

	private String program = "";

	private String debianPackage = "";

	private List<String> arguments = List.of();

	private List<String> flags = List.of();

	private Fault fault = Fault.NONE;

	private Row burnIn = this;

	private int burnInFactor = 1;

	/**
	 * Create a row.
	 * @param name the name of the row
	 * @param module the directory of the system's module
	 * @param replica the main class of a replica, relative to the root package
	 * @param kv the class that the load generator uses, relative to the root package, or
	 * an empty string for no load generator
	 * @param settings a description of the settings for the result table
	 */
	Row(String name, String module, String replica, String kv, String settings) {
		this.name = name;
		this.module = module;
		this.replica = ROOT + replica;
		this.kv = kv;
		this.settings = settings;
	}

	String name() {
		return this.name;
	}

	String module() {
		return this.module;
	}

	String replica() {
		return this.replica;
	}

	String kv() {
		return ROOT + this.kv;
	}

	boolean hasLoadGenerator() {
		return !this.kv.isEmpty();
	}

	String settings() {
		return this.settings;
	}

	boolean isOnDisk() {
		return this.onDisk;
	}

	/**
	 * Put the replicas' data on disk even if a memory file system is available.
	 */
	Row onDisk() {
		this.onDisk = true;
		return this;
	}

	int syncMicros() {
		return this.syncMicros;
	}

	/** Add time to each sync, and between the processes. */
	Row slowed(int addedSyncMicros, int roundTripMicros) {
		this.syncMicros = addedSyncMicros;
		return flags("-D" + Settings.ROUND_TRIP + "=" + roundTripMicros);
	}

	boolean isTls() {
		return this.tls;
	}

	/**
	 * Encrypt all connections.
	 */
	Row tls() {
		this.tls = true;
		return this;
	}

	int keys() {
		return this.keys;
	}

	/**
	 * Create a number of keys first, and spread the load over them at random.
	 */
	Row keys(int number) {
		this.keys = number;
		return this;
	}

	/**
	 * Name a program that must be on the path, and the Debian package that contains it.
	 */
	Row needs(String executable, String packageName) {
		this.program = executable;
		this.debianPackage = packageName;
		return this;
	}

	/**
	 * Verify that the program that this row needs, if any, is installed.
	 */
	void checkInstalled() {
		if (!this.program.isEmpty() && Stream.of(System.getenv("PATH").split(File.pathSeparator))
			.noneMatch((directory) -> Files.isExecutable(Path.of(directory, this.program)))) {
			throw new IllegalStateException(
					"The row '%s' needs '%s' on the path. Install it with 'apt-get install %s', or choose other rows with 'bench.rows'"
						.formatted(this.name, this.program, this.debianPackage));
		}
	}

	/**
	 * Return a value that is equal for rows that can use the same processes.
	 */
	Object setup() {
		return List.of(this.module, this.replica, this.onDisk, this.syncMicros, this.tls, this.keys, this.arguments,
				this.flags);
	}

	List<String> arguments() {
		return this.arguments;
	}

	/**
	 * Set the arguments that follow each replica's ID.
	 */
	Row arguments(String... values) {
		this.arguments = List.of(values);
		return this;
	}

	List<String> flags() {
		return this.flags;
	}

	/** Add flags for all JVMs of the system. */
	Row flags(String... values) {
		this.flags = Stream.concat(this.flags.stream(), Stream.of(values)).toList();
		return this;
	}

	/**
	 * Return a row with the same workload and system, whose processes are a round trip
	 * apart.
	 */
	Row withRoundTrip(String otherName, int micros) {
		return new Row(otherName, this.module, this.replica.substring(ROOT.length()), this.kv,
				this.settings + ", with a round trip of " + micros + " us")
			.needs(this.program, this.debianPackage)
			.flags(this.flags.toArray(String[]::new))
			.flags("-D" + Settings.ROUND_TRIP + "=" + micros);
	}

	Row burnIn() {
		return this.burnIn;
	}

	int burnInFactor() {
		return this.burnInFactor;
	}

	/** Use another row's workload for the burn-in, and a multiple of the usual time. */
	Row burnIn(Row workload, int factor) {
		this.burnIn = workload;
		workload.burnInFactor = factor;
		return this;
	}

	Fault fault() {
		return this.fault;
	}

	Row fault(Fault value) {
		this.fault = value;
		return this;
	}

}
