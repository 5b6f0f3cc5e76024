package dev.viewstamped.internal.wire;

import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.codec.EnumFormat;
import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.message.ArbiterCheck;
import dev.viewstamped.internal.protocol.message.BootstrapStatus;
import dev.viewstamped.internal.protocol.message.CheckpointTaken;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.ConfirmView;
import dev.viewstamped.internal.protocol.message.ConfirmViewOk;
import dev.viewstamped.internal.protocol.message.Consent;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.EpochStarted;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.GetEpoch;
import dev.viewstamped.internal.protocol.message.GetPages;
import dev.viewstamped.internal.protocol.message.GetReadIndex;
import dev.viewstamped.internal.protocol.message.GetState;
import dev.viewstamped.internal.protocol.message.GetView;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Hello;
import dev.viewstamped.internal.protocol.message.HelloResponse;
import dev.viewstamped.internal.protocol.message.IncarnationRequest;
import dev.viewstamped.internal.protocol.message.IncarnationResponse;
import dev.viewstamped.internal.protocol.message.NewBase;
import dev.viewstamped.internal.protocol.message.NewCheckpoint;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.Propose;
import dev.viewstamped.internal.protocol.message.ProposeSuccessor;
import dev.viewstamped.internal.protocol.message.ReadIndex;
import dev.viewstamped.internal.protocol.message.Recovery;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.internal.protocol.message.Rejoin;
import dev.viewstamped.internal.protocol.message.RestoreStatus;
import dev.viewstamped.internal.protocol.message.SlowDown;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.internal.protocol.message.SuccessorVote;
import dev.viewstamped.internal.protocol.message.Synced;
import dev.viewstamped.internal.protocol.message.Withdraw;
import dev.viewstamped.internal.protocol.model.Founding;
import dev.viewstamped.internal.protocol.model.Holdings;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MemberKind;
import dev.viewstamped.internal.protocol.model.Obstacle;
import dev.viewstamped.internal.protocol.model.Placement;
import dev.viewstamped.internal.protocol.model.QuotaSource;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import dev.viewstamped.internal.wire.MessageCodec.WireFormat;

import static dev.viewstamped.internal.protocol.codec.ModelCodec.readCrashVector;
import static dev.viewstamped.internal.protocol.codec.ModelCodec.readEntries;
import static dev.viewstamped.internal.protocol.codec.ModelCodec.readHistory;
import static dev.viewstamped.internal.protocol.codec.ModelCodec.readViewstamp;

/**
 * Wire formats of the messages between replicas.
 */
public final class PeerMessageCodec {

	/** An upper bound on the number of page ranges in a request. */
	static final int MAX_RANGES = 4096;

	/** The maximum encoded size of a restore error message, at 3 bytes per character. */
	private static final int MAX_PROBLEM_BYTES = 3 * RestoreStatus.MAX_PROBLEM_LENGTH;

	private static final EnumFormat<BootstrapStatus> BOOTSTRAP_STATUSES = EnumFormat.of(BootstrapStatus.class);

	private static final EnumFormat<MemberKind> MEMBER_KINDS = EnumFormat.of(MemberKind.class);

	private static final EnumFormat<Lifecycle> LIFECYCLES = EnumFormat.of(Lifecycle.class);

	private static final EnumFormat<StateCheck> STATE_CHECKS = EnumFormat.of(StateCheck.class);

	private static final EnumFormat<Obstacle> OBSTACLES = EnumFormat.of(Obstacle.class);

	private static final EnumFormat<QuotaSource.Reason> QUOTA_REASONS = EnumFormat.of(QuotaSource.Reason.class);

	private static final EnumFormat<SuccessorVote.VoterState> VOTER_STATES = EnumFormat
		.of(SuccessorVote.VoterState.class);

	private PeerMessageCodec() {
	}

	public static List<WireFormat<? extends PeerMessage>> types() {
		return Stream.of(protocolTypes(), checkpointTypes(), successorTypes()).flatMap(List::stream).toList();
	}

