package dev.viewstamped.internal.group;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ShellCommands;
import dev.viewstamped.internal.protocol.replica.options.StartOptions;
import dev.viewstamped.internal.spi.platform.BootstrapGuard;
import dev.viewstamped.internal.spi.platform.Departure;
import dev.viewstamped.internal.support.FrameworkClasses;
import dev.viewstamped.internal.template.CallValidator;
import dev.viewstamped.internal.template.CommandObserver;
import dev.viewstamped.internal.transport.TransportSettings;
import tools.jackson.databind.json.JsonMapper;

/**
 * Builds a {@link ReplicaGroup}.
 */
public final class ReplicaGroupBuilder {

	/**
	 * How long to wait before bootstrapping, so that the members of an existing group can
	 * connect first. This is twice the interval at which they reconnect.
	 */
	private static final Duration BOOTSTRAP_DELAY = Duration.ofSeconds(1);

	private final GroupSettings settings;

	private final List<BuiltInFeature> extensions = new ArrayList<>();

	private List<BootstrapGuard> guards = List.of();

	private CommandObserver observer = (_, _, _) -> {
	};

	private CallValidator.Factory validator = (_, _) -> CallValidator.NONE;

	private Departure departure = () -> false;

	private Runnable onFatalError = () -> {
	};

	private Consumer<Boolean> onStuckLoop = (_) -> {
	};

	private TimeShift timeShift = TimeShift.NONE;

	private ShellCommands commands = ShellCommands.GENERIC;

	private SeveralGroups.Factory groups = OneGroup::new;

	private boolean listening;

	private List<Consumer<JsonMapper.Builder>> jsonCustomizers = List.of();

	private List<String> applicationPackages = List.of();

	ReplicaGroupBuilder(GroupSettings settings) {
		this.settings = settings;
	}

	/**
	 * Add an extension. Within a stage, extensions start in the order in which they were
	 * added.
	 */
	public ReplicaGroupBuilder extension(BuiltInFeature factory) {
		this.extensions.add(factory);
		return this;
	}

	/**
	 * Set the guards that can prevent the replica from bootstrapping a new group. They
	 * are consulted by {@link #build()}.
	 */
	public ReplicaGroupBuilder guards(List<BootstrapGuard> guards) {
		this.guards = List.copyOf(guards);
		return this;
	}

	/**
	 * Set whether other processes can connect to the replica. If they can, the replica
	 * delays a bootstrap so that the members of an existing group can reach it first.
	 * @param listening whether a port accepts connections for the replica
	 */
	public ReplicaGroupBuilder listening(boolean listening) {
		this.listening = listening;
		return this;
	}

	/**
	 * Set the observers that are notified of every completed call.
	 */
	public ReplicaGroupBuilder observers(List<CommandObserver> observers) {
		this.observer = (command, outcome, nanos) -> observers
			.forEach((each) -> each.completed(command, outcome, nanos));
		return this;
	}

	/**
	 * Set the validator that checks each call before it is sent. By default, none does.
	 */
	public ReplicaGroupBuilder validator(CallValidator.Factory factory) {
		this.validator = factory;
		return this;
	}

	/**
	 * Set the customizers of the mapper for the application's objects, in the order in
	 * which they are applied.
	 */
	public ReplicaGroupBuilder jsonCustomizers(List<Consumer<JsonMapper.Builder>> customizers) {
		this.jsonCustomizers = List.copyOf(customizers);
		return this;
	}

	/**
	 * Set the packages that, with their subpackages, hold the application's own classes.
	 */
	public ReplicaGroupBuilder applicationPackages(List<String> packages) {
		this.applicationPackages = List.copyOf(packages);
		return this;
	}

	/**
	 * Set how a stopping replica learns whether it leaves the group for good. By default
	 * it expects to be restarted.
	 */
	public ReplicaGroupBuilder departure(Departure departure) {
		this.departure = departure;
		return this;
	}

	/**
	 * Set what connects the group to others. By default, it must be the only one.
	 */
	public ReplicaGroupBuilder severalGroups(SeveralGroups.Factory factory) {
		this.groups = factory;
		return this;
	}

	public ReplicaGroupBuilder timeShift(TimeShift timeShift) {
		this.timeShift = timeShift;
		return this;
	}

	/**
	 * Set the callback for errors that only a restart of the process can fix.
	 * @param callback the callback, which may be called repeatedly and on any thread
	 */
	public ReplicaGroupBuilder onFatalError(Runnable callback) {
		this.onFatalError = callback;
		return this;
	}

	/**
	 * Set the callback that learns whether a stuck event loop calls for a restart.
	 */
	public ReplicaGroupBuilder onStuckLoop(Consumer<Boolean> callback) {
		this.onStuckLoop = callback;
		return this;
	}

	/**
	 * Set the shell commands that the replica's condition messages suggest to operators.
	 */
	public ReplicaGroupBuilder shellCommands(ShellCommands commands) {
		this.commands = commands;
		return this;
	}

	/**
	 * Build the group without starting it. A durable replica locks its directory now, so
	 * the caller must close the group.
	 */
	public ReplicaGroup build() {
		PayloadMapper mapper = new PayloadMapper(this.jsonCustomizers, new FrameworkClasses(this.applicationPackages));
		mapper.warmUp();
		ReplicaGroup group = new ReplicaGroup(this.settings, mapper,
				(options) -> guarded(options.withAdvice(options.advice().withCommands(this.commands))), this.validator,
				this.observer, this.departure, this.timeShift, this.groups, this.onFatalError);
		try {
			this.extensions.forEach(group::add);
			if (group.hasReplica()) {
				group.replica().watchLoop(group.threads(), this.onStuckLoop);
			}
			return group;
		}
		catch (RuntimeException | Error ex) {
			group.close();
			throw ex;
		}
	}

	/**
	 * Apply the bootstrap guards and the bootstrap delay to a member of the initial
	 * configuration.
	 */
	private ReplicaOptions guarded(ReplicaOptions options) {
		if (this.settings.transport().memberId() == TransportSettings.NO_MEMBER) {
			return options;
		}
		boolean refused = options.start().mayBootstrap()
				&& !this.guards.stream().allMatch(BootstrapGuard::mayBootstrap);
		boolean delayed = this.listening && this.guards.stream().noneMatch(BootstrapGuard::isAuthoritative);
		StartOptions start = refused ? options.start().next(options.start().processId()) : options.start();
		return options.withStart(start.withBootstrapDelay(delayed ? BOOTSTRAP_DELAY.toNanos() : 0));
	}

}
