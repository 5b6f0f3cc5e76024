package dev.viewstamped.sample.config.file;

import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.viewstamped.sample.config.security.Permissions;
import dev.viewstamped.sample.config.security.Role;
import dev.viewstamped.sample.config.web.ApiException;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;

import org.springframework.http.HttpStatus;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;
import org.springframework.util.PatternMatchUtils;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that imports a file, or a ZIP archive of a Config Server directory.
 */
@RestController
@RequestMapping(path = ImportController.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Import and export")
class ImportController {

	static final String PATH = "/api/v1/import";

	private static final String IDEMPOTENCY_KEY = "Idempotency-Key";

	/** Bounds the memory for parsing, which is a multiple of the size of an upload. */
	private final Semaphore parsers = new Semaphore(2, true);

	private final Importer importer;

	private final Permissions permissions;

	private final ImportProperties limits;

	ImportController(Importer importer, Permissions permissions, ImportProperties limits) {
		this.importer = importer;
		this.permissions = permissions;
		this.limits = limits;
	}

	@PostMapping("/{application}/{profile}")
	@Operation(summary = "Import a properties, YAML or JSON file as one revision",
			requestBody = @RequestBody(required = true,
					content = @Content(mediaType = MediaType.APPLICATION_OCTET_STREAM_VALUE,
							schema = @Schema(type = "string", format = "binary"))))
	ImportReport importFile(@PathVariable String application, @PathVariable String profile,
			@Parameter(description = "properties, yaml or json",
					required = true) @RequestParam(defaultValue = "") String format,
			@ParameterObject ImportOptions options,
			@RequestHeader(name = IDEMPOTENCY_KEY, required = false) @Nullable String idempotencyKey,
			HttpServletRequest request, HttpServletResponse response) {
		SourceName source = SourceName.of(application, profile);
		this.permissions.require(Role.EDITOR, application);
		requireKnownParameters(request, "format");
		PropertyFormat fileFormat = PropertyFormat.ofParameter(format);
		Charset charset = options.charsetOr(contentTypeOf(request).getCharset());
		ImportedFiles files = parse(request,
				(body) -> ImportedFiles.ofFile(source, fileFormat, body, charset, this.limits));
		return this.importer.run(files, options, idempotencyKey, request, response);
	}

	@PostMapping
	@Operation(summary = "Import a ZIP archive of a Config Server directory as one revision",
			requestBody = @RequestBody(required = true, content = @Content(mediaType = "application/zip",
					schema = @Schema(type = "string", format = "binary"))))
	ImportReport importDirectory(
			@Parameter(description = "Names of applications, for file names with hyphens") @RequestParam(
					defaultValue = "") List<String> applications,
			@Parameter(description = "The applications to import, in which * matches any text") @RequestParam(
					defaultValue = "*") List<String> only,
			@ParameterObject ImportOptions options,
			@RequestHeader(name = IDEMPOTENCY_KEY, required = false) @Nullable String idempotencyKey,
			HttpServletRequest request, HttpServletResponse response) {
		this.permissions.requireForAny(Role.EDITOR);
		requireKnownParameters(request, "applications", "only");
		ImportedFiles files = parse(request,
				(body) -> ImportedFiles.ofArchive(body, applications,
						(application) -> PatternMatchUtils.simpleMatch(only.toArray(String[]::new), application),
						options.charsetOr(null), this.limits));
		return this.importer.run(files, options, idempotencyKey, request, response);
	}

	/**
	 * Runs before the options are bound, which would look for them in the parts of a
	 * form.
	 */
	@ModelAttribute
	void rejectMultipart(HttpServletRequest request) {
		if (contentTypeOf(request).getType().equals("multipart")) {
			throw ApiException.of(HttpStatus.UNSUPPORTED_MEDIA_TYPE,
					"Send the file itself as the body, as 'curl --data-binary @file' does, instead of a form");
		}
	}

	/**
	 * Ignoring a misspelled {@code dryRun} or {@code secret} would do harm.
	 */
	private static void requireKnownParameters(HttpServletRequest request, String... own) {
		List<String> known = Stream.concat(Stream.of(own), ImportOptions.NAMES.stream()).toList();
		for (String name : request.getParameterMap().keySet()) {
			if (!known.contains(name)) {
				throw ApiException
					.badRequest("The parameter '%s' is unknown. The parameters are %s".formatted(name, known));
			}
		}
	}

	private static MediaType contentTypeOf(HttpServletRequest request) {
		try {
			return StringUtils.hasText(request.getContentType()) ? MediaType.parseMediaType(request.getContentType())
					: MediaType.APPLICATION_OCTET_STREAM;
		}
		catch (InvalidMediaTypeException ex) {
			throw ApiException.of(HttpStatus.UNSUPPORTED_MEDIA_TYPE, ex.getMessage());
		}
	}

	private ImportedFiles parse(HttpServletRequest request, Function<byte[], ImportedFiles> parser) {
		byte[] body = read(request);
		this.parsers.acquireUninterruptibly();
		try {
			return parser.apply(body);
		}
		finally {
			this.parsers.release();
		}
	}

	private byte[] read(HttpServletRequest request) {

		int maxBytes = (int) this.limits.maxSize().toBytes();
		try {
			if (request.getContentLengthLong() <= maxBytes) {
				byte[] body = request.getInputStream().readNBytes(maxBytes + 1);
				if (body.length == 0) {
					throw ApiException
						.badRequest("The body is empty. Send the file, as 'curl --data-binary @file' does");
				}
				if (body.length <= maxBytes) {
					return body;
				}
			}
		}
		catch (IOException ex) {
			throw ApiException.badRequest("The upload is incomplete. Nothing was changed", ex);
		}
		throw ApiException.tooLarge(
				"The upload has more than %s bytes (config.import.max-size). Nothing was changed".formatted(maxBytes));
	}

}
