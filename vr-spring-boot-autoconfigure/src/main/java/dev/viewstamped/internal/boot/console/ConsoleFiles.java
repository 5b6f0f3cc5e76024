package dev.viewstamped.internal.boot.console;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

import dev.viewstamped.internal.spi.StartupException;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PropertiesLoaderUtils;
import org.springframework.http.CacheControl;
import org.springframework.util.DigestUtils;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.resource.ResourceHttpRequestHandler;

/**
 * Serves the console's static files, and uPlot from its WebJar.
 */
public final class ConsoleFiles extends ResourceHttpRequestHandler {

	private static final String LOCATION = "dev/viewstamped/console/";

	private static final String UPLOT_LOCATION = "META-INF/resources/webjars/uplot/";

	private static final String UPLOT_PROPERTIES = "META-INF/maven/org.webjars.npm/uplot/pom.properties";

	private final Map<String, Resource> aliases;

	public ConsoleFiles() {
		String uplot = UPLOT_LOCATION + uplotVersion() + "/dist/";
		this.aliases = Map.of("", resource(LOCATION + "index.html"), "lib/uplot.js", resource(uplot + "uPlot.esm.js"),
				"lib/uplot.css", resource(uplot + "uPlot.min.css"));
		setLocations(List.of(resource(LOCATION)));
		// Use ETags instead of Last-Modified, because reproducible builds give the files
		// of all releases the same modification time
		setCacheControl(CacheControl.noCache());
		setUseLastModified(false);
		setEtagGenerator(ConsoleFiles::digest);
	}

	private static Resource resource(String path) {
		return new ClassPathResource(path, ConsoleFiles.class.getClassLoader());
	}

	private static String uplotVersion() {
		try {
			return PropertiesLoaderUtils.loadProperties(resource(UPLOT_PROPERTIES)).getProperty("version");
		}
		catch (IOException ex) {
			throw new StartupException("The console requires uPlot, which is not on the classpath",
					"Add the dependency org.webjars.npm:uplot, which the starter includes, or set 'vr.console.enabled' to false.",
					ex);
		}
	}

	private static String digest(Resource resource) {
		try {
			return DigestUtils.md5DigestAsHex(resource.getContentAsByteArray());
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Failed to read " + resource, ex);
		}
	}

	@Override
	protected @Nullable Resource getResource(HttpServletRequest request) throws IOException {
		Resource alias = this.aliases
			.get(String.valueOf(request.getAttribute(HandlerMapping.PATH_WITHIN_HANDLER_MAPPING_ATTRIBUTE)));
		return (alias != null && alias.exists()) ? alias : super.getResource(request);
	}

	/**
	 * Includes the files in a native image.
	 */
	public static final class Hints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			hints.resources()
				.registerPattern(LOCATION + "**")
				.registerPattern(UPLOT_LOCATION + "**")
				.registerPattern(UPLOT_PROPERTIES);
		}

	}

}
