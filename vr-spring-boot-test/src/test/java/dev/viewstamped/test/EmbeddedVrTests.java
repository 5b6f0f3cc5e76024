package dev.viewstamped.test;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.runtime.VrNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.TestContextManager;

import static org.assertj.core.api.Assertions.assertThat;

class EmbeddedVrTests {

	/**
	 * Starts the second context without closing the first, as the test framework does for
	 * consecutive test classes.
	 */
	@Test
	@Tag("slow")
	void contextsOfOneApplicationRunSideBySideAndLeaveNothingBehind() throws Exception {
		ConfigurableApplicationContext first = context(FirstCase.class);
		ConfigurableApplicationContext second = context(SecondCase.class);
		List<Path> directories = List.of(directory(first), directory(second));
		assertThat(directories).doesNotHaveDuplicates().allSatisfy((directory) -> {
			assertThat(directory).isNotEmptyDirectory();
			assertThat(directory).startsWith(Path.of(System.getProperty("java.io.tmpdir")));
		});
		assertThat(first.getBean(VrOperations.class).execute(new Add(2))).isEqualTo(3);
		assertThat(second.getBean(VrOperations.class).execute(new Add(3))).isEqualTo(4);
		first.close();
		second.close();
		assertThat(directories).allSatisfy((directory) -> assertThat(directory.getParent()).doesNotExist());
	}

	private static ConfigurableApplicationContext context(Class<?> testClass) {
		return (ConfigurableApplicationContext) new TestContextManager(testClass).getTestContext()
			.getApplicationContext();
	}

	private static Path directory(ConfigurableApplicationContext context) {
		return Path.of(Objects.requireNonNull(context.getBean(VrNode.class).report().storage()).location());
	}

	@SpringBootTest(classes = Application.class,
			properties = { "case=1", "vr.storage.mode=durable", "vr.members=shop1:8080,shop2:8080,shop3:8080" })
	@EmbeddedVr
	static class FirstCase {

	}

	@SpringBootTest(classes = Application.class,
			properties = { "case=2", "vr.storage.mode=durable", "vr.embedded.replicas=3",
					"vr.storage.directory=shared" })
	@EmbeddedVr
	static class SecondCase {

	}

	record Add(int number) implements Command<Integer> {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@ReplicatedCommand
		Integer add(Add command) {
			return command.number() + 1;
		}

	}

}
