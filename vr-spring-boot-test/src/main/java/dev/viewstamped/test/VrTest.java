package dev.viewstamped.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.autoconfigure.OverrideAutoConfiguration;
import org.springframework.boot.test.context.filter.annotation.TypeExcludeFilters;
import org.springframework.context.annotation.ComponentScan.Filter;
import org.springframework.core.annotation.AliasFor;
import org.springframework.test.context.BootstrapWith;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * Annotation for a test that focuses <strong>only</strong> on handlers and event
 * listeners. They run in a group of one, in memory and without a web server, whichever
 * group the application is configured for.
 *
 * <pre class="code">
 * &#64;VrTest(Orders.class)
 * class OrdersTests {
 *
 *     &#64;Autowired
 *     private Orders orders;
 *
 *     &#64;Autowired
 *     private VrTestClock clock;
 *
 * }
 * </pre>
 *
 * Component scanning is limited to the {@linkplain #handlers() named beans}, the beans
 * that customize this library, and the configuration that enables method security.
 * Provide other collaborators with {@code @MockitoBean} or {@code @Import}.
 * <p>
 * Each test method starts with an empty state, and with the {@link VrTestClock} at the
 * real time. Test methods that share a context must therefore not run in parallel. To
 * test the whole application, use {@code @SpringBootTest} with
 * {@link EmbeddedVr @EmbeddedVr}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@BootstrapWith(VrTestContextBootstrapper.class)
@ExtendWith(SpringExtension.class)
@OverrideAutoConfiguration(enabled = false)
@TypeExcludeFilters(VrTypeExcludeFilter.class)
@ImportAutoConfiguration
@EmbeddedVr
public @interface VrTest {

	/**
	 * Alias for {@link #handlers()}.
	 * @return the classes to test
	 */
	@AliasFor("handlers")
	Class<?>[] value() default {};

	/**
	 * The beans to test. A class becomes a bean even if component scanning does not find
	 * it. By default, all components that have a handler or an event listener are
	 * included.
	 * @return the classes to test
	 */
	@AliasFor("value")
	Class<?>[] handlers() default {};

	/**
	 * Properties in the form {@code key=value} to add to the environment.
	 * @return the properties
	 */
	String[] properties() default {};

	/**
	 * Whether component scanning includes the beans that customize this library and, if
	 * no {@linkplain #handlers() handlers} are named, all handlers.
	 * @return whether to use the default filters
	 */
	boolean useDefaultFilters() default true;

	/**
	 * Filters for further components to include.
	 * @return the filters
	 */
	Filter[] includeFilters() default {};

	/**
	 * Filters for components to leave out.
	 * @return the filters
	 */
	Filter[] excludeFilters() default {};

	/**
	 * Auto-configurations to leave out.
	 * @return the auto-configuration classes
	 */
	@AliasFor(annotation = ImportAutoConfiguration.class, attribute = "exclude")
	Class<?>[] excludeAutoConfiguration() default {};

}