	private static List<WireFormat<? extends PeerMessage>> protocolTypes() {
		return List.of(type(1, Ping.class, (out, ping) -> {
			out.writeBoolean(ping.normal());
			LIFECYCLES.write(out, ping.lifecycle());
			STATE_CHECKS.write(out, ping.stateCheck());
			out.writeString(ping.location());
			out.writeNumber(ping.voters());
			OBSTACLES.write(out, ping.obstacle());
			out.writeBoolean(ping.stalling());
			ModelCodec.write(out, ping.build());
			out.writeLong(ping.stateQuotaBytes());
			QUOTA_REASONS.write(out, ping.quotaReason());
			out.writeLong(ping.sentAtNanos());
			write(out, ping.holdings());
			out.writeOptional(ping.arbiterCheck(), (writer, check) -> {
				writer.writeUuid(check.token());
				writer.writeLong(check.stamp());
			});
		}, (in) -> new Ping(readHeader(in), in.readBoolean(), LIFECYCLES.read(in), STATE_CHECKS.read(in),
				in.readString(Placement.MAX_LOCATION_BYTES), in.readNumber(Integer.MAX_VALUE), OBSTACLES.read(in),
				in.readBoolean(), ModelCodec.readBuild(in), in.readLong(), QUOTA_REASONS.read(in), in.readLong(),
				readHoldings(in), in.readOptional((reader) -> new ArbiterCheck(reader.readUuid(), reader.readLong())))),
				type(2, Pong.class, (out, pong) -> {
					out.writeLong(pong.sentAtNanos());
					out.writeLong(pong.wallClockNanos());
					out.writeLong(pong.monotonicNanos());
					out.writeLong(pong.followedNanos());
				}, (in) -> new Pong(readHeader(in), in.readLong(), in.readLong(), in.readLong(), in.readLong())),
				type(3, Prepare.class, (out, prepare) -> {
					out.writeNumber(prepare.viewStart());
					out.writeBoolean(prepare.earlyCommit());
					ModelCodec.write(out, prepare.crashVector());
					ModelCodec.write(out, prepare.parent());
					out.writeNumber(prepare.commitNumber());
					out.writeList(prepare.entries(), ModelCodec::write);
					out.writeNumberOrNone(prepare.replier());
				}, (in) -> new Prepare(readHeader(in), in.readNumber(), in.readBoolean(), readCrashVector(in),
						readViewstamp(in), in.readNumber(), readEntries(in), in.readNumber(Integer.MAX_VALUE) - 1)),
				type(4, PrepareOk.class, (out, ok) -> out.writeNumber(ok.opNumber()),
						(in) -> new PrepareOk(readHeader(in), in.readNumber())),
				type(5, Commit.class, (out, commit) -> {
					out.writeNumber(commit.viewStart());
					out.writeBoolean(commit.earlyCommit());
					ModelCodec.write(out, commit.crashVector());
					out.writeNumber(commit.opNumber());
					out.writeNumber(commit.commitNumber());
				}, (in) -> new Commit(readHeader(in), in.readNumber(), in.readBoolean(), readCrashVector(in),
						in.readNumber(), in.readNumber())),
				type(37, Synced.class, (out, synced) -> {
					ModelCodec.write(out, synced.crashVector());
					out.writeNumber(synced.opNumber());
				}, (in) -> new Synced(readHeader(in), readCrashVector(in), in.readNumber())),
				type(38, SlowDown.class, (out, request) -> {
					out.writeOptional(request.neededOpNumber(), ByteWriter::writeNumber);
					out.writeNumber(request.attemptNanos());
				}, (in) -> new SlowDown(readHeader(in), in.readOptional(ByteReader::readNumber), in.readNumber())),
				type(6, StartViewChange.class, (out, change) -> out.writeBoolean(change.entered()),
						(in) -> new StartViewChange(readHeader(in), in.readBoolean())),
				type(7, DoViewChange.class, (out, change) -> {
					ModelCodec.write(out, change.crashVector());
					out.writeNumberOrNone(change.lastNormalView());
					ModelCodec.write(out, change.history());
					out.writeNumber(change.commitNumber());
				}, (in) -> new DoViewChange(readHeader(in), readCrashVector(in), in.readNumberOrNone(), readHistory(in),
						in.readNumber())),
				type(8, StartView.class, (out, start) -> {
					ModelCodec.write(out, start.crashVector());
					ModelCodec.write(out, start.history());
					out.writeNumber(start.commitNumber());
				}, (in) -> new StartView(readHeader(in), readCrashVector(in), readHistory(in), in.readNumber())),
				type(9, GetView.class, (out, get) -> out.writeNumber(get.wantedView()),
						(in) -> new GetView(readHeader(in), in.readNumber())),
				type(10, GetState.class, (out, get) -> {
					out.writeNumber(get.fromOpNumber());
					out.writeNumberOrNone(get.skipBytes());
				}, (in) -> new GetState(readHeader(in), in.readNumber(), in.readNumberOrNone())),
				type(11, NewState.class, (out, state) -> {
					ModelCodec.write(out, state.parent());
					out.writeList(state.entries(), ModelCodec::write);
					out.writeNumber(state.commitNumber());
				}, (in) -> new NewState(readHeader(in), readViewstamp(in), readEntries(in), in.readNumber())),
				type(12, IncarnationRequest.class, (out, request) -> out.writeUuid(request.nonce()),
						(in) -> new IncarnationRequest(readHeader(in), in.readUuid())),
				type(13, IncarnationResponse.class, (out, response) -> {
					out.writeUuid(response.nonce());
					ModelCodec.write(out, response.crashVector());
				}, (in) -> new IncarnationResponse(readHeader(in), in.readUuid(), readCrashVector(in))),
				type(14, Recovery.class, (out, recovery) -> {
					out.writeUuid(recovery.nonce());
					ModelCodec.write(out, recovery.crashVector());
				}, (in) -> new Recovery(readHeader(in), in.readUuid(), readCrashVector(in))),
				type(15, RecoveryResponse.class, (out, response) -> {
					out.writeUuid(response.nonce());
					ModelCodec.write(out, response.crashVector());
					out.writeOptional(response.history(), ModelCodec::write);
					out.writeNumber(response.commitNumber());
					MEMBER_KINDS.write(out, response.senderKind());
				}, (in) -> new RecoveryResponse(readHeader(in), in.readUuid(), readCrashVector(in),
						in.readOptional(ModelCodec::readHistory), in.readNumber(), MEMBER_KINDS.read(in))),
				type(16, Hello.class, (out, hello) -> {
					out.writeUuid(hello.processId());
					out.writeUuid(hello.nonce());
				}, (in) -> new Hello(readHeader(in), in.readUuid(), in.readUuid())),
				type(17, HelloResponse.class, (out, response) -> {
					out.writeUuid(response.nonce());
					out.writeUuid(response.processId());
					out.writeUuid(response.token());
					BOOTSTRAP_STATUSES.write(out, response.status());
					out.writeBoolean(response.mayBootstrap());
					ModelCodec.write(out, response.newest());
					out.writeOptional(response.restore(), PeerMessageCodec::write);
				}, (in) -> new HelloResponse(readHeader(in), in.readUuid(), in.readUuid(), in.readUuid(),
						BOOTSTRAP_STATUSES.read(in), in.readBoolean(), ModelCodec.readVersions(in),
						in.readOptional(PeerMessageCodec::readRestoreStatus))),
				type(18, Propose.class, (out, propose) -> {
					out.writeList(propose.processIds(), ByteWriter::writeUuid);
					out.writeList(propose.tokens(), ByteWriter::writeUuid);
					ModelCodec.write(out, propose.versions());
					out.writeOptional(propose.founding(), PeerMessageCodec::write);
				}, (in) -> new Propose(readHeader(in), readUuids(in), readUuids(in), ModelCodec.readVersions(in),
						in.readOptional(PeerMessageCodec::readFounding))),
				type(19, Consent.class, (out, consent) -> out.writeLong(consent.wallClockNanos()),
						(in) -> new Consent(readHeader(in), in.readLong())),
				type(20, Withdraw.class, PeerMessageCodec::writeNothing, (in) -> new Withdraw(readHeader(in))),
				type(21, ConfirmView.class, (out, confirm) -> {
					out.writeNumber(confirm.round());
					out.writeNumber(confirm.leaseNanos());
				}, (in) -> new ConfirmView(readHeader(in), in.readNumber(), in.readNumber())),
				type(22, ConfirmViewOk.class, (out, ok) -> {
					out.writeNumber(ok.round());
					out.writeBoolean(ok.granted());
					out.writeNumber(ok.maxCommitNumber());
				}, (in) -> new ConfirmViewOk(readHeader(in), in.readNumber(), in.readBoolean(), in.readNumber())),
				type(23, Forward.class, (out, forward) -> {
					ClientMessageCodec.write(out, forward.message());
					out.writeBoolean(forward.senderReplies());
				}, (in) -> new Forward(readHeader(in), ClientMessageCodec.read(in), in.readBoolean())),
				type(28, StartEpoch.class, (out, start) -> {
					ModelCodec.write(out, start.membership());
					ModelCodec.write(out, start.history());
				}, (in) -> new StartEpoch(readHeader(in), ModelCodec.readMembership(in), readHistory(in))),
				type(29, EpochStarted.class, (out, started) -> out.writeBoolean(started.checked()),
						(in) -> new EpochStarted(readHeader(in), in.readBoolean())),
				type(30, GetEpoch.class, PeerMessageCodec::writeNothing, (in) -> new GetEpoch(readHeader(in))),
				type(31, GetReadIndex.class, (out, get) -> {
					out.writeNumber(get.round());
					out.writeBoolean(get.onLease());
					out.writeBoolean(get.advanceTime());
				}, (in) -> new GetReadIndex(readHeader(in), in.readNumber(), in.readBoolean(), in.readBoolean())),
				type(32, ReadIndex.class, (out, index) -> {
					out.writeNumber(index.round());
					out.writeNumber(index.opNumber());
					out.writeNumber(index.commitNumber());
				}, (in) -> new ReadIndex(readHeader(in), in.readNumber(), in.readNumber(), in.readNumber())));
	}

