package dev.viewstamped.sample.release;

import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathFactory;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;

import org.springframework.util.StringUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Verifies that a release meets the requirements of Maven Central. Runs in the last phase
 * of {@code mvn -Prelease deploy}.
 */
class ReleaseVerification {

	private static final Path DIRECTORY = Path.of(System.getProperty("release.directory"),
			System.getProperty("release.group").split("\\."));

	private static final String VERSION = System.getProperty("release.version");

	private static final boolean SIGNED = !System.getProperty("gpg.keyname", "").isEmpty();

	@ParameterizedTest
	@ValueSource(strings = { "vr-spring-boot-parent", "vr-integrations", "vr-spring-boot-bom", "vr-core", "vr-runtime",
			"vr-spring", "vr-groups", "vr-spring-boot-cache", "vr-spring-boot-gateway", "vr-spring-boot-kubernetes",
			"vr-spring-boot-lock-adapters", "vr-spring-boot-messaging", "vr-spring-boot-session",
			"vr-spring-boot-autoconfigure", "vr-spring-boot-starter", "vr-spring-boot-starter-core",
			"vr-spring-boot-test", "vr-cli" })
	void pomHasRequiredMetadata(String artifact) throws Exception {
		Document pom = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file(artifact, ".pom").toFile());
		XPath path = XPathFactory.newInstance().newXPath();
		for (String element : List.of("name", "description", "url", "licenses/license/name", "licenses/license/url",
				"developers/developer/name", "scm/url", "scm/connection")) {
			assertThat(path.evaluate("/project/" + element, pom)).as("%s of %s", element, artifact)
				.isNotBlank()
				.doesNotContain("${");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "vr-core", "vr-runtime", "vr-spring", "vr-groups", "vr-spring-boot-cache",
			"vr-spring-boot-gateway", "vr-spring-boot-kubernetes", "vr-spring-boot-lock-adapters",
			"vr-spring-boot-messaging", "vr-spring-boot-session", "vr-spring-boot-autoconfigure",
			"vr-spring-boot-starter", "vr-spring-boot-starter-core", "vr-spring-boot-test", "vr-cli" })
	void jarHasSourcesJavadocAndBillOfMaterials(String artifact) throws IOException {
		for (String suffix : List.of(".jar", "-sources.jar", "-javadoc.jar", "-cyclonedx.json")) {
			assertThat(file(artifact, suffix)).isNotEmptyFile();
		}
	}

	@ParameterizedTest
	@CsvSource({ "vr-core, core", "vr-runtime, runtime", "vr-spring-boot-cache, cache",
			"vr-spring-boot-gateway, gateway", "vr-spring-boot-kubernetes, kubernetes",
			"vr-spring-boot-lock-adapters, locks", "vr-spring-boot-messaging, messaging",
			"vr-spring-boot-session, session", "vr-spring, spring", "vr-groups, groups",
			"vr-spring-boot-autoconfigure, autoconfigure", "vr-spring-boot-starter, starter",
			"vr-spring-boot-starter-core, starter.core", "vr-spring-boot-test, test" })
	void jarHasLicenceVersionAndModuleName(String artifact, String module) throws IOException {
		Path file = file(artifact, ".jar");
		try (JarFile jar = new JarFile(file.toFile())) {
			assertThat(jar.getEntry("META-INF/LICENSE")).isNotNull();
			assertThat(jar.getManifest().getMainAttributes().getValue("Implementation-Version")).isEqualTo(VERSION);
		}
		assertThat(ModuleFinder.of(file).findAll()).map((found) -> found.descriptor().name())
			.containsExactly("dev.viewstamped." + module);
	}

	@Test
	void bomManagesOnlyTheModules() throws IOException {
		String bom = Files.readString(file("vr-spring-boot-bom", ".pom"));
		assertThat(bom).doesNotContain("<parent>", "org.springframework");
		assertThat(StringUtils.countOccurrencesOf(bom, "<dependency>")).isEqualTo(14);
	}

	/**
	 * Return the artifact's latest file with the given suffix, because each dry run of a
	 * snapshot adds files. The file must be signed if a key is configured.
	 */
	private static Path file(String artifact, String suffix) throws IOException {
		String release = VERSION.replace("-SNAPSHOT", "");
		try (Stream<Path> files = Files.list(DIRECTORY.resolve(artifact).resolve(VERSION))) {
			Path file = files
				.filter((each) -> each.getFileName()
					.toString()
					.matches(artifact + "-\\Q" + release + "\\E(-[0-9.]+-[0-9]+)?\\Q" + suffix + "\\E"))
				.max(Path::compareTo)
				.orElseThrow(() -> new AssertionError(artifact + " has no " + suffix));
			assertThat(Files.exists(Path.of(file + ".asc"))).as("%s is signed", file).isEqualTo(SIGNED);
			return file;
		}
	}

}
