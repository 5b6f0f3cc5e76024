package dev.viewstamped.sample.config.file;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import dev.viewstamped.sample.config.store.Names;
import dev.viewstamped.sample.config.web.ApiException;

import org.springframework.http.HttpStatus;
import org.springframework.util.StringUtils;

/**
 * The configuration files in a ZIP archive of a Config Server directory. The archive is
 * read in memory, because its files may contain secrets.
 */
final class Archive {

	/** In the order of Spring Boot, in which later files override earlier ones. */
	private static final List<String> EXTENSIONS = List.of("yaml", "yml", "properties");

	/** Matches a path up to the folder of a tool, whose files are reported together. */
	private static final Pattern TOOL_FOLDER = Pattern.compile("(?:^|/)(?:\\.git|__MACOSX)/");

	private static final int MAX_PATH_LENGTH = 1024;

	private static final int END_RECORD_SIGNATURE = 0x06054b50;

	private static final int END_RECORD_BYTES = 22;

	private static final int END_RECORD_COUNT_OFFSET = 10;

	private static final int COUNT_IN_ZIP64_RECORD = 0xFFFF;

	private final ImportProperties limits;

	private final SortedMap<String, byte[]> contents = new TreeMap<>();

	private final SortedSet<String> skipped = new TreeSet<>();

	private long expandedBytes;

	/**
	 * Read an archive.
	 * @throws ApiException if it is damaged or too large
	 */
	Archive(byte[] zip, ImportProperties limits) {
		this.limits = limits;
		int count = 0;
		try (ZipInputStream input = new ZipInputStream(new ByteArrayInputStream(zip))) {
			for (ZipEntry entry = input.getNextEntry(); entry != null; entry = input.getNextEntry()) {
				if (++count > limits.maxFiles()) {
					throw ApiException.tooLarge("The archive has more than %s entries (config.import.max-files). "
						.formatted(limits.maxFiles()) + "Leave out the folder .git");
				}
				read(entry.getName().replace('\\', '/'), input);
			}
		}
		catch (IOException | IllegalArgumentException ex) {
			throw damaged();
		}
		// ZipInputStream takes an archive that is cut off between entries for complete
		int declared = declaredCount(zip);
		if (declared != count && declared != COUNT_IN_ZIP64_RECORD) {
			throw damaged();
		}
	}

	private void read(String path, InputStream input) throws IOException {
		if (path.length() > MAX_PATH_LENGTH) {
			throw ApiException.badRequest("The archive has a path of more than " + MAX_PATH_LENGTH + " characters");
		}
		Matcher toolFolder = TOOL_FOLDER.matcher(path);
		if (toolFolder.find()) {
			this.skipped.add(path.substring(0, toolFolder.end()));
		}
		else if (EXTENSIONS.contains(extensionOf(path))) {
			byte[] content = input.readNBytes((int) this.limits.maxSize().toBytes() + 1);
			if (content.length > this.limits.maxSize().toBytes()) {
				throw Position.of(path)
					.refuse(HttpStatus.CONTENT_TOO_LARGE, "it has more than %s bytes (config.import.max-size)"
						.formatted(this.limits.maxSize().toBytes()));
			}
			this.expandedBytes += content.length;
			if (this.contents.put(path, content) != null) {
				throw Position.of(path).invalid("the archive contains it twice");
			}
		}
		else if (!path.endsWith("/")) {
			this.skipped.add(path);
		}
		long maxBytes = this.limits.maxExpandedSize().toBytes();
		this.expandedBytes += input.skip(Math.max(0, maxBytes - this.expandedBytes + 1));
		if (this.expandedBytes > maxBytes) {
			throw ApiException.tooLarge(
					"The archive expands to more than %s bytes (config.import.max-expanded-size). ".formatted(maxBytes)
							+ "Leave out the files that are not configuration");
		}
	}

	private static int declaredCount(byte[] zip) {
		ByteBuffer bytes = ByteBuffer.wrap(zip).order(ByteOrder.LITTLE_ENDIAN);
		for (int start = zip.length - END_RECORD_BYTES; start >= 0; start--) {
			if (bytes.getInt(start) == END_RECORD_SIGNATURE) {
				return Short.toUnsignedInt(bytes.getShort(start + END_RECORD_COUNT_OFFSET));
			}
		}
		throw damaged();
	}

