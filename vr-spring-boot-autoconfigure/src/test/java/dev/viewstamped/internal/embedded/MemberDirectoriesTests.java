package dev.viewstamped.internal.embedded;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.Environment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that embedded members share no directory that their web servers write to.
 */
class MemberDirectoriesTests {

	@ParameterizedTest
	@CsvSource({ "server.servlet.session.persistent=true, server.servlet.session.store-dir",
			"server.servlet.session.store-dir=sessions, server.servlet.session.store-dir",
			"server.tomcat.basedir=tomcat, server.tomcat.basedir",
			"server.tomcat.accesslog.directory=/var/log/app, server.tomcat.accesslog.directory" })
	void eachMemberHasItsOwn(String setting, String directory) {
		EmbeddedGroup first = new EmbeddedGroup("localhost", 2, new int[2]);
		EmbeddedGroup second = first.furtherGroup(1, new int[2]);
		assertThat(Stream.of(first, second)
			.flatMap((group) -> Stream.of(0, 1).map((member) -> environment(group, member, setting)))
			.map((environment) -> environment.getProperty(directory))).doesNotContainNull().doesNotHaveDuplicates();
	}

	private static Environment environment(EmbeddedGroup group, int member, String setting) {
		GenericApplicationContext context = new GenericApplicationContext();
		TestPropertyValues.of("server.servlet.session.persistent=true", setting).applyTo(context);
		new EmbeddedMember(group, member, Map.of(), List.of()).initialize(context);
		return context.getEnvironment();
	}

}
