package dev.viewstamped.sample.config.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.http.HttpStatus;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Switches off the API and the pages on a witness. The Actuator, the console and the
 * connections of the group have handler mappings of their own, which stay available.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(name = "vr.mode", havingValue = "witness")
class WitnessConfiguration implements WebMvcConfigurer, HandlerInterceptor {

	@Override
	public void addInterceptors(InterceptorRegistry registry) {
		registry.addInterceptor(this).order(Ordered.HIGHEST_PRECEDENCE).excludePathPatterns("/error");
	}

	@Override
	public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
		throw ApiException.of(HttpStatus.SERVICE_UNAVAILABLE,
				"This instance is a witness, which serves no configuration. Send the request to a full member");
	}

}
