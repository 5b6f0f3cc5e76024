package dev.viewstamped.sample.config.pages;

import java.io.IOException;
import java.io.UncheckedIOException;

import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PropertiesLoaderUtils;
import org.springframework.http.CacheControl;
import org.springframework.util.DigestUtils;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.ResourceHandlerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Serves the files of the pages below {@code /ui/}. That includes the files that they
 * share with the console, which may be disabled or on another port.
 */
@Configuration(proxyBeanMethods = false)
class PagesConfiguration implements WebMvcConfigurer {

	private final String diffVersion;

	PagesConfiguration() throws IOException {
		this.diffVersion = PropertiesLoaderUtils.loadAllProperties("META-INF/maven/org.webjars.npm/diff/pom.properties")
			.getProperty("version");
	}

	@Override
	public void addResourceHandlers(ResourceHandlerRegistry registry) {
		serve(registry, "/ui/{file:theme\\.css|ui\\.js|group\\.js|icon\\.svg}", "dev/viewstamped/console/");
		serve(registry, "/ui/jsdiff/**", "META-INF/resources/webjars/diff/" + this.diffVersion + "/libesm/");
		serve(registry, "/ui/**", "pages/");
	}

	/**
	 * Browsers revalidate by content, because reproducible builds give all releases the
	 * same modification time.
	 */
	private static void serve(ResourceHandlerRegistry registry, String pattern, String location) {
		registry.addResourceHandler(pattern)
			.addResourceLocations("classpath:/" + location)
			.setCacheControl(CacheControl.noCache())
			.setUseLastModified(false)
			.setEtagGenerator(PagesConfiguration::digest);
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
	public void addInterceptors(InterceptorRegistry registry) {
		registry.addInterceptor(new DotNames()).addPathPatterns("/api/**");
	}

}
