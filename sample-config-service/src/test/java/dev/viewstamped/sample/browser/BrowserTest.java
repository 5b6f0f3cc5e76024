package dev.viewstamped.sample.browser;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a class whose test methods take a {@link Browser} as a parameter. The class runs
 * with {@code -Dthorough}, and is skipped unless {@code chromium} and
 * {@code chromedriver} are on the {@code PATH}. A test fails if a page has a script error
 * or violates its content security policy. <pre class="code">
 * &#064;Test
 * void savesValue(Browser browser) {
 *     browser.open(url);
 *     browser.press("Edit");
 *     browser.fill("Value", "42");
 *     browser.press("Save");
 *     browser.awaitText("Saved");
 *     browser.checkAccessibility("saved");
 * }
 * </pre>
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("slow")
@Tag("thorough")
@ExtendWith(BrowserExtension.class)
public @interface BrowserTest {

}
