package dev.viewstamped.benchmark.jgroups;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;

import dev.viewstamped.benchmark.Operation;
import org.jgroups.raft.StateMachine;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/**
 * A state machine that does the work of this library's replicas: commands and results are
 * JSON, and the state is a sorted map of records.
 */
final class JsonMachine implements StateMachine {

	private static final JsonMapper MAPPER = new JsonMapper();

	private static final ObjectWriter COMMAND_WRITER = MAPPER.writerFor(Put.class);

	private static final ObjectReader COMMAND_READER = MAPPER.readerFor(Put.class);

	private static final ObjectWriter RESULT_WRITER = MAPPER.writerFor(Long.class);

	private static final ObjectReader RESULT_READER = MAPPER.readerFor(Long.class);

	private SortedMap<String, StoredValue> values = new TreeMap<>();

	static byte[] command(Operation operation) {
		return COMMAND_WRITER.writeValueAsBytes(new Put(operation.key(), operation.value()));
	}

	static Long version(byte[] result) {
		return RESULT_READER.readValue(result);
	}

	@Override
	public byte[] apply(byte[] data, int offset, int length, boolean serializeResponse) {
		Put command = COMMAND_READER.readValue(data, offset, length);
		StoredValue current = this.values.get(command.key());
		long version = (current != null) ? current.version() : 0;
		this.values.put(command.key(), new StoredValue(version + 1, command.value()));
		return serializeResponse ? RESULT_WRITER.writeValueAsBytes(version) : null;
	}

	@Override
	public void readContentFrom(DataInput in) throws IOException {
		byte[] json = new byte[in.readInt()];
		in.readFully(json);
		this.values = MAPPER
			.readerFor(MAPPER.getTypeFactory().constructMapType(TreeMap.class, String.class, StoredValue.class))
			.readValue(json);
	}

	@Override
	public void writeContentTo(DataOutput out) throws IOException {
		byte[] json = MAPPER.writeValueAsBytes(this.values);
		out.writeInt(json.length);
		out.write(json);
	}

	record Put(String key, String value) {

	}

	record StoredValue(long version, String value) {

	}

}
