/**
 * Support for tests that drive the pages in a real, headless Chromium. Start with
 * {@link dev.viewstamped.sample.browser.BrowserTest}.
 */
@NullMarked
package dev.viewstamped.sample.browser;

import org.jspecify.annotations.NullMarked;
