package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Makes the syncs of a process, and of those that it starts, as slow as on a network
 * disk. Needs Linux and {@code cc}.
 */
final class SlowSync {

	private SlowSync() {
	}

	/**
	 * Return the words that precede the command of the process.
	 * @param directory where to build the library that is preloaded
	 */
	static List<String> prefix(int micros, Path directory) throws IOException {
		Path library = directory.resolve("slow-sync.so");
		if (!Files.exists(library)) {
			Path source = directory.resolve("slow-sync.c");
			try (InputStream in = SlowSync.class.getResourceAsStream("/slow-sync.c")) {
				Files.copy(in, source);
			}
			Process compiler = new ProcessBuilder("cc", "-shared", "-fPIC", "-o", library.toString(), source.toString(),
					"-ldl")
				.inheritIO()
				.start();
			if (compiler.onExit().join().exitValue() != 0) {
				throw new IOException("Cannot compile " + source);
			}
		}
		return List.of("env", "LD_PRELOAD=" + library, "SYNC_MICROS=" + micros);
	}

}