	private static List<WireFormat<? extends PeerMessage>> checkpointTypes() {
		return List.of(type(24, GetPages.class, (out, get) -> {
			ModelCodec.write(out, get.checkpoint());
			out.writeNumber(get.requestNumber());
			out.writeNumber(get.offset());
			out.writeList(get.pages(), ModelCodec::write);
		}, (in) -> new GetPages(readHeader(in), ModelCodec.readCheckpointId(in), in.readNumber(),
				in.readNumber(Integer.MAX_VALUE), in.readList(MAX_RANGES, ModelCodec::readRange))),
				type(25, NewPages.class, (out, pages) -> {
					ModelCodec.write(out, pages.checkpoint());
					out.writeNumber(pages.requestNumber());
					out.writeList(pages.pages(), ByteWriter::writeBytes);
					out.writeNumber(pages.remainingBytes());
				}, (in) -> new NewPages(readHeader(in), ModelCodec.readCheckpointId(in), in.readNumber(),
						in.readList(Integer.MAX_VALUE, ByteReader::readBytes), in.readNumber(Integer.MAX_VALUE))),
				type(26, NewCheckpoint.class, (out, offer) -> {
					ModelCodec.write(out, offer.checkpoint());
					out.writeLong(offer.stateBytes());
					out.writeBoolean(offer.scheduled());
				}, (in) -> new NewCheckpoint(readHeader(in), ModelCodec.readCheckpointId(in), in.readLong(),
						in.readBoolean())),
				type(27, CheckpointTaken.class, (out, taken) -> ModelCodec.write(out, taken.checkpoint()),
						(in) -> new CheckpointTaken(readHeader(in), ModelCodec.readCheckpointId(in))),
				type(33, NewBase.class, (out, base) -> {
					ModelCodec.write(out, base.history());
					out.writeLong(base.timestampNanos());
					ModelCodec.write(out, base.membership());
				}, (in) -> new NewBase(readHeader(in), readHistory(in), in.readLong(), ModelCodec.readMembership(in))));
	}

