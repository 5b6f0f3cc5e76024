package dev.viewstamped.faults;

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
 * @param jdk the version of Java
 */
record Program(Class<?> application, List<String> jvmOptions, String classPath, Map<String, String> environment,
		int jdk) {

	static final Duration EXIT_TIMEOUT = Duration.ofMinutes(5);

	static final String TEST_CLASS_PATH = System.getProperty("surefire.test.class.path",
			System.getProperty("java.class.path"));

	/**
	 * Create a program with the class path of the tests.
	 */
	Program(Class<?> application, List<String> jvmOptions) {
		this(application, jvmOptions, TEST_CLASS_PATH);
	}

	Program(Class<?> application, List<String> jvmOptions, String classPath) {
		this(application, jvmOptions, classPath, Map.of(), Runtime.version().feature());
	}

	Program with(Map<String, String> variables) {
		return new Program(this.application, this.jvmOptions, this.classPath, variables, this.jdk);
	}

	Program onJava(int version) {
		return new Program(this.application, this.jvmOptions, this.classPath, this.environment, version);
	}

	/**
	 * Start a process.
	 * @param localhost the address to which the process resolves {@code localhost}
	 * @param arguments the application properties
	 */
	ChildProcess start(String localhost, Path log, List<String> arguments) throws IOException {
		Path hosts = Path.of(log + ".hosts");
		Files.writeString(hosts, localhost + " localhost " + InetAddress.getLocalHost().getHostName() + "\n");
		return Launcher
			.java(this.jdk, "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote",
					"-Djdk.net.hosts.file=" + hosts, "-Dmanagement.prometheus.metrics.export.enabled=false")
			.arguments(this.jvmOptions)
			.arguments("-cp", this.classPath, Program.class.getName(), this.application.getName())
			.arguments(arguments)
			.environment(this.environment)
			.start(log);
	}

	/**
	 * Run an application.
	 * @param args the name of the application class, followed by its arguments
	 */
	public static void main(String[] args) throws ClassNotFoundException {
		SpringApplication.run(Class.forName(args[0]), Arrays.copyOfRange(args, 1, args.length));
	}

}
