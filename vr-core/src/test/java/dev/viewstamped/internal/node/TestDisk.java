package dev.viewstamped.internal.node;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

import dev.viewstamped.internal.protocol.replica.Entries;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.storage.DurableOptions;
import dev.viewstamped.internal.storage.DurableStorage;
import dev.viewstamped.internal.storage.FileDirectory;
import dev.viewstamped.internal.storage.StorageDirectory;
import dev.viewstamped.internal.storage.StorageIdentity;
import dev.viewstamped.internal.storage.StorageListener;
import dev.viewstamped.internal.storage.StorageThreads;
import dev.viewstamped.internal.thread.GroupThreads;
import org.jspecify.annotations.Nullable;

/**
 * A real directory for a {@link NodeStorage}.
 */
public final class TestDisk implements NodeDisk, StorageListener {

	private final StorageDirectory directory;

	private final CompletableFuture<Long> stored = new CompletableFuture<>();

	private @Nullable DurableStorage open;

	private TestDisk(Path path) {
		this.directory = FileDirectory.open(path);
	}

	/**
	 * Use a directory as one process does.
	 */
	public static void use(Path path, BiConsumer<NodeStorage, TestDisk> process) {
		TestDisk disk = new TestDisk(path);
		try {
			process
				.accept(IdentitySource.of(Entries.options(0), Node.NO_MEMBER, true, null, new NodeStorage("test", disk))
					.storage(), disk);
		}
		finally {
			disk.close();
			disk.directory.close();
		}
	}

	public void awaitStored() {
		this.stored.join();
	}

	@Override
	public StorageDirectory directory() {
		return this.directory;
	}

	@Override
	public Storage open(StorageIdentity identity, boolean replacing) {
		this.open = replacing
				? DurableStorage.openReplacing(this.directory, identity, DurableOptions.defaults(),
						new StorageThreads(new GroupThreads()), this)
				: DurableStorage.open(this.directory, identity, DurableOptions.defaults(),
						new StorageThreads(new GroupThreads()), this);
		return this.open;
	}

	@Override
	public void close() {
		if (this.open != null) {
			this.open.close();
		}
	}

	@Override
	public void stored(long sequence) {
		this.stored.complete(sequence);
	}

	@Override
	public void onFailure(String message) {
		this.stored.completeExceptionally(new AssertionError(message));
	}

	@Override
	public void onNotice(String message) {
	}

}
