package dev.viewstamped.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.EventsMissed;
import dev.viewstamped.FreePorts;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.ThreeApplicationsTests.Append;
import dev.viewstamped.autoconfigure.ThreeApplicationsTests.Application;
import dev.viewstamped.autoconfigure.ThreeApplicationsTests.Read;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.runtime.VrNode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Integration tests in which applications with real web servers join a group and become
 * members.
 */
@Tag("slow")
@Timeout(240)
@Tag("thorough")
class JoinGroupTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private final Map<Integer, ConfigurableApplicationContext> running = new HashMap<>();

	@TempDir
	private Path directory;

	private List<Integer> ports = List.of();

	private String mode = "memory";

	@BeforeEach
	void findPorts() throws IOException {
		int first = FreePorts.find(17_000, 6);
		this.ports = IntStream.range(first, first + 6).boxed().toList();
	}

	@AfterEach
	void close() {
		this.running.values().forEach(ConfigurableApplicationContext::close);
	}

	@ParameterizedTest
	@MethodSource("dev.viewstamped.Thoroughness#storageModes")
	@ExtendWith(OutputCaptureExtension.class)
	void newReplicaBecomesMemberAndTheReplacedOneRetires(String storage, CapturedOutput output) throws IOException {
		this.mode = storage;
		IntStream.range(0, 3).forEach(this::startInitialMember);
		IntStream.range(0, 3).forEach(this::awaitAvailable);
		assertThat(vr(0).execute(new Append("a"))).isEqualTo("a");

		startJoiningReplica(3);
		Awaitility.await()
			.atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(replica(3).memberId()).as(report(3)).isEqualTo(3));
		assertThat(replica(3).role()).isEqualTo(Role.NONE);
		assertThat(node(3).report().condition()).isNotNull();
		assertThat(vr(3).execute(new Append("b"))).isEqualTo("ab");
		String awaited = messageThatTheManualAwaits();
		Awaitility.await("the new replica logs '" + awaited + "'")
			.atMost(TIMEOUT)
			.until(() -> output.getOut().lines().anyMatch((it) -> it.contains("Member 3 ") && it.contains(awaited)));

		OperatorReply reply = reconfigure(3, 0, 1, 2, 3);
		assertThat(reply.outcome()).as(reply.message()).isEqualTo(OperatorReply.Outcome.ACCEPTED);
		IntStream.range(1, 4).forEach(this::awaitAvailable);
		assertThat(replica(3).configuration().epoch()).isEqualTo(1);
		assertThat(replica(3).configuration().members()).extracting(Member::memberId).containsExactly(1, 2, 3);
		Awaitility.await()
			.atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(replica(0).status()).as(report(0)).isEqualTo(Status.RETIRED));
		Awaitility.await("EventsMissed at the retired replica").atMost(TIMEOUT).until(() -> isDetached(0));
		assertThat(IntStream.range(1, 4)).noneMatch(this::isDetached);
		stop(0);
		assertThat(executeWithRetry(3, "c")).startsWith("abc");

		stop(3);
		startJoiningReplica(3);
		awaitAvailable(3);
		assertThat(replica(3).memberId()).isEqualTo(3);
		assertThat(vr(3).query(new Read())).startsWith("abc");
	}

	/**
	 * The restarted member has no state, and its properties still list it as the only
	 * member.
	 */
	@Test
	void restartedInitialMemberRejoinsGroupThatHasGrown() {
		start(0, "--vr.members=" + address(0));
		awaitAvailable(0);
		assertThat(vr(0).execute(new Append("a"))).isEqualTo("a");
		start(1, "--vr.join=" + address(0));
		start(2, "--vr.join=" + address(0));
		Awaitility.await()
			.atMost(TIMEOUT)
			.untilAsserted(
					() -> assertThat(reconfigure(0, 0, 0, 1, 2).outcome()).isEqualTo(OperatorReply.Outcome.ACCEPTED));
		awaitAvailable(1);
		awaitAvailable(2);

		stop(0);
		assertThat(executeWithRetry(1, "b")).startsWith("ab");
		start(0, "--vr.members=" + address(0));
		awaitAvailable(0);
		assertThat(replica(0).configuration().size()).as(report(0)).isEqualTo(3);
		assertThat(vr(0).query(new Read())).startsWith("ab");
	}

	@ParameterizedTest
	@ValueSource(strings = { "memory", "durable" })
	void listOfTheCurrentMembersIsRolledOutInAnyOrder(String storage) {
		this.mode = storage;
		IntStream.range(0, 3).forEach(this::startInitialMember);
		IntStream.range(0, 3).forEach(this::awaitAvailable);
		vr(0).execute(new Append("a"));
		rollOut(0, 2, 1);
		startJoiningReplica(3);
		Awaitility.await()
			.atMost(TIMEOUT)
			.untilAsserted(
					() -> assertThat(reconfigure(0, 0, 0, 2, 3).outcome()).isEqualTo(OperatorReply.Outcome.ACCEPTED));
		awaitAvailable(3);
		stop(1);
		rollOut(3, 0, 2);
		// Now no replica has a list whose positions are the IDs
		rollOut(0, 2, 3);
	}

	/** Restart the members one at a time, with a list in the given order. */
	private void rollOut(int... members) {
		String list = IntStream.of(members).mapToObj(this::address).collect(Collectors.joining(","));
		for (int index : members) {
			stop(index);
			start(index, "--vr.members=" + list);
			IntStream.of(members).forEach(this::awaitAvailable);
			assertThat(replica(index).memberId()).isEqualTo(index);
			assertThat(executeWithRetry(index, "b")).startsWith("ab");
			Awaitility.await()
				.atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(replica(index).quorum().reachable()).as(report(index)).isEqualTo(3));
		}
	}

	private OperatorReply reconfigure(int at, long expectedEpoch, int... members) {
		List<String> addresses = IntStream.of(members).mapToObj(this::address).toList();
		return node(at).operate(OperatorCommand.RECONFIGURE, expectedEpoch, addresses, TIMEOUT).join();
	}

	private String executeWithRetry(int at, String text) {
		return Awaitility.await()
			.atMost(TIMEOUT)
			.ignoreExceptionsInstanceOf(VrException.class)
			.until(() -> vr(at).execute(new Append(text)), Objects::nonNull);
	}

	private void awaitAvailable(int index) {
		Awaitility.await()
			.atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(replica(index).available()).as(report(index)).isTrue());
	}

	private boolean isDetached(int index) {
		return context(index).getBean(Cache.class).detached;
	}

	private String report(int index) {
		return index + ": " + node(index).report();
	}

	private ReplicaReport replica(int index) {
		return Objects.requireNonNull(node(index).report().replica());
	}

	private VrNode node(int index) {
		return context(index).getBean(VrNode.class);
	}

	private VrOperations vr(int index) {
		return context(index).getBean(VrOperations.class);
	}

	private ConfigurableApplicationContext context(int index) {
		return Objects.requireNonNull(this.running.get(index));
	}

	private static String messageThatTheManualAwaits() throws IOException {
		Matcher step = Pattern.compile("the new replica logs `(.+?)`")
			.matcher(Files.readString(Path.of("../docs/operations/members.md")));
		assertThat(step.find()).as("the manual's step that waits for the new replica").isTrue();
		return step.group(1);
	}

	private String address(int index) {
		return "localhost:" + this.ports.get(index);
	}

	private String first() {
		return address(0) + "," + address(1) + "," + address(2);
	}

	private void startInitialMember(int index) {
		start(index, "--vr.members=" + first());
	}

	private void startJoiningReplica(int index) {
		start(index, "--vr.join=" + first());
	}

	private void start(int index, String arg) {
		this.running.put(index, new SpringApplicationBuilder(Application.class, Cache.class)
			.web(WebApplicationType.SERVLET)
			.properties("spring.jmx.enabled=false", "vr.transport.secret=hush-hush-hush-hush", "vr.group=test",
					"vr.timing.request-timeout=10s", "vr.drain.timeout=2s", "spring.main.banner-mode=off",
					"vr.storage.mode=" + this.mode, "vr.storage.directory=" + this.directory.resolve("place-" + index))
			.run("--server.port=" + this.ports.get(index), arg));
	}

	private void stop(int index) {
		context(index).close();
		this.running.remove(index);
	}

	static class Cache {

		private volatile boolean detached;

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void on(EventsMissed missed) {
			this.detached |= missed.opNumber() == Long.MAX_VALUE;
		}

	}

}
