package dev.viewstamped.internal.io.transport;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.message.BootstrapStatus;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.ConfirmView;
import dev.viewstamped.internal.protocol.message.ConfirmViewOk;
import dev.viewstamped.internal.protocol.message.Consent;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.EpochStarted;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.GetEpoch;
import dev.viewstamped.internal.protocol.message.GetReadIndex;
import dev.viewstamped.internal.protocol.message.GetState;
import dev.viewstamped.internal.protocol.message.GetView;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Hello;
import dev.viewstamped.internal.protocol.message.HelloResponse;
import dev.viewstamped.internal.protocol.message.IncarnationRequest;
import dev.viewstamped.internal.protocol.message.IncarnationResponse;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.Propose;
import dev.viewstamped.internal.protocol.message.ReadIndex;
import dev.viewstamped.internal.protocol.message.Recovery;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.internal.protocol.message.Withdraw;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Versions;

import static dev.viewstamped.internal.io.transport.FieldCodec.readCrashVector;
import static dev.viewstamped.internal.io.transport.FieldCodec.readEntries;
import static dev.viewstamped.internal.io.transport.FieldCodec.readHistory;
import static dev.viewstamped.internal.io.transport.FieldCodec.readUuids;
import static dev.viewstamped.internal.io.transport.FieldCodec.readViewstamp;

/**
 * Wire formats of the messages between replicas.
 */
final class PeerMessageCodec {

	private static final EnumFormat<BootstrapStatus> STANDINGS = EnumFormat.of(BootstrapStatus.class);

	private PeerMessageCodec() {
	}

	static List<WireFormat<? extends PeerMessage>> types() {
		return Stream.concat(protocolTypes().stream(), PageMessageCodec.types().stream()).toList();
	}

