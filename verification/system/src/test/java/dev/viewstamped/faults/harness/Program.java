package dev.viewstamped.faults.harness;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.Launcher;

import org.springframework.boot.SpringApplication;

/**
 * The program that a {@link ChildProcess} runs.
 *
 * @param application the configuration class of a Spring Boot application
 * @param jvmOptions the JVM options
 * @param classPath the class path
 * @param environment additional environment variables
 */
public record Program(Class<?> application, List<String> jvmOptions, String classPath,
		Map<String, String> environment) {

	public static final Duration EXIT_TIMEOUT = Duration.ofMinutes(5);

	public static final String TEST_CLASS_PATH = System.getProperty("surefire.test.class.path",
			System.getProperty("java.class.path"));

	/**
	 * Create a program with the class path of the tests.
	 */
	public Program(Class<?> application, List<String> jvmOptions) {
		this(application, jvmOptions, TEST_CLASS_PATH);
	}

	public Program(Class<?> application, List<String> jvmOptions, String classPath) {
		this(application, jvmOptions, classPath, Map.of());
	}

	public Program with(Map<String, String> variables) {
		return new Program(this.application, this.jvmOptions, this.classPath, variables);
	}

	/**
	 * Start a process.
	 * @param localhost the address to which the process resolves {@code localhost}
	 * @param arguments the application properties
	 */
	public ChildProcess start(String localhost, Path log, List<String> arguments) throws IOException {
		Path hosts = Path.of(log + ".hosts");
		Files.writeString(hosts, localhost + " localhost " + InetAddress.getLocalHost().getHostName() + "\n");
		return Launcher
			.java("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote", "-Djdk.net.hosts.file=" + hosts,
					"-Dmanagement.prometheus.metrics.export.enabled=false", "-Dvr.transport.trusted-network=true")
			.arguments(this.jvmOptions)
			.arguments("-cp", this.classPath, Main.class.getName(), this.application.getName())
			.arguments(arguments)
			.environment(this.environment)
			.start(log);
	}

	/** The main class. It refers to no test fixture, which the class path may lack. */
	public static final class Main {

		/**
		 * Run an application.
		 * @param args the name of the application class, followed by its arguments
		 */
		public static void main(String[] args) throws ClassNotFoundException {
			SpringApplication.run(Class.forName(args[0]), Arrays.copyOfRange(args, 1, args.length));
		}

	}

}
