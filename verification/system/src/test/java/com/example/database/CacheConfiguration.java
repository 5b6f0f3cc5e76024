package com.example.database;

import org.apache.commons.logging.LogFactory;

import org.springframework.cache.Cache;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.SimpleCacheErrorHandler;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableCaching
public class CacheConfiguration implements CachingConfigurer {

	@Override
	public CacheErrorHandler errorHandler() {
		return new SimpleCacheErrorHandler() {

			@Override
			public void handleCacheEvictError(RuntimeException failure, Cache cache, Object key) {
				if (!cache.getName().equals("prices")) {
					throw failure;
				}
				LogFactory.getLog(CacheConfiguration.class).warn("Other instances may serve an old price", failure);
			}

		};
	}

}
