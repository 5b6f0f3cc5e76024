package dev.viewstamped.internal.wire;

import java.util.List;
import java.util.Set;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.codec.EnumFormat;
import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Evicted;
import dev.viewstamped.internal.protocol.message.GroupFound;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.LocateGroup;
import dev.viewstamped.internal.protocol.message.LocatePrimary;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.message.PrimaryLocation;
import dev.viewstamped.internal.protocol.message.QueryInProgress;
import dev.viewstamped.internal.protocol.message.QueryRefused;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.Refused;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import dev.viewstamped.internal.wire.MessageCodec.WireFormat;

import static dev.viewstamped.internal.protocol.codec.ModelCodec.readViewstamp;

/**
 * Wire formats of the messages between clients and replicas.
 */
public final class ClientMessageCodec {

	private static final EnumFormat<Reply.Outcome> OUTCOMES = EnumFormat.of(Reply.Outcome.class);

	private static final EnumFormat<Refused.Reason> REASONS = EnumFormat.of(Refused.Reason.class);

	private static final EnumFormat<Consistency> CONSISTENCIES = EnumFormat.of(Consistency.class);

	private static final EnumFormat<OperatorCommand> OPERATOR_COMMANDS = EnumFormat.of(OperatorCommand.class);

	private static final EnumFormat<OperatorReply.Outcome> OPERATOR_OUTCOMES = EnumFormat
		.of(OperatorReply.Outcome.class);

	private static final Set<Operation> CLIENT_OPERATIONS = Set.of(Operation.REGISTER, Operation.COMMAND,
			Operation.ACKNOWLEDGE);

	private static final MessageCodec<ClientMessage> CODEC = new MessageCodec<>(types());

	private ClientMessageCodec() {
	}

