package com.example.errors;

import java.time.DateTimeException;

import dev.viewstamped.ExceptionTypesCustomizer;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class ExceptionConfiguration {

	@Bean
	ExceptionTypesCustomizer exceptionTypes() {
		return (types) -> types.addPackage("com.example.shared").add(DateTimeException.class);
	}

}
