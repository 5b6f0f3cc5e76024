package dev.viewstamped.test;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import org.springframework.core.io.ClassPathResource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Verifies that the test support keeps up with the rest of the library.
 */
class TestSupportTests {

	@Test
	void stateMachineDelegatesAllMethods() {
		assertThat(TestStateMachine.class.getMethods()).filteredOn(Method::isDefault).isEmpty();
	}

	@Test
	void sliceIncludesAllCustomizers() throws IOException {
		Stream<String> customizers = new ClassPathResource("dev/viewstamped/public-api.txt")
			.getContentAsString(StandardCharsets.UTF_8)
			.lines()
			.filter((type) -> type.matches(".*(Customizer|Interceptor)"));
		assertThat(VrTypeExcludeFilter.CUSTOMIZERS).map(Class::getName).containsAll(customizers.toList());
	}

}
