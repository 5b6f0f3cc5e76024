package dev.viewstamped.autoconfigure;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the console.
 *
 * @param enabled Whether to serve the console at /vr-console/, on the port of the
 * Actuator. Requires that the 'vr' endpoint is exposed over the web.
 * @param homeUrl URL of the application's own pages, to which the console links. By
 * default, there is no link.
 * @param notice Text that the console shows on every page, such as the name of the
 * environment. Empty by default.
 */
@ConfigurationProperties("vr.console")
public record VrConsoleProperties(@DefaultValue("false") boolean enabled, @Nullable String homeUrl,
		@Nullable String notice) {
}
