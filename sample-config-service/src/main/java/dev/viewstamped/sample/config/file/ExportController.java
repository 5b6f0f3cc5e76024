package dev.viewstamped.sample.config.file;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import dev.viewstamped.sample.config.security.Permissions;
import dev.viewstamped.sample.config.security.Role;
import dev.viewstamped.sample.config.store.Catalog.ListSources;
import dev.viewstamped.sample.config.store.ConfigListing;
import dev.viewstamped.sample.config.store.FindEntries;
import dev.viewstamped.sample.config.store.FindSources;
import dev.viewstamped.sample.config.store.Scope;
import dev.viewstamped.sample.config.web.HttpOperations;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.ContentDisposition;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.util.PatternMatchUtils;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that exports one source as a file, or several as a Config Server
 * directory. Secrets are exported as their ciphertexts, whatever the user's role.
 */
@RestController
@RequestMapping("/api/v1/export")
@Tag(name = "Import and export")
class ExportController {

	private final HttpOperations operations;

	private final Permissions permissions;

	private final ExportedFiles files;

	private final RenderedFiles<Map.Entry<ConfigListing, PropertyFormat>> rendered;

	ExportController(HttpOperations operations, Permissions permissions, ImportProperties limits) {
		this.operations = operations;
		this.permissions = permissions;
		this.files = new ExportedFiles(limits);
		this.rendered = new RenderedFiles<>((file) -> this.files.file(file.getKey(), file.getValue()));
	}

	@GetMapping("/{application}/{profile}")
	@Operation(summary = "Export one profile of an application as a file")
	ResponseEntity<byte[]> exportFile(@PathVariable String application, @PathVariable String profile,
			@Parameter(description = "properties, yaml or json") @RequestParam(defaultValue = "yaml") String format,
			HttpServletRequest request, HttpServletResponse response) {
		SourceName source = SourceName.of(application, profile);
		this.permissions.require(Role.READER, application);
		PropertyFormat fileFormat = PropertyFormat.ofParameter(format);
		ConfigListing listing = this.operations.query(source.query(), request, response);
		return download(source.stem() + "." + fileFormat.extension(), fileFormat.mediaType(),
				this.rendered.get(Map.entry(listing, fileFormat), listing.entries().size()));
	}

	@GetMapping
	@Operation(summary = "Export all that the user may read as a ZIP archive of a Config Server directory")
	ResponseEntity<byte[]> exportDirectory(
			@Parameter(description = "The applications to export, in which * matches any text") @RequestParam(
					defaultValue = "*") List<String> only,
			HttpServletRequest request, HttpServletResponse response) {
		Scope scope = this.permissions.requireForAny(Role.READER);
		List<FindEntries> sources = this.operations.query(new ListSources(scope), request, response)
			.stream()
			.filter((source) -> PatternMatchUtils.simpleMatch(only.toArray(String[]::new), source.application()))
			.map((source) -> new FindEntries(source.application(), source.profile()))
			.toList();
		List<ConfigListing> listings = this.operations.query(new FindSources(sources), request, response)
			.listings()
			.stream()
			.filter((listing) -> !listing.entries().isEmpty())
			.toList();
		return download("config.zip", new MediaType("application", "zip"), this.files.archive(listings));
	}

	private static ResponseEntity<byte[]> download(String name, MediaType type, byte[] content) {
		ContentDisposition disposition = ContentDisposition.attachment().filename(name, StandardCharsets.UTF_8).build();
		return ResponseEntity.ok()
			.contentType(type)
			.headers((headers) -> headers.setContentDisposition(disposition))
			.body(content);
	}

}
