package dev.viewstamped.internal.handler.execution;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.viewstamped.Command;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.MessageType;
import dev.viewstamped.internal.json.ValueCodec;
import dev.viewstamped.internal.json.check.RoundTripCheck.Purpose;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.jetbrains.kotlin.cli.common.ExitCode;
import org.jetbrains.kotlin.cli.jvm.K2JVMCompiler;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for values whose classes are produced by the real Lombok and Kotlin compilers.
 */
@Tag("slow")
@SuppressWarnings("NullAway")
@Tag("thorough")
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
			@Data @RequiredArgsConstructor @AllArgsConstructor class Two { final String name; List<String> tags; int limit = 500; }
			@Value @Builder @lombok.extern.jackson.Jacksonized
			class Jacksonized { String name; @Singular List<String> tags; @Builder.Default int limit = 500; }
			@Data @NoArgsConstructor @AllArgsConstructor class DataHolder<T> { T content; }
			@Value @Builder class ValueHolder<T> { T content; }
			""";

	private static final String KOTLIN = """
			data class Data(val name: String, val tags: List<String>, val role: String = "user", val limit: Int = 500)
			data class Defaults(val name: String = "", val tags: List<String> = emptyList(), val limit: Int = 500)
			data class Nullable(val name: String?, var tags: Set<String>?, val limit: Int? = 500)
			@JvmInline value class Name(val text: String)
			data class Inline(val name: Name, val tags: List<String>, val limit: Int = 500)
			class Body(val name: String) { val tags = mutableListOf<String>(); var limit = 500 }
			data class Secondary(val name: String, val tags: List<String>, val limit: Int = 500) {
			    constructor(name: String) : this(name, listOf())
			}
			data class ValHolder<T>(val content: T)
			data class VarHolder<T>(var content: T? = null)
			sealed class State { data object Open : State(); data class Paid(val cents: Int) : State() }
			data class Idioms(
			    val names: List<Name> = listOf(Name("a")),
			    val unsigned: UInt? = 1u,
			    val states: List<State> = listOf(State.Open, State.Paid(1)),
			    val pair: Pair<String, Long> = "a" to 1L,
			    val triple: Triple<Int, Int, Name> = Triple(1, 2, Name("b")),
			    val built: Map<String, Set<Int>> = buildMap { put("a", emptySet()) },
			    var isOpen: Boolean = true)
			class Cached(val name: String) { val upper by lazy { name.uppercase() } }
			class Uncached(val name: String, val tags: List<String>, val limit: Int = 500) {
			    @delegate:Transient val upper by lazy { name.uppercase() }
			}
			@JvmInline value class Cents(val value: Long)
			open class Till(state: dev.viewstamped.ReplicatedState) {
			    private val sales = state.map("sales", String::class.java, Data::class.java)
			    @dev.viewstamped.ReplicatedCommand("till.sell")
			    open fun sell(sale: Data, price: Cents, note: String?, more: List<Data> = emptyList()): Cents {
			        sales.put(sale.name, sale)
			        return Cents(price.value + more.size + sales.size())
			    }
			}
			class Customer(private val till: Till) : java.util.concurrent.Callable<Long> {
			    override fun call() = till.sell(Data("a", listOf("x")), Cents(5), null).value
			}
			class ClosedTill { @dev.viewstamped.ReplicatedCommand("till.close") fun close() {} }
			open class ResultTill { @dev.viewstamped.ReplicatedCommand("till.try") open fun sell(n: Int) = runCatching { Cents(1) } }
			open class ResultsTill { @dev.viewstamped.ReplicatedCommand("till.try") open fun sell() = listOf(runCatching { 1L }) }
			open class SuspendingTill { @dev.viewstamped.ReplicatedCommand("till.try") open suspend fun sell() = 1 }
			""";

	private static URLClassLoader classes;

	@BeforeAll
	static void compile(@TempDir Path directory) throws Exception {
		Files.writeString(directory.resolve("lombok.config"), "lombok.jacksonized.jacksonVersion += 3");
		String java = Files.writeString(directory.resolve("Values.java"), LOMBOK).toString();
		assertThat(ToolProvider.getSystemJavaCompiler()
			.run(null, null, null, "-parameters", "-cp",
					String.join(File.pathSeparator, jarOf("lombok.Data"), jarOf(JsonMapper.class.getName()),
							jarOf(JsonProperty.class.getName()), jarOf(JsonParser.class.getName())),
					"-processorpath", jarOf("lombok.Data"), "-d", directory.toString(), java))
			.isZero();
		String kotlin = Files.writeString(directory.resolve("Values.kt"), KOTLIN).toString();
		assertThat(new K2JVMCompiler().exec(System.err, "-java-parameters", "-jvm-target", "17", "-no-stdlib",
				"-no-reflect", "-cp", jarOf("kotlin.Unit") + File.pathSeparator + jarOf(Command.class.getName()), "-d",
				directory.toString(), kotlin))
			.isEqualTo(ExitCode.OK);
		classes = new URLClassLoader(new URL[] { directory.toUri().toURL() },
				CompiledValueTests.class.getClassLoader());
	}

	@Test
	void handlerOfAKotlinBeanIsCalledDirectlyIfItIsOpen() throws ClassNotFoundException {
		WebApplicationContextRunner runner = new WebApplicationContextRunner().withClassLoader(classes)
			.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class));
		runner.withUserConfiguration(classes.loadClass("Till"), classes.loadClass("Customer")).run((context) -> {
			assertThat(context.getBean(Callable.class).call()).isEqualTo(6L);
			MessageType type = context.getBean(ReplicaGroup.class).handlers().command("till.sell").type();
			byte[] withoutNote = "{\"sale\":null,\"price\":1,\"more\":[]}".getBytes(StandardCharsets.UTF_8);
			assertThat((Object[]) type.message().read(withoutNote, 0)).containsExactly(null, 1L, null, List.of());
		});
		runner.withUserConfiguration(classes.loadClass("ClosedTill"))
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining("kotlin-spring"));
	}

	@ParameterizedTest
	@CsvSource({ "ResultTill, kotlin.Result", "ResultsTill, kotlin.Result", "SuspendingTill, suspending function" })
	void kotlinHandlerWhoseResultCannotBeSentFailsTheStart(String bean, String cause) throws ClassNotFoundException {
		new WebApplicationContextRunner().withClassLoader(classes)
			.withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
			.withUserConfiguration(classes.loadClass(bean))
			.run((context) -> assertThat(context).getFailure().hasMessageContaining(cause));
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
			"Inline", "Two", "Jacksonized", "Secondary", "Uncached" })
	void addedPropertyHasItsDeclaredDefault(String type) throws ClassNotFoundException {
		ValueCodec<Object> codec = ValueCodec.of(classes.loadClass(type), ExactJson.mapper());
		Object old = codec.decode("{\"name\":\"a\",\"tags\":[\"x\"]}".getBytes(StandardCharsets.UTF_8));
		assertThat(codec.encode(old)).asString().contains("\"limit\":500", "\"name\":\"a\"", "\"tags\":[\"x\"]");
		assertThat(codec.decode(codec.encode(old))).usingRecursiveComparison().isEqualTo(old);
		Object explicit = codec.decode("{\"name\":\"a\",\"tags\":[],\"limit\":0}".getBytes(StandardCharsets.UTF_8));
		assertThat(codec.encode(explicit)).asString().contains("\"limit\":0");
	}

	@Test
	void generatedValueIsRefusedOrIndistinguishable() {
		GeneratedValues.verify(300, Purpose.STORE,
				Stream.of("DataHolder", "ValueHolder", "ValHolder", "VarHolder")
					.<Class<?>>map((name) -> ClassUtils.resolveClassName(name, classes))
					.toList());
	}

	@Test
	void kotlinIdiomsAreAccepted() throws ClassNotFoundException {
		ValueCodec<Object> codec = ValueCodec.of(classes.loadClass("Idioms"), ExactJson.mapper());
		Object defaults = codec.decode("{}".getBytes(StandardCharsets.UTF_8));
		assertThat(codec.decode(codec.encode(defaults))).isEqualTo(defaults);
	}

	@Test
	void lazyPropertyIsRefusedAtStartup() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> ValueCodec.of(classes.loadClass("Cached"), ExactJson.mapper()))
			.withMessageContainingAll("at upper: ", "@delegate:Transient");
	}

}
