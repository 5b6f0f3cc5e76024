package dev.viewstamped.embedded;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.test.context.ContextCustomizerFactories;

/**
 * Annotation for a {@code @SpringBootTest} class that runs the application as a
 * single-replica group, with real commands and queries. Its own settings may be made for
 * any group: other members are left out, and what it keeps on disk is in a temporary
 * directory, which is deleted when the application context is closed.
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
 * Tests whose contexts are cached share the state of the group, as they would share a
 * database. For several replicas, and for what happens when one of them fails, there is
 * {@link EmbeddedVrCluster}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ContextCustomizerFactories(EmbeddedVrCustomizerFactory.class)
public @interface EmbeddedVr {

}
