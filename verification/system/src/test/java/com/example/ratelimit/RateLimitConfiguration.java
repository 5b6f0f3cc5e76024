package com.example.ratelimit;

import java.time.Duration;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.handler.MappedInterceptor;

@Configuration(proxyBeanMethods = false)
class RateLimitConfiguration {

	@Bean
	MappedInterceptor rateLimitInterceptor(RateLimit limit) {
		return new MappedInterceptor(new String[] { "/api/**" }, new HandlerInterceptor() {

			@Override
			public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
				String user = request.getRemoteUser();
				Duration wait = limit.acquire((user != null) ? "user:" + user : request.getRemoteAddr());
				if (!wait.isZero()) {
					response.setStatus(429);
					response.setHeader("Retry-After", Long.toString(wait.toSeconds() + 1));
				}
				return wait.isZero();
			}

		});
	}

}
