package dev.viewstamped.benchmark.run;

import java.util.List;

/**
 * One workload for one system. By default, a separate process writes 128-byte values to
 * three replicas.
 */
final class Row {

	private static final String ROOT = "dev.viewstamped.benchmark.";

	private static final int VALUE_BYTES = 128;

	private final String name;

	private final String module;

	private final String replica;

	private final String kv;

	private final String settings;

	private int replicas = 3;

	private Place place = Place.LOAD;

	private boolean onDisk;

	private boolean reads;

	private int valueBytes = VALUE_BYTES;

	private int maxClients = Integer.MAX_VALUE;

	private List<String> arguments = List.of();

	private List<String> flags = List.of();

	private Fault fault = Fault.NONE;

	/**
	 * Create a row.
	 * @param name the name of the row
	 * @param module the directory of the system's module
	 * @param replica the main class of a replica, relative to the root package
	 * @param kv the class that the load generator uses, relative to the root package
	 * @param settings a description of the settings for the result table
	 */
	Row(String name, String module, String replica, String kv, String settings) {
		this.name = name;
		this.module = module;
		this.replica = ROOT + replica;
		this.kv = ROOT + kv;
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
		return this.kv;
	}

	String settings() {
		return this.settings;
	}

	int replicas() {
		return this.replicas;
	}

	Row replicas(int number) {
		this.replicas = number;
		return this;
	}

	Place place() {
		return this.place;
	}

	Row place(Place value) {
		this.place = value;
		return this;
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

	boolean isReads() {
		return this.reads;
	}

	/**
	 * Measure reads instead of writes.
	 */
	Row reads() {
		this.reads = true;
		return this;
	}

	int valueBytes() {
		return this.valueBytes;
	}

	Row valueBytes(int bytes) {
		this.valueBytes = bytes;
		return this;
	}

	int maxClients() {
		return this.maxClients;
	}

	Row maxClients(int number) {
		this.maxClients = number;
		return this;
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

	/**
	 * Set the flags for all JVMs of the system.
	 */
	Row flags(String... values) {
		this.flags = List.of(values);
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
