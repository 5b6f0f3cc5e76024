package dev.viewstamped.simulator.network;

import java.nio.charset.StandardCharsets;
import java.util.List;

import dev.viewstamped.internal.protocol.message.CheckpointTaken;
import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.EpochStarted;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.GetPages;
import dev.viewstamped.internal.protocol.message.GetReadIndex;
import dev.viewstamped.internal.protocol.message.GetState;
import dev.viewstamped.internal.protocol.message.GetView;
import dev.viewstamped.internal.protocol.message.GroupFound;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.HelloResponse;
import dev.viewstamped.internal.protocol.message.IncarnationResponse;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.protocol.message.NewBase;
import dev.viewstamped.internal.protocol.message.NewCheckpoint;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.PrimaryLocation;
import dev.viewstamped.internal.protocol.message.QueryInProgress;
import dev.viewstamped.internal.protocol.message.QueryRefused;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.ReadIndex;
import dev.viewstamped.internal.protocol.message.Recovery;
import dev.viewstamped.internal.protocol.message.RecoveryResponse;
import dev.viewstamped.internal.protocol.message.Refused;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.internal.protocol.message.StartViewChange;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Holdings;
import dev.viewstamped.internal.protocol.model.Membership;

/**
 * Formats messages compactly for the event log.
 */
public final class MessageText {

	private MessageText() {
	}

	public static String describe(Message message) {
		String name = message.getClass().getSimpleName();
		if (message instanceof PeerMessage peer) {
			Header header = peer.header();
			String epoch = (header.epoch() > 0) ? " e" + header.epoch() : "";
			return String.format("%s[g %s%s v%d i%d%s]", name, shortId(header.groupId().getMostSignificantBits()),
					epoch, header.view(), header.incarnation(), peerDetail(peer));
		}
		return name + clientDetail(message);
	}

	/**
	 * Compute a fingerprint of the significant fields of a message.
	 * @return the fingerprint, which is stable across runs
	 */
	public static long fingerprint(Message message) {
		if (message instanceof PeerMessage peer) {
			Header header = peer.header();
			long result = header.groupId().getLeastSignificantBits() + 31 * header.view() + 961 * header.incarnation()
					+ 29791 * header.epoch();
			if (peer instanceof Prepare prepare) {
				return result + 7 * prepare.parent().opNumber() + prepare.commitNumber() + entries(prepare.entries());
			}
			return (peer instanceof PrepareOk ok) ? result + 11 * ok.opNumber() : result;
		}
		if (message instanceof Reply reply) {
			return reply.requestNumber() + 31 * reply.viewstamp().opNumber();
		}
		return (message instanceof Request request) ? request.requestNumber() * 31 + request.attempt() : 0;
	}

	private static long entries(List<Entry> entries) {
		long result = 0;
		for (Entry entry : entries) {
			result = result * 31 + entry.opNumber() + entry.timestampNanos();
		}
		return result;
	}

	private static String peerDetail(PeerMessage message) {
		if (message instanceof Prepare prepare) {
			return " after " + prepare.parent() + " commit " + prepare.commitNumber() + text(prepare.entries());
		}
		if (message instanceof PrepareOk ok) {
			return " op " + ok.opNumber();
		}
		if (message instanceof Commit commit) {
			return " op " + commit.opNumber() + " commit " + commit.commitNumber();
		}
		if (message instanceof GetReadIndex get) {
			return " round " + get.round();
		}
		if (message instanceof ReadIndex index) {
			return " round " + index.round() + " op " + index.opNumber() + " commit " + index.commitNumber();
		}
		if (message instanceof Ping ping) {
			Holdings holdings = ping.holdings();
			return (ping.normal() ? " normal" : "") + " holds " + holdings.heldOpNumber()
					+ (holdings.kind().keepsState() ? "" : " base " + holdings.baseOpNumber());
		}
		if (message instanceof StartViewChange change) {
			return change.entered() ? " entered" : " vote to leave";
		}
		if (message instanceof DoViewChange change) {
			return " cv " + change.crashVector() + " normal in v" + change.lastNormalView() + " "
					+ text(change.history()) + " commit " + change.commitNumber();
		}
		if (message instanceof StartView start) {
			return " cv " + start.crashVector() + " " + text(start.history()) + " commit " + start.commitNumber();
		}
		if (message instanceof GetView get) {
			return " wants v" + get.wantedView();
		}
		if (message instanceof GetState get) {
			return " from " + get.fromOpNumber();
		}
		if (message instanceof NewState state) {
			return " after " + state.parent() + " commit " + state.commitNumber() + text(state.entries());
		}
		String pages = pageDetail(message);
		if (!pages.isEmpty()) {
			return pages;
		}
		if (message instanceof Forward forward) {
			return " " + describe(forward.message());
		}
		return recoveryDetail(message);
	}

