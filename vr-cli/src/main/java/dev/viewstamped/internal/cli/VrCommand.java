package dev.viewstamped.internal.cli;

import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;

import dev.viewstamped.internal.map.key.KeySchema;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/**
 * The commands of {@code vr-cli.jar}.
 */
@Command(name = "vr-cli", description = "Reads a backup file, without the application or a running group.")
public final class VrCommand {

	private final PrintWriter out;

	private final Progress progress;

	@Option(names = { "-h", "--help" }, usageHelp = true, scope = ScopeType.INHERIT, description = "Show this help.")
	boolean help;

	private VrCommand(PrintWriter out, Progress progress) {
		this.out = out;
		this.progress = progress;
	}

	public static void main(String[] args) {
		PrintWriter out = new PrintWriter(System.out, true, System.out.charset());
		PrintWriter err = new PrintWriter(System.err, true, System.err.charset());
		boolean terminal = Stream.ofNullable(System.console()).anyMatch(Console::isTerminal);
		System.exit(run(out, err, terminal, args));
	}

	static int run(PrintWriter out, PrintWriter err, boolean terminal, String... args) {
		Progress progress = new Progress(terminal ? err : new PrintWriter(PrintWriter.nullWriter()));
		VrCommand command = new VrCommand(out, progress);
		return new CommandLine(command).setOut(out)
			.setErr(err)
			.setExpandAtFiles(false)
			.setExecutionExceptionHandler((failure, _, _) -> command.report(failure, err))
			.execute(args);
	}

	@Command(description = "List the maps, with their key types, entries and the bytes of their keys and values.")
	void maps(@Parameters(paramLabel = "BACKUP", description = "The backup file.") Path file) throws IOException {
		Table table = new Table("MAP", "KEY TYPE", "ENTRIES", "BYTES");
		try (Backup backup = Backup.open(file, this.progress)) {
			for (BackupMap map : backup.maps()) {
				LongSummaryStatistics sizes = new LongSummaryStatistics();
				map.forEach(this.progress, (key, value, _) -> sizes.accept(key.length + value.length));
				KeySchema keys = map.keys();
				table.add(map.name(), (keys != null) ? keys.type() : "not recorded", sizes.getCount(), sizes.getSum());
			}
		}
		print(table);
	}

	@Command(
			description = "Write a file of JSON Lines for each map, with the key, value and expiry time of each entry.")
	void export(@Parameters(paramLabel = "BACKUP", description = "The backup file.") Path file, @Option(names = "--to",
			required = true, paramLabel = "DIRECTORY",
			description = "Where to write. It is created if necessary, and no file is overwritten.") Path directory,
			@Option(names = "--map", paramLabel = "NAME",
					description = "Export only this map. Repeat the option for several.") @Nullable List<String> names)
			throws IOException {
		Table table = new Table("MAP", "FILE", "ENTRIES");
		try (Backup backup = Backup.open(file, this.progress)) {
			new Export(backup, directory, this.progress).write((names != null) ? backup.maps(names) : backup.maps())
				.forEach((written) -> table.add(written.map(), written.file(), written.entries()));
		}
		print(table);
	}

	private void print(Table table) {
		this.progress.clear();
		table.lines().forEach(this.out::println);
	}

	private int report(Exception failure, PrintWriter err) throws Exception {
		this.progress.clear();
		if (!(failure instanceof IOException)) {
			throw failure;
		}
		err.println(failure.getMessage());
		return ExitCode.SOFTWARE;
	}

}
