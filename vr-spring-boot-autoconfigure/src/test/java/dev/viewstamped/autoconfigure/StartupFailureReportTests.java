package dev.viewstamped.autoconfigure;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

@ExtendWith(OutputCaptureExtension.class)
class StartupFailureReportTests {

	@Test
	void startupFailureReportsPropertyValueAndRemedy(CapturedOutput output) {
		assertThatException().isThrownBy(() -> run("--vr.log.max-entries=-1"));
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("Property 'vr.log.max-entries' has the value '-1': the value is not between 0 and")
			.contains("Use 0 to retain only the entries that the checkpoints need");
	}

	@Test
	void startupFailureWhenMemberIdIsOutOfRangeListsValidIds(CapturedOutput output) {
		assertThatException().isThrownBy(() -> run("--vr.members=a:1,b:1,c:1", "--vr.member-id=3"));
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("Property 'vr.member-id' has the value '3': there is no member 3 among [a:1, b:1, c:1]")
			.contains("Use a member ID from 0 to 2");
	}

	private static void run(String... args) {
		new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE).run(args).close();
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ VrAutoConfiguration.class })
	static class Application {

	}

}