	private static String pageDetail(PeerMessage message) {
		if (message instanceof GetPages get) {
			return " of " + get.checkpoint().viewstamp() + ", request " + get.requestNumber() + " for " + get.pages();
		}
		if (message instanceof NewPages pages) {
			return " of " + pages.checkpoint().viewstamp() + ", " + pages.pages().size() + " pages for request "
					+ pages.requestNumber() + ", " + pages.bytes() + " bytes";
		}
		if (message instanceof NewBase base) {
			return " " + text(base.history());
		}
		if (message instanceof NewCheckpoint checkpoint) {
			return " " + text(checkpoint.checkpoint());
		}
		return (message instanceof CheckpointTaken taken) ? " " + text(taken.checkpoint()) : "";
	}

	private static String text(CheckpointId checkpoint) {
		return checkpoint.viewstamp() + " " + checkpoint.digest().toString().substring(0, 4);
	}

	private static String recoveryDetail(PeerMessage message) {
		if (message instanceof HelloResponse response) {
			return " " + response.status();
		}
		if (message instanceof IncarnationResponse response) {
			return " cv " + response.crashVector();
		}
		if (message instanceof Recovery recovery) {
			return " cv " + recovery.crashVector();
		}
		if (message instanceof RecoveryResponse response) {
			return " cv " + response.crashVector() + " commit " + response.commitNumber()
					+ ((response.history() != null) ? " " + text(response.history()) : "");
		}
		if (message instanceof StartEpoch start) {
			return " " + text(start.membership()) + " " + text(start.history());
		}
		return (message instanceof EpochStarted started && started.checked()) ? " checked" : "";
	}

	private static String text(Membership membership) {
		return "e" + membership.epoch() + " of "
				+ membership.configuration().members().stream().map((member) -> member.memberId()).toList()
				+ (membership.standbys().isEmpty() ? ""
						: " standbys " + membership.standbys().stream().map((standby) -> standby.memberId()).toList());
	}

	private static String clientDetail(Message message) {
		if (message instanceof Request request) {
			return String.format("[%s s%d n%d a%d #%d %s %s]", shortId(request.client().getMostSignificantBits()),
					request.session(), request.requestNumber(), request.acknowledged(), request.attempt(),
					request.operation(), text(request.payload()));
		}
		if (message instanceof Reply reply) {
			return String.format("[%s n%d %s %s]", shortId(reply.client().getMostSignificantBits()),
					reply.requestNumber(), reply.viewstamp(), reply.outcome());
		}
		if (message instanceof Refused refused) {
			return "[n" + refused.requestNumber() + " #" + refused.attempt() + " " + refused.reason() + "]";
		}
		if (message instanceof QueryRequest query) {
			return "[q" + query.queryNumber() + " " + query.consistency() + " " + text(query.payload()) + "]";
		}
		if (message instanceof QueryReply reply) {
			return "[q" + reply.queryNumber() + " op " + reply.opNumber() + " " + text(reply.result()) + "]";
		}
		if (message instanceof QueryRefused refused) {
			return "[q" + refused.queryNumber() + " " + refused.reason() + "]";
		}
		if (message instanceof QueryInProgress query) {
			return "[q" + query.queryNumber() + "]";
		}
		if (message instanceof PrimaryLocation location) {
			return "[v" + location.view() + " primary " + location.primary() + "]";
		}
		if (message instanceof Join join) {
			return "[" + join.address() + "]";
		}
		if (message instanceof GroupFound found) {
			return "[" + text(found.location().membership()) + "]";
		}
		if (message instanceof OperatorRequest request) {
			return "[#" + request.number() + " " + request.command() + " ends e" + request.expectedEpoch() + " "
					+ request.members() + "]";
		}
		if (message instanceof OperatorReply reply) {
			return "[#" + reply.number() + " " + reply.outcome() + " " + reply.message() + "]";
		}
		return "";
	}

	private static String text(History history) {
		StringBuilder text = new StringBuilder("log");
		for (History.Run run : history.runs()) {
			text.append(" v").append(run.view()).append(" to op ").append(run.lastOpNumber());
		}
		return text.toString();
	}

	private static String text(List<Entry> entries) {
		StringBuilder text = new StringBuilder();
		for (Entry entry : entries) {
			text.append(' ').append(entry.viewstamp()).append(' ').append(entry.operation().name().charAt(0));
		}
		return text.toString();
	}

	private static String text(byte[] payload) {
		String text = new String(payload, StandardCharsets.UTF_8);
		return (text.length() <= 40) ? text : text.substring(0, 40) + "(" + text.length() + ")";
	}

	private static String shortId(long bits) {
		return String.format("%04x", bits >>> 48);
	}

}
