package dev.viewstamped.benchmark.run;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * All available rows, by name.
 */
final class Rows {

	private final Map<String, Row> rows = new LinkedHashMap<>();

	Rows() {
		ours();
		peers();
		faults();
		Stream
			.of(ShopRows.all(), ShopRows.apart(), ShopRows.onDisk(ShopRows.DISK),
					ShopRows.onDisk(ShopRows.NETWORK_DISK))
			.flatMap(List::stream)
			.forEach((row) -> this.rows.put(row.name(), row));
	}

	List<String> names() {
		return List.copyOf(this.rows.keySet());
	}

	Row get(String name) {
		return this.rows.get(name);
	}

	private void ours() {
		ours("client", "ClientKv", "from a process without a replica, one client for all lanes");
		ours("rest", "RestKv",
				"over REST on all replicas, one connection per lane, with a controller that writes the response itself");
		ours("rest-future", "RestKv$Future", "rest, with a controller that returns the future of submit");
		ours("rest-blocking", "RestKv$Blocking", "rest, with a controller that waits in execute");
		ours("client-durable", "ClientKv", "client, with vr.storage.mode=durable")
			.arguments("--vr.storage.mode=durable")
			.onDisk();
		ours("client-listeners", "ClientKv", "client, with 50 event listeners at each replica, and a slow one")
			.arguments("--benchmark.listeners=50");
		ours("client-tls", "ClientKv", "client, with TLS on all connections").tls();
		ours("client-own-port", "ClientKv", "client, with vr.transport.port")
			.arguments("--vr.transport.port=${bench.member-port}", "--server.port=0");
		ours("client-1m", "ClientKv", "client, at random over 1,000,000 keys; heaps of 2 GB").keys(1_000_000)
			.flags("-Xmx2g");
		row("order-record", "ours", "ours.BenchmarkReplica", "orders.OrderKv",
				"client, replacing one of eight lines of an order that is a record");
		row("order-class", "ours", "ours.BenchmarkReplica", "orders.OrderKv$InPlace",
				"order-record, with a mutable class that is changed in place");
	}

	private void peers() {
		row("sofajraft", "sofajraft", "sofajraft.JRaftReplica", "sofajraft.JRaftKv",
				"SOFAJRaft 1.3.15.bugfix; newest 100,000 entries in memory; its RPC client, one connection");
		row("jgroups-raft", "jgroups-raft", "jgroups.RaftReplica", "edge.EdgeKv",
				"jgroups-raft 1.1.4; InMemoryLog, snapshot at 30 MB; no client of its own, so 4 plain TCP connections to the leader");
		row("jgroups-raft-json", "jgroups-raft", "jgroups.RaftReplica", "jgroups.JsonKv",
				"jgroups-raft, with the command and the result through Jackson, and a sorted map of records")
			.arguments("json");
		row("etcd", "etcd", "etcd.EtcdReplica", "etcd.EtcdKv",
				"the installed etcd with its defaults, which sync; jetcd 0.8.7, 4 connections to the leader")
			.needs("etcd", "etcd-server")
			.onDisk();
		row("ratis-durable", "ratis", "ratis.RatisReplica", "ratis.RatisKv",
				"Ratis 3.3.0; gRPC, segmented log that syncs; 4 ordered asynchronous clients")
			.onDisk();
		row("sofajraft-durable", "sofajraft", "sofajraft.JRaftReplica", "sofajraft.JRaftKv",
				"SOFAJRaft 1.3.15.bugfix; RocksDB log, sync=true; its RPC client, one connection")
			.arguments("durable")
			.onDisk();
	}

	private void faults() {
		ours("fault-kill", "ClientKv", "client, and the primary is killed").fault(Fault.KILL);
		ours("fault-freeze", "ClientKv", "client, and the primary gets SIGSTOP").fault(Fault.FREEZE);
		ours("fault-terminate", "ClientKv", "client, and the primary gets SIGTERM").fault(Fault.TERMINATE);
	}

	private Row ours(String name, String kv, String settings) {
		return row(name, "ours", "ours.BenchmarkReplica", "ours." + kv, settings);
	}

	private Row row(String name, String module, String replica, String kv, String settings) {
		Row row = new Row(name, module, replica, kv, settings);
		this.rows.put(name, row);
		return row;
	}

}