	private static ApiException damaged() {
		return ApiException.badRequest("The body is not a ZIP archive, or it is damaged, incomplete or encrypted. "
				+ "Create it with 'git archive' or 'zip', and send it with 'curl --data-binary'. Nothing was changed");
	}

	/**
	 * Return the files to import, such that later files override earlier ones.
	 * @param applications the names that the user has declared to be applications
	 */
	List<File> files(Collection<String> applications, Consumer<Warning> warnings) {
		this.skipped.forEach((path) -> warnings
			.accept(new Warning(path, null, "Skipped, because it is not a .properties, .yml or .yaml file")));
		String root = root();
		List<String> paths = new ArrayList<>();
		for (String path : this.contents.keySet()) {
			if (exportedSource(path).isPresent() || (path.indexOf('/', root.length()) == -1 && !isHidden(path))) {
				paths.add(path);
			}
			else {
				warnings.accept(new Warning(path, null, "Skipped, because it is hidden or in a subfolder. "
						+ "Import each of the Config Server's search paths as an archive of its own"));
			}
		}
		// The export of an empty service is empty
		if (paths.isEmpty() && !(this.contents.isEmpty() && this.skipped.isEmpty())) {
			throw ApiException.badRequest("The archive has no .properties, .yml or .yaml file in its top folder");
		}
		FileNames names = new FileNames(paths.stream().map(Archive::stemOf).collect(Collectors.toSet()), applications);
		return paths.stream()
			.map((path) -> new File(path, exportedSource(path).orElseGet(() -> sourceOf(path, names, warnings)),
					PropertyFormat.ofExtension(extensionOf(path)), contentOf(path)))
			.sorted(Comparator.comparing((File file) -> !stemOf(file.path()).equals(file.source().application()))
				.thenComparingInt((file) -> EXTENSIONS.indexOf(extensionOf(file.path()))))
			.toList();
	}

	/**
	 * Return the folder that contains all configuration files, such as the one that a Git
	 * host adds.
	 */
	private String root() {
		return this.contents.keySet()
			.stream()
			.filter((path) -> !isHidden(path))
			.map(Archive::folderOf)
			.reduce((common, folder) -> {
				while (!folder.startsWith(common)) {
					common = folderOf(common.substring(0, common.length() - 1));
				}
				return common;
			})
			.orElse("");
	}

	private Optional<SourceName> exportedSource(String path) {
		return SourceName.ofComment(contentOf(path)).filter((source) -> source.stem().equals(stemOf(path)));
	}

	private byte[] contentOf(String path) {
		return Objects.requireNonNull(this.contents.get(path));
	}

	private static SourceName sourceOf(String path, FileNames names, Consumer<Warning> warnings) {
		String stem = stemOf(path);
		SourceName source = names.sourceOf(stem);
		if (names.isAmbiguous(stem)) {
			warnings.accept(new Warning(path, null,
					"Imported as the application '%s' with the profile '%s'. If that is wrong, name the application in the parameter 'applications'"
						.formatted(source.application(), source.profile())));
		}
		if (!source.stem().equals(stem)) {
			warnings.accept(new Warning(path, null, ImportedFiles.DEFAULT_PROFILE_WARNING));
		}
		return source;
	}

	private static boolean isHidden(String path) {
		return Arrays.stream(path.split("/")).anyMatch((name) -> name.startsWith(".") && !name.matches("\\.\\.?"));
	}

	private static String folderOf(String path) {
		return path.substring(0, path.lastIndexOf('/') + 1);
	}

	private static String stemOf(String path) {
		return path.substring(path.lastIndexOf('/') + 1, path.lastIndexOf('.'));
	}

	private static String extensionOf(String path) {
		return Objects.requireNonNullElse(StringUtils.getFilenameExtension(path), "");
	}

	/**
	 * A configuration file.
	 *
	 * @param path the path in the archive
	 * @param source the source that its name stands for
	 * @param format the format
	 * @param content the bytes
	 */
	record File(String path, SourceName source, PropertyFormat format, byte[] content) {

		File {
			if (!Names.isName(source.application()) || !Names.isName(source.profile())) {
				throw Position.of(path)
					.invalid("the application and the profile in its name must have 1 to 250 letters, digits, "
							+ "'.', '_', '-', '+', '@' or inner spaces. Rename or remove the file");
			}
		}

	}

}
