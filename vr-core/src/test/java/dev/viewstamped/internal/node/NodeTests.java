package dev.viewstamped.internal.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import dev.viewstamped.internal.node.NodeState.AwaitingRepair;
import dev.viewstamped.internal.node.NodeState.Created;
import dev.viewstamped.internal.node.NodeState.Discovering;
import dev.viewstamped.internal.node.NodeState.Joining;
import dev.viewstamped.internal.node.NodeState.Running;
import dev.viewstamped.internal.node.NodeState.Stopped;
import dev.viewstamped.internal.node.NodeState.Suspended;
import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.discovery.Action;
import dev.viewstamped.internal.protocol.handshake.Identity;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.Checkpointing;
import dev.viewstamped.internal.protocol.replica.EchoService;
import dev.viewstamped.internal.protocol.replica.Entries;
import dev.viewstamped.internal.protocol.replica.LoneReplica;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.SettableTime;
import dev.viewstamped.internal.protocol.replica.options.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Bootstrap;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.OnStateLoss;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Peers;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.StartOptions;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.GroupFacts;
import dev.viewstamped.internal.storage.StorageDirectory;
import dev.viewstamped.internal.storage.StorageIdentity;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link Node}, with a group of one. Each row has a node, an input, the next
 * state, and what the node asks of its host.
 */
class NodeTests {

	private static final UUID ID = new UUID(1, 1);

	private static final GroupFacts FACTS = new GroupFacts(ID, 0, 0);

	private static final Configuration ALONE = new Configuration(0, List.of(new Member(0, "a")));

	private static final Consumer<Node> FORM = (node) -> node.follow(new Action.Form(ALONE, 0));

	private static final Consumer<Node> JOIN = (node) -> node.follow(new Action.Join(ID, List.of("x")));

	private static final Consumer<Node> WAIT = (node) -> node.follow(new Action.Wait(Condition.Discovering.STARTED));

	private static final Consumer<Node> YIELD = (node) -> node.follow(new Action.Yield(
			new Condition.Yielded(new GroupFacts.Pair(FACTS, FACTS), List.of(), Condition.Yielded.Reason.YOUNGER)));

	private static final Consumer<Node> RESUME = (node) -> node.follow(new Action.Resume());

	private static final Consumer<Node> DIVERGE = (node) -> node.stop(new Condition.LogMismatch(0, 1));

	private static final Consumer<Node> FAIL = (node) -> node.stop(new Condition.DiskFailed("full", null));

	// @formatter:off
	static final List<Row> ROWS = List.of(
		new Row(listed(0),                                   Node::start,  Running.class,        "open"),
		new Row(listed(Node.NO_MEMBER),                      Node::start,  Joining.class,        "connect"),
		new Row(listed(0).after(Node::start).after(DIVERGE), Node::repair, Running.class,        "REPAIRED reset open"),
		new Row(discovering(),                               WAIT,         Discovering.class,    ""),
		new Row(discovering(),                               FAIL,         Discovering.class,    ""),
		new Row(discovering(),                               JOIN,         Joining.class,        "connect"),
		new Row(discovering(),                               FORM,         Running.class,        "id=0 open"),
		new Row(discovering().after(JOIN),                   JOIN,         Joining.class,        "disconnect connect"),
		new Row(discovering().after(JOIN),                   WAIT,         Discovering.class,    "disconnect"),
		new Row(running(),                                   Node::repair, Running.class,        ""),
		new Row(running(),                                   JOIN,         Joining.class,        "REDIRECTED close reset id=-1 connect"),
		new Row(running(),                                   WAIT,         Discovering.class,    "REDIRECTED close reset id=-1"),
		new Row(running(),                                   YIELD,        Suspended.class,      "reset"),
		new Row(discovering(OnStateLoss.WAIT).after(FORM),   YIELD,        AwaitingRepair.class, "close reset"),
		new Row(running(),                                   DIVERGE,      AwaitingRepair.class, "close reset"),
		new Row(running(),                                   FAIL,         Stopped.class,        ""),
		new Row(running().after(YIELD),                      YIELD,        Suspended.class,      ""),
		new Row(running().after(YIELD),                      RESUME,       Running.class,        "reset"),
		new Row(running().after(YIELD),                      Node::repair, Discovering.class,    "REPAIRED close reset id=-1"),
		new Row(running().after(YIELD),                      FAIL,         Stopped.class,        ""),
		new Row(running().after(DIVERGE),                    RESUME,       AwaitingRepair.class, ""),
		new Row(running().after(DIVERGE),                    Node::repair, Discovering.class,    "REPAIRED reset id=-1"),
		new Row(running().after(DIVERGE),                    FAIL,         Stopped.class,        ""),
		new Row(running().after(FAIL),                       Node::repair, Stopped.class,        ""));
	// @formatter:on

