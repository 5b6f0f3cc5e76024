package dev.viewstamped.sample.config.secret;

import java.util.List;

import dev.viewstamped.ReadOptions;
import dev.viewstamped.sample.config.security.Permissions;
import dev.viewstamped.sample.config.security.Role;
import dev.viewstamped.sample.config.store.ApplyChanges;
import dev.viewstamped.sample.config.store.Catalog.Search;
import dev.viewstamped.sample.config.store.Catalog.SearchStep;
import dev.viewstamped.sample.config.store.Change;
import dev.viewstamped.sample.config.store.ChangeResult;
import dev.viewstamped.sample.config.store.ConfigEntry;
import dev.viewstamped.sample.config.store.Content;
import dev.viewstamped.sample.config.store.Precondition;
import dev.viewstamped.sample.config.store.Scope;
import dev.viewstamped.sample.config.web.HttpOperations;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that encrypts the current secrets with the active key, so that an old
 * key is needed only for the history and for backups.
 */
@RestController
@Tag(name = "Secrets")
class RotationController {

	/** The number of entries that are read with each query. */
	private static final int BATCH_SIZE = 500;

	private final HttpOperations operations;

	private final Permissions permissions;

	private final Secrets secrets;

	RotationController(HttpOperations operations, Permissions permissions, Secrets secrets) {
		this.operations = operations;
		this.permissions = permissions;
		this.secrets = secrets;
	}

	@PostMapping(path = "/api/v1/secrets/rotation", produces = MediaType.APPLICATION_JSON_VALUE)
	@Operation(summary = "Encrypt all current secrets with the active key",
			description = "Each secret gets a new version. If the request fails halfway, repeat it.")
	Rotation rotate(HttpServletRequest request, HttpServletResponse response) {
		this.permissions.requireForAll(Role.OPERATOR);
		String activeKey = this.secrets.activeKey();
		if (activeKey == null) {
			throw Secrets.noKey();
		}
		int rotated = 0;
		String after = "";
		while (after != null) {
			SearchStep step = this.operations.query(new Search(Scope.ALL, "", after, BATCH_SIZE),
					ReadOptions.linearizable(), request, response);
			for (ConfigEntry entry : step.entries()) {
				if (entry.content().secret() && !activeKey.equals(entry.encryptionKey())) {
					rotated += rotate(entry, activeKey, response).updated();
				}
			}
			after = step.resumeAfter();
		}
		return new Rotation(activeKey, rotated);
	}

	/**
	 * The precondition protects a value that was written in the meantime.
	 */
	private ChangeResult rotate(ConfigEntry entry, String activeKey, HttpServletResponse response) {
		String value = this.secrets.reveal(entry.id(), entry.content());
		Content content = this.secrets.encrypting(null, (encryptor) -> encryptor.encrypt(entry.id(), value));
		Change change = Change.put(entry.id(), content, Precondition.atRevision(entry.revision()));
		return this.operations.execute(new ApplyChanges("rotate", List.of(change),
				"Encrypted with the key '" + activeKey + "'", this.permissions.user(), null), response);
	}

	/**
	 * The outcome of a rotation.
	 *
	 * @param activeKey the ID of the active key
	 * @param rotated the number of secrets that had another key
	 */
	record Rotation(String activeKey, int rotated) {

	}

}
