package dev.viewstamped.faults;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.Program;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the tutorial's application as three processes without the module
 * {@code vr-groups}, on which nothing that it uses may depend.
 */
class PlainPathVerification {

	@Test
	void tutorialSurvivesAFailoverAndTakesABackup() throws Exception {
		Program program = new Program(Class.forName("com.example.demo.DemoApplication"), List.of(), classPath());
		try (LocalGroup group = new LocalGroup(program, "plain-path", LocalGroup.MEMBERS, "--vr.storage.mode=durable",
				"--management.endpoints.web.exposure.include=health,vr,metrics",
				"--management.endpoint.vr.access=unrestricted"); GroupDriver driver = new GroupDriver(group)) {
			driver.awaitAllNormal();
			assertThat(new Browser().get(0, "/actuator/vr/groups").status()).as("the module's endpoint").isEqualTo(404);
			assertThat(new Browser().send(1, "PUT", "/entries/colour", "blue").status()).isEqualTo(200);

			int primary = driver.awaitPrimary();
			group.process(primary).kill();
			group.restart(primary);
			driver.awaitAllNormal();

			for (int id = 0; id < LocalGroup.MEMBERS; id++) {
				int replica = id;
				assertThat(QuotaVerification.retry(() -> new Browser().get(replica, "/entries/colour")))
					.isEqualTo(new Response(200, "blue"));
				assertThat(new Browser().send(id, "POST", "/actuator/vr/backup", null).status()).isEqualTo(200);
				assertThat(group.process(id).readLog()).doesNotContain("NoClassDefFoundError");
			}
		}
	}

	/** The tutorial does not use Spring Security either. */
	private static String classPath() {
		Path groups = Path.of("../../vr-groups").toAbsolutePath().normalize();
		return Stream.of(Program.TEST_CLASS_PATH.split(File.pathSeparator))
			.filter((entry) -> !Path.of(entry).startsWith(groups)
					&& !Path.of(entry).getFileName().toString().matches("vr-groups.*|.*security.*"))
			.collect(Collectors.joining(File.pathSeparator));
	}

}
