package dev.viewstamped.internal.handler;

import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.internal.json.UnreadableJsonException;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.StartupException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.resilience.annotation.Retryable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for handler methods with parameters of their own, whose callers may run another
 * release.
 */
class MethodParametersTests {

	private final PayloadMapper mapper = new PayloadMapper();

	private final HandlerRegistry registry = new HandlerRegistry(this.mapper, true);

	@Test
	void argumentsAreWrittenByNameIncludingNull() {
		assertThat(write("pay", "ann", 5L)).isEqualTo("{\"account\":\"ann\",\"cents\":5}");
		assertThat(write("pay", null, 5L)).isEqualTo("{\"account\":null,\"cents\":5}");
		assertThat(write("pay", "a\"b", 5L)).isEqualTo("{\"account\":\"a\\\"b\",\"cents\":5}");
		assertThat(write("optional", null, Optional.of(List.of(1L)), OptionalInt.empty()))
			.isEqualTo("{\"note\":null,\"ids\":[1],\"limit\":null}");
		assertThat(write("none")).isEqualTo("{}");
	}

	@Test
	void argumentsAreReadInAnyOrderAndUnderTheirAliases() {
		assertThat(read("pay", "{\"account\":null,\"cents\":5}")).containsExactly(null, 5L);
		assertThat(read("pay", "{\"amount\":5,\"later\":{\"a\":[1]},\"account\":\"ann\"}")).containsExactly("ann", 5L);
		assertThat(read("pay", "{\"cents\":5,\"account\":null}")).containsExactly(null, 5L);
	}

	@Test
	void missingArgumentIsNamedUnlessItIsOptional() {
		assertThatThrownBy(() -> read("pay", "{\"account\":\"ann\",\"sum\":5}"))
			.isInstanceOf(UnreadableJsonException.class)
			.hasMessageStartingWith("The argument 'cents' is missing");
		assertThatThrownBy(() -> read("pay", "{\"cents\":5}"))
			.hasMessageStartingWith("The argument 'account' is missing");
		assertThat(read("optional", "{}")).containsExactly(null, Optional.empty(), OptionalInt.empty());
	}

	@Test
	void unreadableArgumentIsNamed() {
		assertThatThrownBy(() -> read("pay", "{\"account\":\"ann\",\"cents\":null}"))
			.hasMessage("The argument 'cents' is null, but its parameter is primitive");
		assertThatThrownBy(() -> read("optional", "{\"ids\":[1,{}]}"))
			.hasMessage("The argument list cannot be read from JSON at ids[1]");
		assertThatThrownBy(() -> read("none", "[]")).isInstanceOf(UnreadableJsonException.class);
		assertThatThrownBy(() -> read("none", "{\"a\":")).isInstanceOf(UnreadableJsonException.class);
	}

