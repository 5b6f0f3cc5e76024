package dev.viewstamped.benchmark.etcd;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.benchmark.Program;
import dev.viewstamped.benchmark.Settings;

/**
 * An etcd member with the default settings, with which it syncs its log before it
 * acknowledges.
 */
public final class EtcdReplica {

	private static final int FIRST_PEER_PORT = 10;

	private EtcdReplica() {
	}

	static String clientUrl(int id) {
		return "http://" + Settings.address(id);
	}

	private static String peerUrl(int id) {
		return "http://" + Settings.address(FIRST_PEER_PORT + id);
	}

	/**
	 * Start a member.
	 * @param args the member ID
	 * @throws Exception if the member cannot be started, or exits
	 */
	public static void main(String[] args) throws Exception {
		int id = Integer.parseInt(args[0]);
		String members = IntStream.range(0, Settings.REPLICAS)
			.mapToObj((member) -> "n" + member + "=" + peerUrl(member))
			.collect(Collectors.joining(","));
		Program.run("etcd", "--name=n" + id, "--data-dir=" + Settings.data().resolve("member-" + id),
				"--listen-client-urls=" + clientUrl(id), "--advertise-client-urls=" + clientUrl(id),
				"--listen-peer-urls=" + peerUrl(id), "--initial-advertise-peer-urls=" + peerUrl(id),
				"--initial-cluster=" + members, "--logger=zap", "--log-level=error");
	}

}