	@ParameterizedTest
	@FieldSource("ROWS")
	void inputLeadsToState(Row row) {
		Host host = row.host().after(row.input());
		assertThat(host.node.state()).isInstanceOf(row.next());
		assertThat(String.join(" ", host.calls)).isEqualTo(row.calls());
	}

	@Test
	void transitionOutsideTheTableFails() {
		assertThatIllegalStateException().isThrownBy(() -> running().after(FAIL).after(JOIN))
			.withMessageContaining("cannot go from Stopped");
	}

	@Test
	void documentationDrawsTheTable() throws IOException {
		String diagram = NodeState.EDGES.stream()
			.map((edge) -> "    %s --> %s: %s".formatted(
					(edge.from() == Created.class) ? "[*]" : edge.from().getSimpleName(), edge.to().getSimpleName(),
					edge.cause()))
			.collect(Collectors.joining("\n", "stateDiagram-v2\n", "\n```"));
		assertThat(String.join("\n", Files.readAllLines(Path.of("../docs/internals/architecture.md"))))
			.contains(diagram);
	}

	private static Host listed(int memberId) {
		return new Host(memberId, PolicySettings.LISTED);
	}

	private static Host discovering(OnStateLoss onStateLoss) {
		return new Host(Node.NO_MEMBER,
				PolicySettings.resolve(Peers.DISCOVERED, false, Bootstrap.AUTO, onStateLoss, null, false))
			.after(Node::start);
	}

	private static Host discovering() {
		return discovering(OnStateLoss.CONTINUE);
	}

	private static Host running() {
		return discovering().after(FORM);
	}

	record Row(Host host, Consumer<Node> input, Class<? extends NodeState> next, String calls) {
	}

	/** A process in memory mode that reaches no other. */
	static final class Host implements NodeHost, NodeDisk, ClientNetwork {

		private final List<String> calls = new ArrayList<>();

		private final Node node;

		Host(int memberId, PolicySettings policy) {
			boolean discovers = policy.peers() == Peers.DISCOVERED;
			ReplicaOptions options = Entries.options(0)
				.withStart(new StartOptions(0, ID, ALONE, true))
				.withPolicy(policy)
				.withAutopilot(discovers ? new AutopilotOptions(3, 1, 1, "", null, null) : null);
			this.node = new Node(options,
					IdentitySource.of(options, memberId, memberId == Node.NO_MEMBER,
							discovers ? new NodeDiscovery(options, ID) : null, new NodeStorage("test", this)),
					this, new SettableTime(), new Random(1));
		}

		Host after(Consumer<Node> input) {
			this.calls.clear();
			input.accept(this.node);
			this.node.proceed();
			return this;
		}

		@Override
		public String address() {
			return "a";
		}

		@Override
		public void assumeIdentity(int memberId, UUID processId) {
			this.calls.add("id=" + memberId);
		}

		@Override
		public void setGroup(Identity.Group group) {
		}

		@Override
		public void setPeers(List<Member> peers) {
		}

		@Override
		public void resetConnections() {
			this.calls.add("reset");
		}

		@Override
		public ClientNetwork connect(List<String> discovered) {
			this.calls.add("connect");
			return this;
		}

		@Override
		public void disconnect() {
			this.calls.add("disconnect");
		}

		@Override
		public Replica openReplica(ReplicaOptions options, Storage storage) {
			this.calls.add("open");
			return new Replica(options, new LoneReplica(0), new SettableTime(), new Random(1), new EchoService() {
			}, Checkpointing.directExecutor(), storage);
		}

		@Override
		public void closeReplica() {
			this.calls.add("close");
		}

		@Override
		public void onLeaving(IncarnationEnd transition) {
			this.calls.add(transition.name());
		}

		@Override
		public void onEntered(NodeState.Edge edge) {
		}

		@Override
		public @Nullable StorageDirectory directory() {
			return null;
		}

		@Override
		public Storage open(StorageIdentity identity, boolean replacing) {
			return Storage.NONE;
		}

		@Override
		public void close() {
		}

		@Override
		public int targets() {
			return 0;
		}

		@Override
		public boolean isConnected(int target) {
			return false;
		}

		@Override
		public int memberId(int target) {
			return -1;
		}

		@Override
		public boolean send(int target, ClientMessage message) {
			return false;
		}

	}

}