	private static List<WireFormat<? extends PeerMessage>> protocolTypes() {
		return List.of(type(1, Ping.class, (out, ping) -> {
			out.writeBoolean(ping.normal());
			out.writeBoolean(ping.stopping());
			out.writeSince(10, ping.build(), GroupCodec::write);
			out.writeSince(11, ping.stateQuotaBytes(), FrameWriter::writeLong);
			out.writeLong(ping.sentAtNanos());
		}, (in) -> new Ping(header(in), in.readBoolean(), in.readBoolean(),
				in.readSince(10, GroupCodec::readBuild, Build.OLDEST),
				in.readSince(11, FrameReader::readLong, Long.MAX_VALUE), in.readLong())),
				type(2, Pong.class, (out, pong) -> {
					out.writeLong(pong.sentAtNanos());
					out.writeLong(pong.wallClockNanos());
				}, (in) -> new Pong(header(in), in.readLong(), in.readLong())),
				type(3, Prepare.class, (out, prepare) -> {
					LegacyMessageFields.writeCommitRule(out, prepare.earlyCommit(), prepare.crashVector());
					FieldCodec.write(out, prepare.parent());
					out.writeNumber(prepare.commitNumber());
					out.writeList(prepare.entries(), FieldCodec::write);
					LegacyMessageFields.writeReplier(out, prepare.legacyReplier());
				}, (in) -> new Prepare(header(in), LegacyMessageFields.readEarlyCommit(in), readCrashVector(in),
						readViewstamp(in), in.readNumber(), readEntries(in), LegacyMessageFields.readReplier(in))),
				type(4, PrepareOk.class, (out, ok) -> out.writeNumber(ok.opNumber()),
						(in) -> new PrepareOk(header(in), in.readNumber())),
				type(5, Commit.class, (out, commit) -> {
					LegacyMessageFields.writeCommitRule(out, commit.earlyCommit(), commit.crashVector());
					out.writeNumber(commit.opNumber());
					out.writeNumber(commit.commitNumber());
				}, (in) -> new Commit(header(in), LegacyMessageFields.readEarlyCommit(in), readCrashVector(in),
						in.readNumber(), in.readNumber())),
				type(6, StartViewChange.class, (out, change) -> out.writeBoolean(change.entered()),
						(in) -> new StartViewChange(header(in), in.readBoolean())),
				type(7, DoViewChange.class, (out, change) -> {
					FieldCodec.write(out, change.crashVector());
					out.writeNumberOrNone(change.lastNormalView());
					FieldCodec.write(out, change.history());
					out.writeNumber(change.commitNumber());
				}, (in) -> new DoViewChange(header(in), readCrashVector(in), in.readNumberOrNone(), readHistory(in),
						in.readNumber())),
				type(8, StartView.class, (out, start) -> {
					FieldCodec.write(out, start.crashVector());
					FieldCodec.write(out, start.history());
					out.writeNumber(start.commitNumber());
				}, (in) -> new StartView(header(in), readCrashVector(in), readHistory(in), in.readNumber())),
				type(9, GetView.class, (out, get) -> out.writeNumber(get.wantedView()),
						(in) -> new GetView(header(in), in.readNumber())),
				type(10, GetState.class, (out, get) -> out.writeNumber(get.fromOpNumber()),
						(in) -> new GetState(header(in), in.readNumber())),
				type(11, NewState.class, (out, state) -> {
					FieldCodec.write(out, state.parent());
					out.writeList(state.entries(), FieldCodec::write);
					out.writeNumber(state.commitNumber());
				}, (in) -> new NewState(header(in), readViewstamp(in), readEntries(in), in.readNumber())),
				type(12, IncarnationRequest.class, (out, request) -> out.writeUuid(request.nonce()),
						(in) -> new IncarnationRequest(header(in), in.readUuid())),
				type(13, IncarnationResponse.class, (out, response) -> {
					out.writeUuid(response.nonce());
					FieldCodec.write(out, response.crashVector());
				}, (in) -> new IncarnationResponse(header(in), in.readUuid(), readCrashVector(in))),
				type(14, Recovery.class, (out, recovery) -> {
					out.writeUuid(recovery.nonce());
					FieldCodec.write(out, recovery.crashVector());
				}, (in) -> new Recovery(header(in), in.readUuid(), readCrashVector(in))),
				type(15, RecoveryResponse.class, (out, response) -> {
					out.writeUuid(response.nonce());
					FieldCodec.write(out, response.crashVector());
					out.writeOptional(response.history(), FieldCodec::write);
					out.writeNumber(response.commitNumber());
				}, (in) -> new RecoveryResponse(header(in), in.readUuid(), readCrashVector(in),
						in.readOptional(FieldCodec::readHistory), in.readNumber())),
				type(16, Hello.class, (out, hello) -> {
					out.writeUuid(hello.boot());
					out.writeUuid(hello.nonce());
				}, (in) -> new Hello(header(in), in.readUuid(), in.readUuid())),
				type(17, HelloResponse.class, (out, response) -> {
					out.writeUuid(response.nonce());
					out.writeUuid(response.boot());
					out.writeUuid(response.token());
					STANDINGS.write(out, response.standing());
					out.writeBoolean(response.mayForm());
					out.writeSince(11, response.newest(), GroupCodec::write);
				}, (in) -> new HelloResponse(header(in), in.readUuid(), in.readUuid(), in.readUuid(),
						STANDINGS.read(in), in.readBoolean(), GroupCodec.readFounderVersions(in))),
				type(18, Propose.class, (out, propose) -> {
					out.writeList(propose.boots(), FrameWriter::writeUuid);
					out.writeList(propose.tokens(), FrameWriter::writeUuid);
					out.writeSince(11, propose.versions(), GroupCodec::write);
				}, (in) -> new Propose(header(in), readUuids(in), readUuids(in),
						in.readSince(11, GroupCodec::readVersions, Versions.FIRST))),
				type(19, Consent.class, (out, consent) -> out.writeLong(consent.wallClockNanos()),
						(in) -> new Consent(header(in), in.readLong())),
				type(20, Withdraw.class, PeerMessageCodec::writeNothing, (in) -> new Withdraw(header(in))),
				type(21, ConfirmView.class, (out, confirm) -> {
					out.writeNumber(confirm.round());
					out.writeNumber(confirm.leaseNanos());
				}, (in) -> new ConfirmView(header(in), in.readNumber(), in.readNumber())),
				type(22, ConfirmViewOk.class, (out, ok) -> {
					out.writeNumber(ok.round());
					out.writeBoolean(ok.granted());
				}, (in) -> new ConfirmViewOk(header(in), in.readNumber(), in.readBoolean())),
				type(23, Forward.class, (out, forward) -> {
					ClientMessageCodec.write(out, forward.message());
					out.writeBoolean(forward.answered());
				}, (in) -> new Forward(header(in), ClientMessageCodec.read(in), in.readBoolean())),
				type(28, StartEpoch.class, (out, start) -> {
					GroupCodec.write(out, start.membership());
					FieldCodec.write(out, start.history());
				}, (in) -> new StartEpoch(header(in), GroupCodec.readMembership(in), readHistory(in))),
				type(29, EpochStarted.class, (out, started) -> out.writeBoolean(started.checked()),
						(in) -> new EpochStarted(header(in), in.readBoolean())),
				type(30, GetEpoch.class, PeerMessageCodec::writeNothing, (in) -> new GetEpoch(header(in))),
				type(31, GetReadIndex.class, (out, get) -> {
					out.writeNumber(get.round());
					out.writeBoolean(get.onLease());
				}, (in) -> new GetReadIndex(header(in), in.readNumber(), in.readBoolean())),
				type(32, ReadIndex.class, (out, index) -> {
					out.writeNumber(index.round());
					out.writeNumber(index.opNumber());
					out.writeNumber(index.commitNumber());
				}, (in) -> new ReadIndex(header(in), in.readNumber(), in.readNumber(), in.readNumber())));
	}

	static <M extends PeerMessage> WireFormat<M> type(int code, Class<M> type, BiConsumer<FrameWriter, M> body,
			FrameReader.Element<M> reader) {
		return new WireFormat<>(code, type, (out, message) -> {
			FieldCodec.write(out, message.header());
			body.accept(out, message);
		}, reader);
	}

	private static Header header(FrameReader in) throws MalformedFrameException {
		return FieldCodec.readHeader(in);
	}

	private static void writeNothing(FrameWriter out, PeerMessage message) {
	}

}
