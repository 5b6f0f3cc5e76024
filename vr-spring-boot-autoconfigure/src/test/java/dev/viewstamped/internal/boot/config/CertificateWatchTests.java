package dev.viewstamped.internal.boot.config;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

import dev.viewstamped.internal.feature.certificate.CertificateWatch;
import dev.viewstamped.internal.spi.log.LogQueue;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.KeyStores;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
class CertificateWatchTests {

	@AutoClose
	private final GroupThreads threads = new GroupThreads();

	private Instant now = Instant.now();

	@Test
	void warnsDailyBeforeTheExpiryAndSaysWhenItHasPassed(@TempDir Path directory, CapturedOutput output)
			throws Exception {
		CertificateWatch watch = watch(directory, 90);
		pass(watch, Duration.ofDays(75));
		assertThat(watch.warning()).isNull();
		assertThat(output).doesNotContain("CN=shop");
		pass(watch, Duration.ofDays(2));
		pass(watch, Duration.ofHours(1));
		assertThat(watch.warning()).isNotNull();
		assertThat(watch.remaining().toDays()).isEqualTo(12);
		assertThat(output).containsOnlyOnce("'CN=shop' expires at");
		pass(watch, Duration.ofDays(13));
		assertThat(watch.remaining()).isNegative();
		assertThat(output).contains("'CN=shop' has expired at");
	}

	@Test
	void shortLivedCertificateIsExpiringOnlyNearItsEnd(@TempDir Path directory) throws Exception {
		CertificateWatch watch = watch(directory, 1);
		pass(watch, Duration.ofHours(17));
		assertThat(watch.warning()).isNull();
		pass(watch, Duration.ofHours(3));
		assertThat(watch.warning()).isNotNull();
	}

	private CertificateWatch watch(Path directory, int days) throws Exception {
		Path store = directory.resolve("shop.p12");
		KeyStores.create("shop", store, "-validity", Integer.toString(days));
		MockEnvironment environment = new MockEnvironment().withProperty("server.ssl.key-store", store.toString())
			.withProperty("server.ssl.key-store-password", KeyStores.PASSWORD);
		return new CertificateWatch(new OwnCertificates(null, true, environment, null), () -> this.now, this.threads);
	}

	private void pass(CertificateWatch watch, Duration time) {
		this.now = this.now.plus(time);
		watch.check();
		LogQueue.SHARED.flush(Duration.ofSeconds(30));
	}

}
