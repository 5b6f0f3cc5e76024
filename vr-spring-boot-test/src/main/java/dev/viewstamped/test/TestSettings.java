package dev.viewstamped.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.util.FileSystemUtils;

/**
 * Property overrides that isolate an application under test: no external members, and a
 * temporary storage directory that is deleted afterwards.
 */
final class TestSettings implements DisposableBean {

	private final Path directory = Path.of(System.getProperty("java.io.tmpdir"), "vr-test-" + UUID.randomUUID());

	/**
	 * Return the properties that override those of the application.
	 */
	Map<String, Object> properties() {
		Map<String, Object> properties = new LinkedHashMap<>();
		properties.put("vr.development", true);
		properties.put("vr.mode", "replica");
		properties.put("vr.witness.keep", "state");
		properties.put("vr.members", "");
		properties.put("vr.join", "");
		properties.put("vr.discovery.dns", "");
		properties.put("vr.groups.number", 0);
		properties.put("vr.groups.first", "");
		properties.put("vr.embedded.replicas", 0);
		properties.put("vr.embedded.groups", 1);
		properties.put("vr.backup.directory", "");
		properties.put("vr.storage.directory", this.directory.toString());
		return properties;
	}

	/**
	 * Delete the directory, which exists only if a durable replica created it.
	 */
	@Override
	public void destroy() {
		try {
			FileSystemUtils.deleteRecursively(this.directory);
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Failed to delete the test directory " + this.directory, ex);
		}
	}

}
