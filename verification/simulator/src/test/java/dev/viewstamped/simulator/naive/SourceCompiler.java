package dev.viewstamped.simulator.naive;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Compiles in-memory sources against the class path of the running test.
 */
final class SourceCompiler {

	private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

	/**
	 * Shared by all compilations, because it caches the contents of the archives on the
	 * class path.
	 */
	private static final StandardJavaFileManager FILES = COMPILER.getStandardFileManager(null, null, UTF_8);

	private SourceCompiler() {
	}

	/**
	 * Compile the given sources.
	 * @param sources the source code, keyed by top-level class name
	 * @return the bytecode of every class, including nested classes, keyed by class name
	 */
	static synchronized Map<String, byte[]> compile(Map<String, String> sources) {
		DiagnosticCollector<JavaFileObject> problems = new DiagnosticCollector<>();
		List<JavaFileObject> texts = new ArrayList<>();
		sources.forEach((name, text) -> texts.add(new Text(name, text)));
		Classes classes = new Classes(FILES);
		List<String> options = List.of("-proc:none", "-nowarn", "--limit-modules", "java.base", "-processorpath",
				System.getProperty("java.io.tmpdir") + "/none", "-classpath", classPath());
		if (!COMPILER.getTask(null, classes, problems, options, null, texts).call()) {
			throw new IllegalArgumentException("The naive rule does not compile: " + problems.getDiagnostics());
		}
		return classes.bytes();
	}

	private static String classPath() {
		return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
	}

	private static final class Text extends SimpleJavaFileObject {

		private final String text;

		Text(String className, String text) {
			super(URI.create("string:///" + className.replace('.', '/') + Kind.SOURCE.extension), Kind.SOURCE);
			this.text = text;
		}

		@Override
		public CharSequence getCharContent(boolean ignoreEncodingErrors) {
			return this.text;
		}

	}

	private static final class Classes extends ForwardingJavaFileManager<JavaFileManager> {

		private final Map<String, ByteArrayOutputStream> written = new TreeMap<>();

		Classes(JavaFileManager files) {
			super(files);
		}

		@Override
		public JavaFileObject getJavaFileForOutput(Location location, String className, JavaFileObject.Kind kind,
				FileObject sibling) {
			return new SimpleJavaFileObject(URI.create("bytes:///" + className.replace('.', '/')), kind) {

				@Override
				public OutputStream openOutputStream() {
					ByteArrayOutputStream bytes = new ByteArrayOutputStream();
					Classes.this.written.put(className, bytes);
					return bytes;
				}

			};
		}

		Map<String, byte[]> bytes() {
			Map<String, byte[]> bytes = new TreeMap<>();
			this.written.forEach((name, stream) -> bytes.put(name, stream.toByteArray()));
			return bytes;
		}

	}

}
