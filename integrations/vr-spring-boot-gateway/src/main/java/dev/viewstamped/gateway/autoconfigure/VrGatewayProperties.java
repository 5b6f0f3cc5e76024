package dev.viewstamped.gateway.autoconfigure;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for the rate limiter of Spring Cloud Gateway.
 *
 * @param timeout How long the rate limiter waits for the group. After that, it admits all
 * requests at once until the group responds again.
 * @param storeBuckets Whether a replica without Spring Cloud Gateway stores the buckets
 * of gateways that are clients of its group.
 */
@ConfigurationProperties("vr.gateway")
public record VrGatewayProperties(@DefaultValue("1s") Duration timeout, @DefaultValue("false") boolean storeBuckets) {
}