	public static List<WireFormat<? extends ClientMessage>> types() {
		return List.of(new WireFormat<>(64, Request.class, (out, request) -> {
			out.writeUuid(request.groupId());
			out.writeUuid(request.client());
			out.writeNumber(request.session());
			out.writeNumber(request.requestNumber());
			out.writeNumber(request.acknowledged());
			out.writeNumber(request.attempt());
			out.writeNumber(request.timeoutMillis());
			ModelCodec.OPERATIONS.write(out, request.operation());
			out.writeBytes(request.payload());
		}, ClientMessageCodec::readRequest), new WireFormat<>(65, Reply.class, (out, reply) -> {
			out.writeUuid(reply.groupId());
			out.writeUuid(reply.client());
			out.writeNumber(reply.epoch());
			out.writeNumber(reply.view());
			out.writeNumber(reply.requestNumber());
			ModelCodec.write(out, reply.viewstamp());
			OUTCOMES.write(out, reply.outcome());
			out.writeBytes(reply.result());
		}, (in) -> new Reply(in.readUuid(), in.readUuid(), in.readNumber(), in.readNumber(), in.readNumber(),
				readViewstamp(in), OUTCOMES.read(in), in.readBytes())),
				new WireFormat<>(66, Refused.class, (out, refused) -> {
					out.writeUuid(refused.client());
					out.writeNumber(refused.requestNumber());
					out.writeNumber(refused.attempt());
					REASONS.write(out, refused.reason());
				}, (in) -> new Refused(in.readUuid(), in.readNumber(), attempt(in), REASONS.read(in))),
				new WireFormat<>(67, Evicted.class, (out, evicted) -> {
					out.writeUuid(evicted.groupId());
					out.writeUuid(evicted.client());
					out.writeNumber(evicted.session());
				}, (in) -> new Evicted(in.readUuid(), in.readUuid(), in.readNumber())),
				new WireFormat<>(68, QueryRequest.class, (out, request) -> {
					out.writeUuid(request.client());
					out.writeNumber(request.queryNumber());
					CONSISTENCIES.write(out, request.consistency());
					out.writeNumber(request.afterOpNumber());
					out.writeNumber(request.timeoutMillis());
					out.writeBytes(request.payload());
				}, (in) -> new QueryRequest(in.readUuid(), in.readNumber(), CONSISTENCIES.read(in), in.readNumber(),
						in.readNumber(), in.readBytes())),
				new WireFormat<>(69, QueryReply.class, (out, reply) -> {
					out.writeUuid(reply.groupId());
					out.writeUuid(reply.client());
					out.writeNumber(reply.queryNumber());
					out.writeNumber(reply.epoch());
					out.writeNumber(reply.view());
					out.writeNumber(reply.opNumber());
					out.writeBytes(reply.result());
				}, (in) -> new QueryReply(in.readUuid(), in.readUuid(), in.readNumber(), in.readNumber(),
						in.readNumber(), in.readNumber(), in.readBytes())),
				new WireFormat<>(70, QueryRefused.class, (out, refused) -> {
					out.writeUuid(refused.client());
					out.writeNumber(refused.queryNumber());
					REASONS.write(out, refused.reason());
				}, (in) -> new QueryRefused(in.readUuid(), in.readNumber(), REASONS.read(in))),
				new WireFormat<>(78, QueryInProgress.class, (out, query) -> {
					out.writeUuid(query.client());
					out.writeNumber(query.queryNumber());
					out.writeNumber(query.silenceMillis());
				}, (in) -> new QueryInProgress(in.readUuid(), in.readNumber(), in.readNumber())),
				new WireFormat<>(71, LocatePrimary.class, (out, locate) -> out.writeUuid(locate.client()),
						(in) -> new LocatePrimary(in.readUuid())),
				new WireFormat<>(72, PrimaryLocation.class, (out, location) -> {
					out.writeUuid(location.groupId());
					out.writeUuid(location.client());
					out.writeNumber(location.epoch());
					out.writeNumber(location.view());
					out.writeNumberOrNone(location.primary());
				}, (in) -> new PrimaryLocation(in.readUuid(), in.readUuid(), in.readNumber(), in.readNumber(),
						ModelCodec.readMemberIdOrNone(in))),
				new WireFormat<>(73, LocateGroup.class, (out, locate) -> out.writeUuid(locate.client()),
						(in) -> new LocateGroup(in.readUuid())),
				new WireFormat<>(74, GroupFound.class, (out, found) -> {
					out.writeUuid(found.client());
					ModelCodec.write(out, found.location());
					out.writeBoolean(found.serving());
					out.writeNumber(found.stateBytes());
				}, (in) -> new GroupFound(in.readUuid(), ModelCodec.readLocation(in), in.readBoolean(),
						in.readNumber())),
				new WireFormat<>(75, Join.class, (out, join) -> {
					out.writeUuid(join.client());
					out.writeString(join.address());
					out.writeUuid(join.processId());
					out.writeUuid(join.replaced());
					out.writeBoolean(join.newId());
				}, (in) -> new Join(in.readUuid(), ModelCodec.readAddress(in), in.readUuid(), in.readUuid(),
						in.readBoolean())),
				new WireFormat<>(76, OperatorRequest.class, (out, request) -> {
					out.writeUuid(request.client());
					out.writeNumber(request.number());
					OPERATOR_COMMANDS.write(out, request.command());
					out.writeNumber(request.expectedEpoch());
					out.writeList(request.members(), ByteWriter::writeString);
					out.writeNumberOrNone(request.replicationQuorumMax());
				}, (in) -> new OperatorRequest(in.readUuid(), in.readNumber(), OPERATOR_COMMANDS.read(in),
						in.readNumber(), ModelCodec.readAddresses(in), in.readNumber(Integer.MAX_VALUE) - 1)),
				new WireFormat<>(77, OperatorReply.class, (out, reply) -> {
					out.writeUuid(reply.client());
					out.writeNumber(reply.number());
					OPERATOR_OUTCOMES.write(out, reply.outcome());
					ModelCodec.writeText(out, reply.message());
					out.writeNumber(reply.opNumber());
					ModelCodec.write(out, reply.change());
				}, (in) -> new OperatorReply(in.readUuid(), in.readNumber(), OPERATOR_OUTCOMES.read(in),
						ModelCodec.readText(in), in.readNumber(), ModelCodec.readChange(in))));
	}

	static void write(ByteWriter out, ClientMessage message) {
		CODEC.writeContent(out, message);
	}

	static ClientMessage read(ByteReader in) throws MalformedDataException {
		return CODEC.readContent(in);
	}

	/**
	 * Read a client's request, and reject operations that only the primary may issue.
	 * Also reject a payload on anything but a command. Replicas limit the payload size
	 * only for commands, so it could create a log entry that is too large to replicate.
	 */
	private static Request readRequest(ByteReader in) throws MalformedDataException {
		Request request = new Request(in.readUuid(), in.readUuid(), in.readNumber(), in.readNumber(), in.readNumber(),
				attempt(in), in.readNumber(), ModelCodec.OPERATIONS.read(in), in.readBytes());
		if (!CLIENT_OPERATIONS.contains(request.operation())) {
			throw new MalformedDataException(
					"Only the primary may issue " + request.operation() + ", but a client sent it");
		}
		if (request.operation() != Operation.COMMAND && request.payload().length > 0) {
			throw new MalformedDataException(
					request.operation() + " must not have a payload, but has " + request.payload().length + " bytes");
		}
		return request;
	}

	private static int attempt(ByteReader in) throws MalformedDataException {
		return in.readNumber(Integer.MAX_VALUE);
	}

}
