package dev.viewstamped.sample.config;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import dev.viewstamped.VrOperations;
import dev.viewstamped.test.EmbeddedVr;
import org.junit.jupiter.api.Tag;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

/**
 * Runs a test against the service with one replica, in memory mode and without users. All
 * such tests share one application context, so each uses application names of its own.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("slow")
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "vr.storage.mode=memory", "config.secrets.keys.test=" + ServiceTest.ENCRYPTION_KEY,
				"config.import.legacy-key=" + ServiceTest.LEGACY_KEY })
@EmbeddedVr
@MockitoSpyBean(types = VrOperations.class)
public @interface ServiceTest {

	/**
	 * The key that encrypts secrets.
	 */
	String ENCRYPTION_KEY = "MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIzNDU2Nzg5MDE=";

	/**
	 * The key of the Config Server whose files are imported.
	 */
	String LEGACY_KEY = "the old server's key";

}
