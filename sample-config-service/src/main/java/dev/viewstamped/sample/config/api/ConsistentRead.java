package dev.viewstamped.sample.config.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import io.swagger.v3.oas.annotations.media.Schema;

/**
 * Describes the choice of read consistency in the OpenAPI document.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Parameter(in = ParameterIn.QUERY, name = "consistency",
		schema = @Schema(type = "string", defaultValue = "linearizable",
				allowableValues = { "linearizable", "lease", "causal", "stale" }))
@Parameter(in = ParameterIn.HEADER, name = "VR-Token", schema = @Schema(type = "string"),
		description = "For a causal read, the VR-Token of an earlier response")
@interface ConsistentRead {

}