	private static List<WireFormat<? extends PeerMessage>> successorTypes() {
		WireFormat<ProposeSuccessor> proposals = type(34, ProposeSuccessor.class, (out, propose) -> {
			out.writeUuid(propose.successor());
			ModelCodec.write(out, propose.position());
			out.writeBoolean(propose.automatic());
		}, (in) -> new ProposeSuccessor(readHeader(in), in.readUuid(), readViewstamp(in), in.readBoolean()));
		WireFormat<SuccessorVote> votes = type(35, SuccessorVote.class, (out, vote) -> {
			out.writeUuid(vote.successor());
			VOTER_STATES.write(out, vote.voterState());
			ModelCodec.write(out, vote.position());
			out.writeNumber(vote.knownEpoch());
		}, (in) -> new SuccessorVote(readHeader(in), in.readUuid(), VOTER_STATES.read(in), readViewstamp(in),
				in.readNumber()));
		return List.of(proposals, votes, type(36, Rejoin.class, (out, rejoin) -> {
			out.writeUuid(rejoin.processId());
			out.writeUuid(rejoin.replaced());
		}, (in) -> new Rejoin(readHeader(in), in.readUuid(), in.readUuid())));
	}

	static <M extends PeerMessage> WireFormat<M> type(int code, Class<M> type, BiConsumer<ByteWriter, M> body,
			ByteReader.Decoder<M> reader) {
		return new WireFormat<>(code, type, (out, message) -> {
			write(out, message.header());
			body.accept(out, message);
		}, reader);
	}

