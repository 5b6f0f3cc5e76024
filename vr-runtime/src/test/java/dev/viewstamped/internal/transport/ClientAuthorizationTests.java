package dev.viewstamped.internal.transport;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.ConditionMessages;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.LocateGroup;
import dev.viewstamped.internal.protocol.message.LocatePrimary;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.thread.GroupThreads;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for which operations a client may perform and which require the members' secret.
 */
@Tag("slow")
class ClientAuthorizationTests {

	private static final UUID CLIENT = UUID.randomUUID();

	private static final String MEMBER_SECRET = "of members";

	private static final String CLIENT_SECRET = "of clients";

	private final Ports ports = new Ports(2);

	private final List<AutoCloseable> resources = new ArrayList<>();

	private TransportNode member;

	@BeforeEach
	void startMember() {
		this.member = new TransportNode(settings(0, MEMBER_SECRET, CLIENT_SECRET), this.ports);
		this.resources.add(this.member);
		this.ports.set(0, this.member.port);
		this.member.transport.start();
	}

	@AfterEach
	void closeAll() throws Exception {
		for (AutoCloseable resource : this.resources) {
			resource.close();
		}
	}

	@Test
	void clientSecretAllowsClientRequestsButNotOperatorRequests() {
		ClientTransport client = client(null, CLIENT_SECRET);
		send(client, new LocatePrimary(CLIENT));
		eventually().until(() -> this.member.clientMessages.size() == 1);
		for (OperatorCommand command : OperatorCommand.values()) {
			assertThatRefused(client, new OperatorRequest(CLIENT, 1, command, 0, List.of()));
		}
		assertThatRefused(client, new Join(CLIENT, "localhost:1", UUID.randomUUID(), Join.NO_PROCESS, false));
		assertThat(this.member.clientMessages).hasSize(1);
	}

	@Test
	void clientSecretDoesNotAuthenticateMember() {
		TransportNode other = new TransportNode(settings(1, CLIENT_SECRET, CLIENT_SECRET), this.ports);
		this.resources.add(other);
		this.ports.set(1, other.port);
		other.transport.start();
		ClientTransport newcomer = newcomer(CLIENT_SECRET);
		eventually().until(() -> isUnauthorized(other.transport.condition()));
		eventually().until(() -> isUnauthorized(newcomer.condition()));
		assertThat(this.member.transport.connections().get(0).connected()).isFalse();
	}

	@Test
	void memberSecretDoesNotAuthenticateClientWhenClientSecretIsSet() {
		ClientTransport client = client(MEMBER_SECRET, MEMBER_SECRET);
		eventually().until(() -> isUnauthorized(client.condition()));
		assertThat(client.condition()).isNotNull()
			.extracting(ConditionMessages::of)
			.asString()
			.contains("vr.client.secret");
	}

	@Test
	void joiningReplicaMayOnlyLocateAndJoinGroup() {
		ClientTransport newcomer = newcomer(MEMBER_SECRET);
		Join join = new Join(CLIENT, "localhost:1", UUID.randomUUID(), Join.NO_PROCESS, false);
		send(newcomer, new LocateGroup(CLIENT));
		send(newcomer, join);
		eventually().until(() -> this.member.clientMessages.size() == 2);
		assertThatRefused(newcomer, new LocatePrimary(CLIENT));
		assertThat(this.member.clientMessages).hasSize(2);
	}

	private void assertThatRefused(ClientTransport client, ClientMessage message) {
		long before = this.member.transport.counters().malformed();
		send(client, message);
		eventually().until(() -> this.member.transport.counters().malformed() == before + 1);
	}

	private static void send(ClientTransport client, ClientMessage message) {
		eventually().until(() -> client.isConnected(0));
		assertThat(client.send(0, message)).isTrue();
		client.flush();
	}

	private static boolean isUnauthorized(@Nullable Condition condition) {
		return condition != null && condition.code() == Code.UNAUTHORIZED;
	}

	private ClientTransport client(@Nullable String secret, String clientSecret) {
		return started(new ClientTransport(settings(TransportSettings.NO_MEMBER, secret, clientSecret), this.ports,
				new Listener(), SocketLoop.SELECTOR, new SecureRandom(), System::nanoTime, new GroupThreads()));
	}

	private ClientTransport newcomer(String secret) {
		return started(
				ClientTransport.ofJoiningReplica(settings(TransportSettings.NO_MEMBER, secret, secret), this.ports,
						new Listener(), SocketLoop.SELECTOR, new SecureRandom(), System::nanoTime, new GroupThreads()));
	}

	private ClientTransport started(ClientTransport client) {
		this.resources.add(client);
		client.start();
		return client;
	}

	private static TransportSettings settings(int memberId, @Nullable String secret, String clientSecret) {
		return new TransportSettings("test", memberId, UUID.randomUUID(), 2, new SharedSecret(secret),
				new SharedSecret(clientSecret), null, 1 << 20, 1 << 22, Duration.ofSeconds(2));
	}

	private static ConditionFactory eventually() {
		return Awaitility.await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(20));
	}

	private static final class Listener implements ClientTransportListener {

		@Override
		public boolean onMessage(int target, ClientMessage message) {
			return true;
		}

	}

}
