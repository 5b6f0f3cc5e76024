package dev.viewstamped.autoconfigure;

import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.map.ReplicatedMaps;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;

import static org.assertj.core.api.Assertions.assertThat;

class LazyInitializationTests {

	@Test
	void libraryBeansAndBeansThatDeclareMapsAreCreatedEagerly() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
			.withInitializer(
					(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
			.withUserConfiguration(Beans.class)
			.run((context) -> {
				assertThat(context.getBeanFactory().getSingletonNames())
					.contains("vrConnectionDetails", ByField.class.getName())
					.doesNotContain("unrelated");
				ReplicatedMaps maps = context.getBean(ReplicaGroup.class).maps();
				assertThat(new String[] { "constructor", "setter", "method" })
					.allSatisfy((name) -> assertThat(maps.find(name)).as(name).isNotNull());
			});
	}

	@Lazy
	static class ByConstructor {

		ByConstructor(ReplicatedState state) {
			state.value("constructor", Long.class, 0L);
		}

	}

	static class BySetter {

		@Autowired
		void setState(ObjectProvider<ReplicatedState> state) {
			state.getObject().map("setter", String.class, String.class);
		}

	}

	static class ByField {

		@Autowired
		ReplicatedState state;

	}

	@Configuration(proxyBeanMethods = false)
	@Import({ ByConstructor.class, BySetter.class, ByField.class })
	static class Beans {

		@Bean
		ReplicatedMap<String, String> byMethod(ReplicatedState state) {
			return state.map("method", String.class, String.class);
		}

		@Bean
		Object unrelated() {
			return new Object();
		}

	}

}
