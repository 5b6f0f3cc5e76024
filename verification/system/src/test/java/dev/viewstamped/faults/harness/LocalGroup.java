package dev.viewstamped.faults.harness;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.ChildProcess;

import org.springframework.util.FileSystemUtils;

/**
 * A group of three replicas and an optional client, each in its own restartable process.
 */
public final class LocalGroup implements AutoCloseable {

	public static final int MEMBERS = 3;

	private static final int PORT = Integer.getInteger("group.port", 28000);

	/** The argument with which the members connect on ports of their own. */
	public static final String OWN_PORT = "--vr.transport.port=${own-port}";

	private static final int OWN_PORT_OFFSET = 5;

	private final Program program;

	private final Path folder;

	private final List<String> arguments;

	private final TcpRelay relay;

	private final int firstMemberPort;

	private final List<ChildProcess> processes = new CopyOnWriteArrayList<>();

	/**
	 * Start a group.
	 * @param program the program that each process runs
	 * @param name the log directory, relative to {@code target}
	 * @param size the number of processes, including members and clients
	 * @param arguments the application properties
	 */
	public LocalGroup(Program program, String name, int size, String... arguments) throws IOException {
		this.program = program;
		this.folder = Path.of("target", name).toAbsolutePath();
		FileSystemUtils.deleteRecursively(this.folder);
		Files.createDirectories(this.folder);
		this.arguments = List.of(arguments);
		this.firstMemberPort = this.arguments.contains(OWN_PORT) ? PORT + OWN_PORT_OFFSET : PORT;
		this.relay = new TcpRelay(size,
				IntStream.range(0, MEMBERS).mapToObj((id) -> this.firstMemberPort + id).toList());
		for (int id = 0; id < size; id++) {
			this.processes.add(launch(program, id, this.arguments));
		}
	}

	private ChildProcess launch(Program launched, int id, List<String> arguments) throws IOException {
		List<String> all = new ArrayList<>(arguments);
		all.add("--name=" + id);
		all.add("--folder=" + this.folder);
		all.add("--vr.members=" + members(this.firstMemberPort));
		all.add("--own-port=" + (this.firstMemberPort + id));
		all.add("--server.address=127.0.0.1");
		all.add("--server.port=" + (PORT + id));
		all.add((id < MEMBERS) ? "--vr.member-id=" + id : "--vr.mode=client");
		if (all.contains("--vr.storage.mode=durable")) {
			all.add("--vr.storage.directory=" + this.folder.resolve("data-" + id));
		}
		return launched.start(TcpRelay.localhost(id), this.folder.resolve("process-" + id + ".log"), all);
	}

	/**
	 * Return the member addresses in the format of {@code vr.members}.
	 */
	public static String members() {
		return members(PORT);
	}

	private static String members(int firstPort) {
		return IntStream.range(0, MEMBERS)
			.mapToObj((id) -> "localhost:" + (firstPort + id))
			.collect(Collectors.joining(","));
	}

	/**
	 * Return a URI on the web server of a process, bypassing the relay.
	 */
	public static URI uri(int id, String path) {
		return URI.create("http://127.0.0.1:" + (PORT + id) + path);
	}

	public Path folder() {
		return this.folder;
	}

	public TcpRelay relay() {
		return this.relay;
	}

	public int size() {
		return this.processes.size();
	}

	public ChildProcess process(int id) {
		return this.processes.get(id);
	}

	public List<ChildProcess> processes() {
		return List.copyOf(this.processes);
	}

	/**
	 * Start a new process to replace one that has exited.
	 */
	public void restart(int id) throws IOException {
		restart(id, this.program);
	}

	/**
	 * Start a new process with other JVM options than the group started with.
	 */
	public void restart(int id, Program other) throws IOException {
		this.processes.set(id, launch(other, id, this.arguments));
	}

	/**
	 * Start a new process with other application properties than the group started with.
	 */
	public void restart(int id, String[] arguments) throws IOException {
		this.processes.set(id, launch(this.program, id, List.of(arguments)));
	}

	@Override
	public void close() {
		this.processes.forEach(ChildProcess::kill);
		this.relay.close();
	}

}
