package dev.viewstamped.benchmark.jgroups;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import dev.viewstamped.benchmark.Parent;
import dev.viewstamped.benchmark.Settings;
import dev.viewstamped.benchmark.Store;
import dev.viewstamped.benchmark.edge.EdgeServer;
import org.jgroups.JChannel;
import org.jgroups.raft.RaftHandle;

/**
 * A jgroups-raft member behind an {@link EdgeServer}.
 */
public final class RaftReplica {

	private static final int FIRST_PEER_PORT = 10;

	private RaftReplica() {
	}

	/**
	 * Start a member.
	 * @param args the member ID, optionally followed by {@code json}
	 * @throws Exception if it cannot join the cluster
	 */
	public static void main(String[] args) throws Exception {
		Parent.follow();
		int id = Integer.parseInt(args[0]);
		System.setProperty("peer.port", Integer.toString(Settings.port(FIRST_PEER_PORT + id)));
		System.setProperty("peer.hosts",
				"127.0.0.1[%d],127.0.0.1[%d],127.0.0.1[%d]".formatted(Settings.port(FIRST_PEER_PORT),
						Settings.port(FIRST_PEER_PORT + 1), Settings.port(FIRST_PEER_PORT + 2)));
		System.setProperty("peer.data", Settings.data().toString());
		JChannel channel = new JChannel("jgroups-raft.xml").name(args[0]);
		boolean json = List.of(args).contains("json");
		RaftHandle raft = new RaftHandle(channel, json ? new JsonMachine() : new StoreMachine());
		Function<byte[], Long> version = json ? JsonMachine::version : Store::version;
		raft.raftId(args[0]);
		channel.connect("benchmark");
		EdgeServer.start(Settings.port(id), (command) -> set(raft, command, version));
	}

	private static CompletableFuture<Long> set(RaftHandle raft, byte[] command, Function<byte[], Long> version) {
		if (!raft.isLeader()) {
			return CompletableFuture.completedFuture(EdgeServer.CANNOT_SERVE);
		}
		try {
			return raft.setAsync(command, 0, command.length).thenApply(version);
		}
		catch (Exception ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

}
