package dev.viewstamped.sample.config.file;

import jakarta.servlet.Filter;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;

/**
 * Keeps an uploaded file from being parsed as a form, which is the content type that curl
 * sends by default.
 */
@Configuration(proxyBeanMethods = false)
class ImportConfiguration {

	/**
	 * Once the input stream has been requested, the servlet container takes parameters
	 * only from the query string. This must happen before any filter asks for one.
	 */
	@Bean
	FilterRegistrationBean<Filter> rawImportBody() {
		FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>((request, response, chain) -> {
			request.getInputStream();
			chain.doFilter(request, response);
		});
		registration.addUrlPatterns(ImportController.PATH + "/*");
		registration.setOrder(Ordered.HIGHEST_PRECEDENCE);
		return registration;
	}

}
