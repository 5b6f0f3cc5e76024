package com.example.context;

import java.util.Map;

import dev.viewstamped.CallInterceptor;

import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

@Component
class TenantInterceptor implements CallInterceptor {

	@Override
	public void addHeaders(Map<String, String> headers) {
		if (RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes attributes) {
			headers.put("tenant", attributes.getRequest().getServerName());
		}
	}

}
