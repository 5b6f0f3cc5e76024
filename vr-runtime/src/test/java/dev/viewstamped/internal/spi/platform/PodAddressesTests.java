package dev.viewstamped.internal.spi.platform;

import java.util.List;
import java.util.Objects;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class PodAddressesTests {

	private static final List<String> FIRST = List.of("vr-0.vr-peers:8080", "vr-1.vr-peers:8080", "vr-2.vr-peers:8080");

	@Test
	void ofDerivesTheAddressOfAnyPod() {
		PodAddresses addresses = Objects.requireNonNull(PodAddresses.of(FIRST));
		assertThat(addresses.set()).isEqualTo("vr");
		assertThat(addresses.of(10)).isEqualTo("vr-10.vr-peers:8080");
		assertThat(addresses.first(4)).startsWith("vr-0.vr-peers:8080").endsWith("vr-3.vr-peers:8080");
	}

	@Test
	void ofAcceptsUnqualifiedAndHyphenatedNames() {
		PodAddresses addresses = Objects.requireNonNull(PodAddresses.of(List.of("my-app-0:80", "my-app-1:80")));
		assertThat(addresses.set()).isEqualTo("my-app");
		assertThat(addresses.of(2)).isEqualTo("my-app-2:80");
	}

	@Test
	void ofOrdersByNumber() {
		List<String> eleven = Objects.requireNonNull(PodAddresses.of(FIRST)).first(11);
		assertThat(eleven.get(10)).isEqualTo("vr-10.vr-peers:8080");
		assertThat(PodAddresses.of(eleven)).isNotNull();
		assertThat(PodAddresses.of(eleven.stream().sorted().toList())).isNull();
	}

	@Test
	void ofWhenAddressesAreNotOneStatefulSetReturnsNull() {
		assertThat(PodAddresses.of(List.of())).isNull();
		assertThat(PodAddresses.of(List.of("localhost:8080"))).isNull();
		assertThat(PodAddresses.of(List.of("vr-1.vr-peers:8080", "vr-0.vr-peers:8080"))).isNull();
		assertThat(PodAddresses.of(List.of("vr-0.vr-peers:8080", "other-1.vr-peers:8080"))).isNull();
		assertThat(PodAddresses.of(List.of("vr-0.vr-peers:8080", "vr-1.vr-peers:8081"))).isNull();
	}

	@Test
	void ofAcceptsOneWitnessAfterThePods() {
		String witness = "vr-witness-0.vr-peers:8080";
		PodAddresses addresses = Objects.requireNonNull(PodAddresses.of(List.of(FIRST.get(0), FIRST.get(1), witness)));
		assertThat(addresses.isWitness(witness)).isTrue();
		assertThat(addresses.ordinal(witness)).isEqualTo(-1);
		assertThat(addresses.first(3)).isEqualTo(FIRST).noneMatch(addresses::isWitness);
		assertThat(PodAddresses.of(List.of(FIRST.get(0), witness, FIRST.get(1)))).isNull();
		assertThat(PodAddresses.of(List.of(FIRST.get(0), FIRST.get(1), witness, "other:8080"))).isNull();
		assertThat(PodAddresses.of(List.of(FIRST.get(0), FIRST.get(1), "vr-3.vr-peers:8080"))).isNull();
	}

	@Test
	void ordinalRecognizesOnlyPodsOfTheSet() {
		PodAddresses addresses = Objects.requireNonNull(PodAddresses.of(FIRST));
		assertThat(addresses.ordinal("vr-12.vr-peers:8080")).isEqualTo(12);
		assertThat(addresses.ordinal("vr-12.elsewhere:8080")).isEqualTo(-1);
		assertThat(addresses.ordinal("vr-012.vr-peers:8080")).isEqualTo(-1);
		assertThat(addresses.ordinal("localhost:8080")).isEqualTo(-1);
	}

}
