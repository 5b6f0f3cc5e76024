package dev.viewstamped.internal.cli;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.map.ExpiryTimes;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.PartitionedMaps;
import dev.viewstamped.internal.map.key.KeyCodec;
import dev.viewstamped.internal.map.key.KeySchema;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.StateMaps;
import tools.jackson.databind.json.JsonMapper;

/**
 * Builds backups of states that a running group has only for a moment, or never.
 */
final class SampleGroup {

	static final Instant LAST_COMMAND = Instant.parse("2030-01-01T00:00:00Z");

	static final Instant TAKEN_AT = LAST_COMMAND.plusSeconds(60);

	private final StateMaps state = new StateMaps();

	private int protocol = Versions.NEWEST_PROTOCOL;

	SampleGroup put(String map, String key, String json) {
		return put(map, new KeyCodec<>(String.class), key, json);
	}

	<K> SampleGroup put(String map, KeyCodec<K> codec, K key, String json) {
		if (this.state.entries(map).size() == 0) {
			record(map, codec.schema());
		}
		if (codec.partitionOffset() == 0) {
			raw(PartitionedMaps.TREE, MapStatus.keyOf(map), new byte[] { 0 });
		}
		return raw(map, codec.encode(key), json.getBytes(StandardCharsets.UTF_8));
	}

	SampleGroup record(String map, KeySchema keys) {
		return raw(MapStatus.MAP, MapStatus.keyOf(map),
				JsonMapper.shared().writeValueAsBytes(MapStatus.NONE.withKeys(keys)));
	}

	SampleGroup expire(String map, byte[] key, Instant time) {
		long nanos = Instant.EPOCH.until(time, ChronoUnit.NANOS);
		raw(ExpiryTimes.treeName(map),
				ByteBuffer.allocate(9 + key.length).put((byte) 0).putLong(nanos).put(key).array(),
				ByteBuffer.allocate(4).putInt(key.length).array());
		return raw(ExpiryTimes.treeName(map), ByteBuffer.allocate(1 + key.length).put((byte) 1).put(key).array(),
				ByteBuffer.allocate(12).putInt(8).putLong(nanos).array());
	}

	/** Make this another group than group 0, which owns no slot at first. */
	SampleGroup further() {
		return raw(Ownership.SLOTS, new byte[0], new byte[] { 0 });
	}

	SampleGroup owning(Object partitionKey, boolean owned) {
		return raw(Ownership.SLOTS, Partition.slotPrefix(Partition.of(partitionKey).slot()),
				Ownership.encodeVersion(2, owned));
	}

	SampleGroup raw(String tree, byte[] key, byte[] value) {
		this.state.map(tree).put(key, value);
		return this;
	}

	SampleGroup protocol(int protocol) {
		this.protocol = protocol;
		return this;
	}

	Path writeTo(Path file) throws IOException {
		try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
			backup().write(out);
		}
		return file;
	}

	static Path combine(Path file, SampleGroup... groups) throws IOException {
		List<BackupHeader> headers = new ArrayList<>();
		List<InputStream> parts = new ArrayList<>();
		for (SampleGroup group : groups) {
			BackupFile part = group.backup();
			ByteArrayOutputStream bytes = new ByteArrayOutputStream();
			part.write(bytes);
			headers.add(part.header());
			parts.add(new ByteArrayInputStream(bytes.toByteArray()));
		}
		try (OutputStream out = Files.newOutputStream(file)) {
			BackupFile.combine(BackupHeader.combining(headers, TAKEN_AT), parts, out);
		}
		return file;
	}

	private BackupFile backup() {
		return BackupFile.of("shop", new UUID(1, 2), Instant.EPOCH.until(LAST_COMMAND, ChronoUnit.NANOS),
				new Versions(this.protocol, 0), TAKEN_AT,
				Checkpoint.take(new Viewstamp(0, 0, 7), this.state.snapshot().with("clients", new byte[] { 1 })));
	}

}
