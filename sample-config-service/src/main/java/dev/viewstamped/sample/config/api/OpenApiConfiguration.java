package dev.viewstamped.sample.config.api;

import java.util.List;

import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.info.Info;
import io.swagger.v3.oas.models.media.BooleanSchema;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import org.springdoc.core.customizers.OpenApiCustomizer;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.MediaType;

/**
 * Adds what all operations share to the OpenAPI document at {@code /v3/api-docs}.
 */
@Configuration(proxyBeanMethods = false)
class OpenApiConfiguration {

	private static final String DESCRIPTION = """
			A replicated configuration service. Any replica accepts any request. Percent-encode keys in paths, \
			including slashes. Send an Idempotency-Key with a write to make it safe to retry.""";

	private static final String ERRORS = """
			400 invalid request; 401 not authenticated; 403 role missing; 404 not found; 409 not possible in the \
			current state; 412 a condition failed; 413 too large; 422 Idempotency-Key reused, or no encryption key; \
			429 busy; 503 no quorum; 507 state quota reached. In all these cases, nothing was changed. \
			504 means that the outcome of a write is unknown.""";

	@Bean
	OpenApiCustomizer serviceDescription() {
		return OpenApiConfiguration::describe;
	}

	private static void describe(OpenAPI api) {
		api.info(new Info().title("Configuration service").version("v1").description(DESCRIPTION));
		Components components = api.getComponents();
		components.addSecuritySchemes("basic", new SecurityScheme().type(SecurityScheme.Type.HTTP).scheme("basic"));
		components.addSecuritySchemes("bearer", new SecurityScheme().type(SecurityScheme.Type.HTTP).scheme("bearer"));
		components.getSecuritySchemes()
			.keySet()
			.forEach((scheme) -> api.addSecurityItem(new SecurityRequirement().addList(scheme)));
		components.addResponses("Problem",
				new ApiResponse().description(ERRORS)
					.content(new Content().addMediaType(MediaType.APPLICATION_PROBLEM_JSON_VALUE,
							new io.swagger.v3.oas.models.media.MediaType().schema(problem()))));
		api.getPaths()
			.values()
			.stream()
			.flatMap((path) -> path.readOperations().stream())
			.forEach((operation) -> operation.getResponses()
				.addApiResponse("default", new ApiResponse().$ref("Problem")));
	}

	private static Schema<?> problem() {
		Schema<?> problem = new ObjectSchema().addProperty("status", new IntegerSchema())
			.addProperty("retryable", new BooleanSchema());
		List.of("type", "title", "detail", "instance").forEach((name) -> problem.addProperty(name, new StringSchema()));
		return problem;
	}

}
