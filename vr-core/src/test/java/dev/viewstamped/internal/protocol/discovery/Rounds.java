package dev.viewstamped.internal.protocol.discovery;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.options.AutopilotOptions;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Bootstrap;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.OnStateLoss;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Peers;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

/**
 * Rounds of discovery at the instance "a", one a second. The test says what each address
 * answers. DNS lists all of them, and the settings are the defaults of memory mode.
 */
final class Rounds {

	private AutopilotOptions autopilot = new AutopilotOptions(3, 0, 20_000_000_000L, "", null, null);

	private PolicySettings settings;

	private final Map<String, Supplier<ProbeResult>> answers = new TreeMap<>();

	private DiscoveryMemory memory = DiscoveryMemory.of(ProcessHistory.EMPTY);

	private LocalState local = new LocalState(true, null, -1, null, List.of(), false, null);

	private UnaryOperator<Round> platform = UnaryOperator.identity();

	private @Nullable Decision decision;

	private long nowNanos;

	Rounds(Bootstrap bootstrap, @Nullable OnStateLoss onStateLoss, @Nullable Integer minInstances) {
		this(false, bootstrap, onStateLoss, minInstances);
	}

	Rounds(boolean durable, Bootstrap bootstrap, @Nullable OnStateLoss onStateLoss, @Nullable Integer minInstances) {
		this.settings = PolicySettings.resolve(Peers.DISCOVERED, durable, bootstrap, onStateLoss, minInstances, false);
		beside("a");
	}

	/** Let instances without state agree with this one's plan. */
	Rounds beside(String... addresses) {
		Stream.of(addresses).forEach((address) -> agreeing(address, false, null));
		return this;
	}

	Rounds agreeing(String address, boolean hasMemberId, @Nullable Viewstamp retained) {
		this.answers.put(address, () -> new ProbeResult.NoGroup(address, new UUID(0, 0), hasMemberId, false, false,
				this.memory.plan(), "", retained));
		return this;
	}

	Rounds sees(String address, ProbeResult result) {
		this.answers.put(address, () -> result);
		return this;
	}

	Rounds sees(String address, GroupSummary group) {
		return sees(address, new ProbeResult.InGroup(address, 1, group));
	}

	Rounds drops(String address) {
		this.answers.remove(address);
		return this;
	}

	Rounds withUsedDirectory(UUID groupId) {
		this.memory = this.memory.withUsedDirectory(groupId);
		return this;
	}

	/** Have the directory of member 0, without running it. */
	Rounds resuming(GroupSummary group) {
		this.local = new LocalState(false, null, 0, group, List.of(), false, null);
		return withUsedDirectory(group.id()).sees("a", group);
	}

	/** Set the bootstrap date. The rounds begin on 1 January 1970 at midnight in UTC. */
	Rounds on(String date) {
		this.settings = this.settings.withBootstrapDate(LocalDate.parse(date));
		return this;
	}

	Rounds afterHours(int hours) {
		this.nowNanos += TimeUnit.HOURS.toNanos(hours);
		return this;
	}

	Rounds withoutVolume() {
		this.autopilot = new AutopilotOptions(3, 0, 0, "", "tmpfs", null);
		return this;
	}

	/** Hold a state that may do without its latest commands. */
	Rounds expendable() {
		this.local = new LocalState(this.local.waiting(), this.local.report(), this.local.memberId(),
				this.local.group(), List.of(), true, null);
		return this;
	}

	Rounds withRecordedGroup() {
		this.platform = (round) -> PlatformRules.withInstances(round, round.answer(), Map.of(), true);
		return this;
	}

	/** Let the platform omit an address that still answers. */
	Rounds unlisted(String address) {
		this.platform = (round) -> PlatformRules.withInstances(round,
				round.answer().stream().filter((it) -> !it.equals(address)).toList(), Map.of(), true);
		return this;
	}

	Rounds withFailedLookup() {
		this.platform = (round) -> PlatformRules.withProblem(round, "down");
		return this;
	}

	Rounds joining() {
		this.local = new LocalState(false, null, -1, null, List.of(), false, null);
		return this;
	}

	/** Run member 0, which has state if it has a group. */
	Rounds running(@Nullable GroupSummary group, @Nullable Condition condition) {
		ReplicaReport report = new ReplicaReport(Header.NO_GROUP, 0, Role.NONE, Status.RECOVERING, 0, 0, 0, 0, 0,
				new Configuration(0, List.of(new Member(0, "a"))), new QuorumReport(1, 0), condition, List.of(),
				ReplicaStatistics.NONE, false);
		this.local = new LocalState(false, report, 0, group, List.of(), false, null);
		return (group != null) ? sees("a", group) : this;
	}

	/** Begin to stop, some time after the latest round. */
	Rounds stoppingAfter(long millis) {
		return stopping(new LocalState.Shutdown(this.nowNanos + millis * 1_000_000, false));
	}

	Rounds stoppingAsFounder() {
		return stopping(new LocalState.Shutdown(this.nowNanos, true));
	}

	private Rounds stopping(LocalState.Shutdown shutdown) {
		this.local = new LocalState(false, this.local.report(), this.local.memberId(), this.local.group(), List.of(),
				false, shutdown);
		return this;
	}

	Rounds rounds(int count) {
		for (int i = 0; i < count; i++) {
			List<String> answer = List.copyOf(this.answers.keySet());
			this.memory = this.memory.afterLookup("", answer, this.local);
			Map<String, ProbeResult> results = new TreeMap<>();
			this.answers.forEach((address, result) -> results.put(address, result.get()));
			Round round = this.platform.apply(new Round(this.nowNanos, answer, null, "a", results));
			this.nowNanos += 1_000_000_000L;
			Observations seen = new Observations(this.settings, this.autopilot, round, this.local, this.nowNanos,
					this.nowNanos);
			this.memory = Discoverer.remember(this.memory, seen);
			this.decision = Discoverer.decide(this.memory, seen);
			this.memory = this.memory.afterAction(this.decision.action(), this.nowNanos);
		}
		return this;
	}

	Decision decision() {
		return Objects.requireNonNull(this.decision);
	}

	Findings findings() {
		return this.memory.findings();
	}

	Set<String> targets() {
		return Discoverer.targets(this.memory, this.answers.keySet(), this.local, this.settings);
	}

}
