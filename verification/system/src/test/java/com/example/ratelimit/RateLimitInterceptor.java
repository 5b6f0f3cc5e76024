package com.example.ratelimit;

import java.time.Duration;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.stereotype.Component;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

@Component
class RateLimitInterceptor implements HandlerInterceptor, WebMvcConfigurer {

	private final RateLimit limit;

	RateLimitInterceptor(RateLimit limit) {
		this.limit = limit;
	}

	@Override
	public void addInterceptors(InterceptorRegistry registry) {
		registry.addInterceptor(this).addPathPatterns("/api/**");
	}

	@Override
	public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
		String user = request.getRemoteUser();
		Duration wait = this.limit.acquire((user != null) ? "user:" + user : request.getRemoteAddr());
		if (!wait.isZero()) {
			response.setStatus(429);
			response.setHeader("Retry-After", Long.toString(wait.toSeconds() + 1));
		}
		return wait.isZero();
	}

}
