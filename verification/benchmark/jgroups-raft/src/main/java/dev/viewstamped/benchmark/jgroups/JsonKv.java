package dev.viewstamped.benchmark.jgroups;

import dev.viewstamped.benchmark.Operation;
import dev.viewstamped.benchmark.edge.EdgeKv;
import io.netty.buffer.ByteBuf;

/**
 * A client that sends the commands of {@link JsonMachine}.
 */
public final class JsonKv extends EdgeKv {

	/**
	 * Create an unconnected client.
	 * @param lanes the number of lanes
	 */
	public JsonKv(int lanes) {
		super(lanes);
	}

	@Override
	protected void writeCommand(Operation operation, ByteBuf frame) {
		frame.writeBytes(JsonMachine.command(operation));
	}

}
