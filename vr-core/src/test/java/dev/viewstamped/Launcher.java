package dev.viewstamped;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The command line and environment from which a test starts a {@link ChildProcess}.
 */
public final class Launcher {

	private final ProcessBuilder builder;

	private Launcher(String... command) {
		this.builder = new ProcessBuilder(command).redirectErrorStream(true);
	}

	public static Launcher of(String... command) {
		return new Launcher(command);
	}

	/** Run the JVM of the tests, without the C2 compiler, which would not pay off. */
	public static Launcher java(String... arguments) {
		return of(jdkTool("java"), "-XX:TieredStopAtLevel=1").arguments(arguments);
	}

	static String jdkTool(String name) {
		return Path.of(System.getProperty("java.home"), "bin", name).toString();
	}

	/** Append the class path of the tests, and a main class on it. */
	public Launcher mainClass(String name) {
		return arguments("-cp", System.getProperty("java.class.path"), name);
	}

	public Launcher arguments(String... arguments) {
		return arguments(List.of(arguments));
	}

	public Launcher arguments(List<String> arguments) {
		this.builder.command().addAll(arguments);
		return this;
	}

	/** Prepend a command that replaces itself with the rest of the command line. */
	public Launcher through(String... command) {
		this.builder.command().addAll(0, List.of(command));
		return this;
	}

	public Launcher environment(Map<String, String> variables) {
		this.builder.environment().putAll(variables);
		return this;
	}

	public Launcher directory(Path directory) {
		this.builder.directory(directory.toFile());
		return this;
	}

	/** Start a process that appends its output to the given file. */
	public ChildProcess start(Path log) throws IOException {
		return new ChildProcess(this.builder.redirectOutput(Redirect.appendTo(log.toFile())).start(), log);
	}

}
