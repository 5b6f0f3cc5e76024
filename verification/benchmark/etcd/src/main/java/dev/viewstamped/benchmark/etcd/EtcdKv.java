package dev.viewstamped.benchmark.etcd;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import dev.viewstamped.benchmark.Kv;
import dev.viewstamped.benchmark.Operation;
import dev.viewstamped.benchmark.Settings;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.etcd.jetcd.options.PutOption;

/**
 * jetcd clients with one connection to the leader each, so that no put is forwarded. The
 * lanes are spread over the clients.
 */
public final class EtcdKv implements Kv {

	private static final PutOption PREVIOUS = PutOption.builder().withPrevKV().build();

	private static final int STATUS_SECONDS = 5;

	private List<Client> clients = List.of();

	/**
	 * Create an unconnected client.
	 * @param lanes the number of lanes
	 */
	public EtcdKv(int lanes) {
	}

	@Override
	public void connect() throws Exception {
		String leader = leader();
		close();
		this.clients = Stream.generate(() -> Client.builder().endpoints(leader).build())
			.limit(Settings.CONNECTIONS)
			.toList();
	}

	private static String leader() throws Exception {
		for (int id = 0; id < Settings.REPLICAS; id++) {
			String url = EtcdReplica.clientUrl(id);
			try (Client client = Client.builder().endpoints(url).build()) {
				StatusResponse status = client.getMaintenanceClient()
					.statusMember(url)
					.get(STATUS_SECONDS, TimeUnit.SECONDS);
				if (status.getLeader() == status.getHeader().getMemberId()) {
					return url;
				}
			}
		}
		throw new IllegalStateException("No member is the leader");
	}

	@Override
	public CompletableFuture<Long> put(Operation operation) {
		return this.clients.get(operation.lane() % this.clients.size())
			.getKVClient()
			.put(ByteSequence.from(operation.keyBytes()), ByteSequence.from(operation.valueBytes()), PREVIOUS)
			.thenApply((reply) -> reply.hasPrevKv() ? reply.getPrevKv().getVersion() : 0);
	}

	@Override
	public boolean isReusable() {
		return true;
	}

	@Override
	public void close() {
		this.clients.forEach(Client::close);
	}

}