	private static void write(ByteWriter out, Header header) {
		out.writeUuid(header.groupId());
		out.writeNumber(header.epoch());
		out.writeNumber(header.view());
		out.writeNumber(header.from());
		out.writeNumber(header.incarnation());
	}

	static Header readHeader(ByteReader in) throws MalformedDataException {
		return new Header(in.readUuid(), in.readNumber(), in.readNumber(), in.readNumber(Member.MAX_ID),
				in.readNumber());
	}

	private static List<UUID> readUuids(ByteReader in) throws MalformedDataException {
		return in.readList(ModelCodec.MAX_LISTED_MEMBERS, ByteReader::readUuid);
	}

	private static void write(ByteWriter out, RestoreStatus status) {
		out.writeOptional(status.verified(), ModelCodec::write);
		out.writeOptional(status.problem(), ByteWriter::writeString);
		out.writeLong(status.wallClockNanos());
		out.writeBoolean(status.resetsTime());
	}

	private static RestoreStatus readRestoreStatus(ByteReader in) throws MalformedDataException {
		return new RestoreStatus(in.readOptional(ModelCodec::readCheckpointId),
				in.readOptional((text) -> text.readString(MAX_PROBLEM_BYTES)), in.readLong(), in.readBoolean());
	}

	private static void write(ByteWriter out, Founding founding) {
		ModelCodec.write(out, founding.backup());
		out.writeNumber(founding.opNumber());
		out.writeLong(founding.timestampNanos());
	}

	private static Founding readFounding(ByteReader in) throws MalformedDataException {
		return new Founding(ModelCodec.readCheckpointId(in), in.readNumber(), in.readLong());
	}

	private static void write(ByteWriter out, Holdings holdings) {
		MEMBER_KINDS.write(out, holdings.kind());
		out.writeNumber(holdings.heldOpNumber());
		out.writeNumber(holdings.baseOpNumber());
		out.writeNumber(holdings.maxLogBytes());
	}

	private static Holdings readHoldings(ByteReader in) throws MalformedDataException {
		return new Holdings(MEMBER_KINDS.read(in), in.readNumber(), in.readNumber(), in.readNumber());
	}

	private static void writeNothing(ByteWriter out, PeerMessage message) {
	}

}
