package dev.viewstamped.sample.config.web;

import dev.viewstamped.autoconfigure.VrProperties;
import org.apache.tomcat.util.buf.EncodedSolidusHandling;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.security.autoconfigure.web.servlet.SecurityFilterProperties;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.converter.HttpMessageConverters;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Configures Spring MVC and Tomcat for the API.
 */
@Configuration(proxyBeanMethods = false)
class WebConfiguration {

	@Bean
	WebMvcConfigurer jsonBodies(VrProperties properties) {
		return new WebMvcConfigurer() {

			@Override
			public void configureMessageConverters(HttpMessageConverters.ServerBuilder converters) {
				converters.addCustomConverter(new JsonBodyConverter(properties.limits().commandSize()));
			}

		};
	}

	@Bean
	FilterRegistrationBean<ApiFilter> apiFilter(VrHeaders headers,
			@Qualifier("handlerExceptionResolver") HandlerExceptionResolver exceptions) {
		FilterRegistrationBean<ApiFilter> registration = new FilterRegistrationBean<>(
				new ApiFilter(headers, exceptions));
		registration.addUrlPatterns("/api/*", "/config-server/*", "/logout");
		// Before Spring Security, so that its refusals have the API's headers too
		registration.setOrder(SecurityFilterProperties.DEFAULT_FILTER_ORDER - 1);
		return registration;
	}

	@Bean
	WebServerFactoryCustomizer<TomcatServletWebServerFactory> problemsOfTomcat(ObjectProvider<VrHeaders> headers) {
		return (factory) -> factory.addContextCustomizers(
				(context) -> context.getParent().getPipeline().addValve(new ProblemReportValve(headers)));
	}

	/**
	 * Allow encoded slashes, because a key such as {@code paths[/api/**]} may contain
	 * them. Tomcat rejects them by default. When they are passed through, they do not
	 * split path segments.
	 */
	@Bean
	WebServerFactoryCustomizer<TomcatServletWebServerFactory> slashesInKeys() {
		return (factory) -> factory.addConnectorCustomizers((connector) -> {
			connector.setEncodedSolidusHandling(EncodedSolidusHandling.PASS_THROUGH.getValue());
			connector.setEncodedReverseSolidusHandling(EncodedSolidusHandling.PASS_THROUGH.getValue());
		});
	}

}
