package dev.viewstamped.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.test.context.ContextCustomizerFactories;

/**
 * Annotation for a {@code @SpringBootTest} class that runs the application as a
 * single-replica group, with real commands and queries. The application may be configured
 * for any group, because other members and groups are ignored. Data on disk goes to a
 * temporary directory, which is deleted when the application context closes.
 *
 * <pre class="code">
 * &#64;SpringBootTest
 * &#64;EmbeddedVr
 * class ShopTests {
 *
 *     &#64;Autowired
 *     private VrOperations vr;
 *
 * }
 * </pre>
 *
 * Tests that share a cached context also share the state of the group, just as they would
 * share a database, and the time of its {@link VrTestClock}. Use {@link VrTest} to test
 * handlers on an empty state, and {@link EmbeddedVrCluster} to test with several replicas
 * or groups, or to test replica failures.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ContextCustomizerFactories(EmbeddedVrCustomizerFactory.class)
public @interface EmbeddedVr {

}
