package com.example.advice;

import java.util.List;

import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.autoconfigure.VrAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that Spring Data's types in a handler fail the start with advice that can be
 * followed.
 */
class SpringDataTypesTests {

	@ParameterizedTest
	@ValueSource(classes = { TakesPageable.class, TakesNested.class, ReturnsPage.class, ReturnsPageImpl.class })
	void adviceDoesNotAskToChangeTheType(Class<?> bean) {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
			.withUserConfiguration(bean)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContaining("CursorPage")
				.hasMessageNotContaining("Make it a record"));
	}

	@Test
	void advisedPageRequestIsSentWithItsSort() {
		PageRequest page = PageRequest.of(1, 20, Sort.by("name").descending());
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(VrAutoConfiguration.class))
			.withUserConfiguration(TakesPageRequest.class)
			.run((context) -> assertThat(context.getBean(TakesPageRequest.class).find(page)).isEqualTo(page.next()));
	}

	record Search(String text, Pageable page) {
	}

	static class TakesPageable {

		@ReplicatedQuery("find")
		int find(Pageable page) {
			return 0;
		}

	}

	static class TakesPageRequest {

		@ReplicatedQuery("find")
		PageRequest find(PageRequest page) {
			return page.next();
		}

	}

	static class TakesNested {

		@ReplicatedQuery("find")
		int find(Search search) {
			return 0;
		}

	}

	static class ReturnsPage {

		@ReplicatedQuery("find")
		Page<String> find() {
			return Page.empty();
		}

	}

	static class ReturnsPageImpl {

		@ReplicatedQuery("find")
		PageImpl<String> find() {
			return new PageImpl<>(List.of());
		}

	}

}
