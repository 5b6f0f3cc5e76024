package dev.viewstamped.internal.protocol.model;

import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class ConfigurationTests {

	@ParameterizedTest
	@CsvSource({ "1, 0, 1, 1", "2, 0, 2, 2", "4, 0, 3, 3", "5, 0, 3, 3", "3, 2, 2, 2", "4, 2, 2, 3", "4, 3, 2, 3",
			"5, 2, 2, 4", "5, 9, 3, 3", "6, 3, 3, 4", "7, 2, 2, 6" })
	void quorumsFollowFromTheSizeAndTheLimit(int size, int max, int replication, int viewChange) {
		assertThat(configuration(size, max).replicationQuorum()).isEqualTo(replication);
		assertThat(configuration(size, max).viewChangeQuorum()).isEqualTo(viewChange);
	}

	@Test
	void limitOfOneIsRejected() {
		assertThatIllegalArgumentException().isThrownBy(() -> configuration(5, 1));
	}

	private static Configuration configuration(int size, int max) {
		return new Configuration(1, IntStream.range(0, size).mapToObj((id) -> new Member(id, "h:" + id)).toList(), max);
	}

}
