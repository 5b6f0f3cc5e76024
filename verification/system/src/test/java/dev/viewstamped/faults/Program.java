package dev.viewstamped.faults;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import org.springframework.boot.SpringApplication;

/**
 * The program that a {@link LocalProcess} runs.
 *
 * @param application the configuration class of a Spring Boot application
 * @param jvmOptions the JVM options
 * @param classPath the class path
 * @param environment additional environment variables
 */
record Program(Class<?> application, List<String> jvmOptions, String classPath, Map<String, String> environment) {

	static final String TEST_CLASS_PATH = System.getProperty("surefire.test.class.path",
			System.getProperty("java.class.path"));

	/**
	 * Create a program with the class path of the tests.
	 */
	Program(Class<?> application, List<String> jvmOptions) {
		this(application, jvmOptions, TEST_CLASS_PATH);
	}

	Program(Class<?> application, List<String> jvmOptions, String classPath) {
		this(application, jvmOptions, classPath, Map.of());
	}

	Program with(Map<String, String> variables) {
		return new Program(this.application, this.jvmOptions, this.classPath, variables);
	}

	/**
	 * Run an application until the parent process exits.
	 * @param args the name of the application class, followed by its arguments
	 */
	public static void main(String[] args) throws ClassNotFoundException {
		Thread parent = new Thread(Program::exitWithParent, "parent");
		parent.setDaemon(true);
		parent.start();
		SpringApplication.run(Class.forName(args[0]), Arrays.copyOfRange(args, 1, args.length));
	}

	private static void exitWithParent() {
		try {
			System.in.transferTo(OutputStream.nullOutputStream());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		finally {
			Runtime.getRuntime().halt(0);
		}
	}

}
