package dev.viewstamped.service;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import javax.tools.ToolProvider;

import org.jetbrains.kotlin.cli.common.ExitCode;
import org.jetbrains.kotlin.cli.jvm.K2JVMCompiler;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Values whose classes come from the real Lombok and Kotlin compilers.
 */
@Tag("slow")
@SuppressWarnings("NullAway")
class CompiledValueTests {

	private static final String LOMBOK = """
			import java.util.*;
			import lombok.*;
			@Data @NoArgsConstructor @AllArgsConstructor class Both { String name; List<String> tags; int limit = 500; }
			@Data class Bean { String name; final List<String> tags = new ArrayList<>(); int limit = 500; }
			@Data @RequiredArgsConstructor class Required { final String name; List<String> tags; int limit = 500; }
			@Value @Builder class Built { String name; @Singular List<String> tags; @Builder.Default int limit = 500; }
			@Data @Builder @NoArgsConstructor @AllArgsConstructor
			class Entity { String name; List<String> tags; @Builder.Default int limit = 500; }
			""";

	private static final String KOTLIN = """
			data class Data(val name: String, val tags: List<String>, val role: String = "user", val limit: Int = 500)
			data class Defaults(val name: String = "", val tags: List<String> = emptyList(), val limit: Int = 500)
			data class Nullable(val name: String?, var tags: Set<String>?, val limit: Int? = 500)
			@JvmInline value class Name(val text: String)
			data class Inline(val name: Name, val tags: List<String>, val limit: Int = 500)
			class Body(val name: String) { val tags = mutableListOf<String>(); var limit = 500 }
			""";

	private static URLClassLoader classes;

	@BeforeAll
	static void compile(@TempDir Path directory) throws Exception {
		String java = Files.writeString(directory.resolve("Values.java"), LOMBOK).toString();
		assertThat(ToolProvider.getSystemJavaCompiler()
			.run(null, null, null, "-parameters", "-cp", jarOf("lombok.Data"), "-processorpath", jarOf("lombok.Data"),
					"-d", directory.toString(), java))
			.isZero();
		String kotlin = Files.writeString(directory.resolve("Values.kt"), KOTLIN).toString();
		assertThat(new K2JVMCompiler().exec(System.err, "-java-parameters", "-no-stdlib", "-no-reflect", "-cp",
				jarOf("kotlin.Unit"), "-d", directory.toString(), kotlin))
			.isEqualTo(ExitCode.OK);
		classes = new URLClassLoader(new URL[] { directory.toUri().toURL() },
				CompiledValueTests.class.getClassLoader());
	}

	private static String jarOf(String className) throws Exception {
		return Path.of(Class.forName(className).getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
	}

	@AfterAll
	static void close() throws IOException {
		classes.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "Both", "Bean", "Required", "Built", "Entity", "Data", "Defaults", "Nullable", "Body",
			"Inline" })
	void addedPropertyHasItsDeclaredDefault(String type) throws ClassNotFoundException {
		ValueCodec<Object> codec = ValueCodec.of(classes.loadClass(type), ExactJson.mapper());
		Object old = codec.decode("{\"name\":\"a\",\"tags\":[\"x\"]}".getBytes(StandardCharsets.UTF_8));
		assertThat(codec.encode(old)).asString().contains("\"limit\":500", "\"name\":\"a\"", "\"tags\":[\"x\"]");
		assertThat(codec.decode(codec.encode(old))).usingRecursiveComparison().isEqualTo(old);
		Object explicit = codec.decode("{\"name\":\"a\",\"tags\":[],\"limit\":0}".getBytes(StandardCharsets.UTF_8));
		assertThat(codec.encode(explicit)).asString().contains("\"limit\":0");
	}

}
