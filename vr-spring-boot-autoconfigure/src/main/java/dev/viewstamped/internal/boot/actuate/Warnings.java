package dev.viewstamped.internal.boot.actuate;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.StateQuota.Usage;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.actuate.MeterContributor;
import dev.viewstamped.internal.spi.actuate.Meters;
import dev.viewstamped.internal.status.TimeWarnings;
import dev.viewstamped.internal.status.VoterWarnings;
import org.jspecify.annotations.Nullable;

/**
 * The one source of the warnings in the health details and of the meter
 * {@code vr.warning}, on which one rule alerts. A warning needs an operator, and ends
 * with its remedy. Anything else that health tells is a note, which has no meter. Neither
 * affects the status, because taking replicas out of service would not help.
 */
public final class Warnings implements MeterContributor {

	private final Map<String, Supplier<Stream<String>>> warnings = new LinkedHashMap<>();

	private final Map<String, Supplier<Stream<String>>> notes = new LinkedHashMap<>();

	/** The kinds that are unknown while the group is unavailable. */
	private final Set<String> kindsOfWork = new HashSet<>();

	private final VrNode node;

	/**
	 * Collect the sources.
	 * @param group the group, or {@code null} if the node is not part of this application
	 */
	public Warnings(VrNode node, @Nullable ReplicaGroup group) {
		this.node = node;
		addReplica();
		if (group != null) {
			group.extensions()
				.forEach((extension) -> extension.warnings()
					.forEach((kind, source) -> this.warnings.put(kind, () -> Stream.ofNullable(source.get()))));
		}
		if (group != null && group.hasFullReplica()) {
			addState(group);
		}
	}

	private void addReplica() {
		this.warnings.put("members", () -> Stream.concat(ofReplica(VoterWarnings::members).get(),
				ofReplica(VoterWarnings::formation).get()));
		this.warnings.put("location", ofReplica(VoterWarnings::location));
		this.warnings.put("quota",
				() -> Stream.ofNullable(this.node.report().replica())
					.map((replica) -> replica.statistics().quota())
					.filter(StateQuota::isEnforced)
					.flatMap((quota) -> quota.usages().stream())
					.filter((usage) -> usage.percent() >= Usage.WARNING_PERCENT)
					.map(Usage::describe));
		this.warnings.put("clock",
				() -> Stream
					.of(TimeWarnings.step(this.node.report().clock()), TimeWarnings.ahead(this.node.report().clock()))
					.filter(Objects::nonNull));
		this.warnings.put("storage", () -> Stream.ofNullable(this.node.storageWarnings().ephemeral()));
		this.warnings.put("volume", () -> Stream.ofNullable(this.node.storageWarnings().smallVolume()));
		this.notes.put("recovery", ofReplica(VoterWarnings::recovery));
	}

	private void addState(ReplicaGroup group) {
		Backlog backlog = new Backlog(group);
		MapWarnings maps = new MapWarnings(group);
		addWork("timer", backlog::timerWarnings);
		addWork("outbox", backlog::outboxWarnings);
		addWork("index", maps::indexWarnings);
		addWork("migration", maps::migrationWarnings);
		this.warnings.put("entry", maps::entryWarnings);
		this.warnings.put("handler", () -> group.service().stalledHandlers().warnings().stream());
		this.notes.put("progress", whileAvailable(maps::progress));
		this.notes.put("undeclaredMaps", whileAvailable(maps::undeclaredMaps));
	}

	private void addWork(String kind, Supplier<Stream<String>> source) {
		this.warnings.put(kind, whileAvailable(source));
		this.kindsOfWork.add(kind);
	}

	private Supplier<Stream<String>> ofReplica(Function<ReplicaReport, @Nullable String> source) {
		return () -> Stream.ofNullable(this.node.report().replica())
			.flatMap((replica) -> Stream.ofNullable(source.apply(replica)));
	}

	/** Work that waits for an unavailable group is no problem of its own. */
	private Supplier<Stream<String>> whileAvailable(Supplier<Stream<String>> source) {
		return () -> this.node.report().isAvailable() ? source.get() : Stream.empty();
	}

	/** Return the present warnings and notes, by the names of their health details. */
	Map<String, String> details() {
		Map<String, String> details = new LinkedHashMap<>();
		this.warnings
			.forEach((kind, source) -> details.put(kind + "Warning", source.get().collect(Collectors.joining(". "))));
		this.notes.forEach((name, source) -> details.put(name, source.get().collect(Collectors.joining(". "))));
		details.values().removeIf(String::isEmpty);
		return details;
	}

	@Override
	public void bindTo(Meters meters) {
		this.warnings.forEach((kind, source) -> meters.tagged("kind", kind)
			.gauge("vr.warning", "Whether the health details have this kind of warning",
					() -> isUnknown(kind) ? Double.NaN : source.get().findAny().isPresent() ? 1 : 0));
	}

	private boolean isUnknown(String kind) {
		return this.kindsOfWork.contains(kind) && !this.node.report().isAvailable();
	}

}
