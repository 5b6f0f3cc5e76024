package dev.viewstamped.sample.config.security;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import dev.viewstamped.sample.config.ServiceTest;
import dev.viewstamped.test.EmbeddedVr;
import org.junit.jupiter.api.Tag;

import org.springframework.boot.test.context.SpringBootTest;

/**
 * Runs a test against one replica that has a user for each role. All users have the
 * password {@code password}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("slow")
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
		properties = { "vr.storage.mode=memory", "spring.config.import=classpath:users.yaml",
				"config.secrets.keys.test=" + ServiceTest.ENCRYPTION_KEY,
				"management.endpoint.vr.access=unrestricted" })
@EmbeddedVr
@interface SecuredServiceTest {

}
