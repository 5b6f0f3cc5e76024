package dev.viewstamped.benchmark.locks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.benchmark.Parent;
import dev.viewstamped.benchmark.Settings;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/**
 * One server of a ZooKeeper ensemble.
 */
public final class ZooKeeperReplica {

	private ZooKeeperReplica() {
	}

	/**
	 * Start a server.
	 * @param args the server ID
	 * @throws IOException if its files cannot be written
	 */
	public static void main(String[] args) throws IOException {
		Parent.follow();
		int id = Integer.parseInt(args[0]);
		Path data = Files.createDirectories(Settings.data().resolve("member-" + id));
		Files.writeString(data.resolve("myid"), Integer.toString(id));
		int replicas = Settings.replicas();
		List<String> settings = List.of("dataDir=" + data, "clientPort=" + Settings.port(id), "tickTime=2000",
				"initLimit=10", "syncLimit=5", "maxClientCnxns=0", "admin.enableServer=false");
		Stream<String> servers = IntStream.range(0, replicas)
			.mapToObj((other) -> "server.%d=127.0.0.1:%d:%d".formatted(other, Settings.port(replicas + other),
					Settings.port(2 * replicas + other)));
		Path file = Files.write(data.resolve("zoo.cfg"), Stream.concat(settings.stream(), servers).toList());
		QuorumPeerMain.main(new String[] { file.toString() });
	}

}