	@Test
	void argumentThatWouldChangeIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> write("untyped", 5L))
			.withMessageStartingWith("'untyped' cannot be sent: The argument 'value' cannot be written as JSON");
	}

	@Test
	void releaseKnowsWhetherItReadsAllOfACall() {
		assertThat(canDecodeFully("pay", "{\"account\":\"ann\",\"amount\":5}")).isTrue();
		assertThat(canDecodeFully("pay", "{\"account\":\"ann\",\"cents\":5,\"currency\":\"EUR\"}")).isFalse();
		assertThat(canDecodeFully("pay", "{\"account\":\"ann\"}")).isFalse();
		assertThat(canDecodeFully("nested", "{\"item\":{\"name\":\"a\"}}")).isTrue();
		assertThat(canDecodeFully("nested", "{\"item\":{\"name\":\"a\",\"size\":1}}")).isFalse();
	}

	@Test
	void namesComeFromTheInterfaceOrFromJsonProperty() {
		assertThat(write("declared", "a")).isEqualTo("{\"inInterface\":\"a\"}");
		assertThat(read("declared", "{\"earlier\":\"a\"}")).containsExactly("a");
		assertThat(write("renamed", "a")).isEqualTo("{\"mail\":\"a\"}");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			context   | Remove the parameter, and inject the CommandContext into the bean
			hidden    | it is private or static, so no proxy can intercept its calls
			both      | it is annotated as both a command and a query
			clash     | two parameters have the name or alias 'first'
			formatted | @JsonFormat has no effect on a parameter
			function  | parameter 'task': java.lang.Runnable is abstract
			stream    | its result: java.util.stream.Stream
			causal    | its consistency is CAUSAL, which needs a token
			retried   | Move @Retryable from the method and its class to the caller
			cached    | Move @Cacheable from the method and its class to the caller
			evicting  | Move @CacheEvict from the method and its class to the caller
			""")
	void invalidMethodIsRefusedWithTheFix(String method, String message) {
		assertThatExceptionOfType(StartupException.class).isThrownBy(() -> signature(new Invalid(), method))
			.withMessageContaining(message);
	}

	@Test
	void classWithoutParameterNamesIsRefusedWithTheFix(@TempDir Path directory) throws Exception {
		Path source = Files.writeString(directory.resolve("Nameless.java"),
				"public class Nameless { @dev.viewstamped.ReplicatedCommand(\"a\") public void put(String key) {} }");
		String library = Path.of(Command.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
		assertThat(ToolProvider.getSystemJavaCompiler()
			.run(null, null, null, "-proc:none", "-cp", library, source.toString())).isZero();
		try (URLClassLoader loader = new URLClassLoader(new URL[] { directory.toUri().toURL() },
				getClass().getClassLoader())) {
			Object bean = loader.loadClass("Nameless").getConstructor().newInstance();
			assertThatExceptionOfType(StartupException.class).isThrownBy(() -> signature(bean, "put"))
				.withMessageContaining("Nameless was compiled without parameter names. Compile it with -parameters");
		}
	}

	private HandlerSignature signature(Object bean, String name) {
		Method method = Stream.of(bean.getClass().getDeclaredMethods())
			.filter((candidate) -> candidate.getName().equals(name))
			.findFirst()
			.orElseThrow();
		return this.registry.signatureOf(CandidateBean.of("bean", bean), method);
	}

	private String write(String method, @Nullable Object... arguments) {
		byte[] payload = this.mapper.encode(method, signature(new Valid(), method).type(), arguments);
		return new String(payload, StandardCharsets.UTF_8).substring(PayloadMapper.header(method).length);
	}

	private Object[] read(String method, String json) {
		return (Object[]) this.mapper.decode(payload(json), signature(new Valid(), method).type());
	}

	private boolean canDecodeFully(String method, String json) {
		return this.mapper.canDecodeFully(payload(json), signature(new Valid(), method).type());
	}

	private static byte[] payload(String json) {
		return (new String(PayloadMapper.header("name"), StandardCharsets.UTF_8) + json)
			.getBytes(StandardCharsets.UTF_8);
	}

	record Item(String name) {
	}

	record Evict() implements Command<Void> {
	}

	interface Declaring {

		@ReplicatedCommand("declared")
		void declared(@JsonAlias("earlier") String inInterface);

	}

	static class Valid implements Declaring {

		@ReplicatedCommand("pay")
		void pay(String account, @JsonAlias("amount") long cents) {
		}

		@ReplicatedCommand("optional")
		void optional(@Nullable String note, Optional<List<Long>> ids, OptionalInt limit) {
		}

		@ReplicatedCommand("none")
		void none() {
		}

		@ReplicatedCommand("untyped")
		void untyped(Object value) {
		}

		@ReplicatedCommand("nested")
		void nested(Item item) {
		}

		@ReplicatedCommand("renamed")
		void renamed(@JsonProperty("mail") String email) {
		}

		@Override
		public void declared(String inClass) {
		}

	}

	static class Invalid {

		@ReplicatedCommand("a")
		void context(String key, CommandContext context) {
		}

		@ReplicatedCommand("a")
		private void hidden() {
		}

		@ReplicatedCommand("a")
		@ReplicatedQuery("a")
		void both() {
		}

		@ReplicatedCommand("a")
		void clash(String first, @JsonAlias("first") String second) {
		}

		@ReplicatedCommand("a")
		void formatted(@JsonFormat(pattern = "yyyy") Instant time) {
		}

		@ReplicatedCommand("a")
		void function(Runnable task) {
		}

		@ReplicatedQuery("a")
		Stream<String> stream() {
			return Stream.empty();
		}

		@ReplicatedQuery(value = "a", consistency = Consistency.CAUSAL)
		void causal() {
		}

		@Retryable
		@ReplicatedCommand("a")
		void retried() {
		}

		@Cacheable("cache")
		@ReplicatedQuery("a")
		String cached() {
			return "";
		}

		@CacheEvict("cache")
		@ReplicatedCommand
		void evicting(Evict command) {
		}

	}

}
