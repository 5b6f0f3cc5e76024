package dev.viewstamped.simulator.story;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import dev.viewstamped.SourceTree;
import dev.viewstamped.internal.protocol.message.LocatePrimary;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.message.PrimaryLocation;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.simulator.network.MessageText;
import dev.viewstamped.simulator.network.Packet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;
import static dev.viewstamped.simulator.scenario.Members.D;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the messages of five stories with {@code docs/internals/transcripts}. If the
 * protocol has changed on purpose, copy the files from {@code target/transcripts}.
 */
class TranscriptTests {

	private static final int MAX_LINES = 60;

	private static final Set<Class<?>> OMITTED = Set.of(Ping.class, Pong.class, LocatePrimary.class,
			PrimaryLocation.class);

	private static final String NOTATION = """
			# Messages appear when they arrive. Some are sent twice. Pings and the client's search for the primary are left out.
			# e epoch, v view, i the sender's restarts (incarnation), cv those of all; s session, n request, a acknowledged, # attempt.
			# An entry is epoch.view.op-number and the initial of its operation, as C for a command. "after" names the entry before it.
			""";

	private final List<String> lines = new ArrayList<>();

	/** Comments that are yet to be placed, by a part of the line that they precede. */
	private final Map<String, String> comments = new LinkedHashMap<>();

	private final Story story = Story.bootstrapped(3).writes(1).later(1);

	@Test
	void write() throws IOException {
		explain("Prepare[",
				"The primary has executed the command. With it, one backup is a majority, so the backup may commit op 4 at once.");
		explain("PrepareOk[", "The first acknowledgement tells the primary that op 4 is committed.");
		record("A write (section 4.1 of the paper). Member 0 is the primary, and every member has op 3.");
		this.story.writes(1).later(0.1);
		compareWith("write");
	}

	@Test
	void failover() throws IOException {
		explain("(lost)",
				"Only member 2 gets op 4. With the primary, it is a majority, so 'commit 4' means: committed once you have this.");
		explain("vote to leave", "Member 1 hears nothing from the primary, and votes. A vote alone changes nothing.");
		explain("member 2 is VIEW_CHANGE",
				"Member 2 hears nothing either. Two votes are a majority, so it stops accepting entries of view 0.");
		explain("DoViewChange[",
				"Member 1 is the primary of view 1, because the members take turns. Member 2 describes its log to it.");
		explain("GetState[",
				"Member 1 knows the logs of a majority. That of member 2 is the most recent, so it fetches op 4.");
		explain("PRIMARY, view 1",
				"Member 1 now has every committed entry, and starts the view. Member 0 is down, and ignores its messages.");
		explain("Forward[",
				"Member 1 forwarded this while still in view 0. Its loss is harmless, and so is the repeated reply to request 2.");
		explain("put k0 c3", "Members 1 and 2 are a majority, so writes succeed again.");
		record("A failover (section 4.2 of the paper). Member 0 is the primary, and every member has op 3.");
		this.story.drop(A, B, Prepare.class).writes(1).crash(A).pass().eventuallyNormalIn(1, B, C).writes(1);
		compareWith("failover");
	}

	@Test
	void recovery() throws IOException {
		explain("IncarnationRequest[",
				"Member 2 remembers nothing. It asks whether the group exists, and which incarnations of it the others know.");
		explain("Recovery[",
				"It announces a higher incarnation, so that the others stop counting messages of its earlier process.");
		explain("GetState[", "A majority has answered without it, including the primary, whose log it now fetches.");
		explain("is NORMAL", "Only now does member 2 count towards a majority again.");
		record("A recovery (section 4.3 of the paper). Member 0 is the primary, and no member has a storage directory.");
		this.story.crash(C).restart(C).recovers(C);
		compareWith("recovery");
	}

	@Test
	void stateTransfer() throws IOException {
		explain("(lost)", "Member 2 misses ops 4 and 5. Members 0 and 1 commit them.");
		explain("op 3]", "Op 6 does not follow the log of member 2, so it asks for what lies between.");
		record("A state transfer (section 5.2 of the paper). Member 0 is the primary, and every member has op 3.");
		this.story.drop(A, C, Prepare.class).writes(2).pass().writes(1).later(0.2);
		compareWith("state-transfer");
	}

	@Test
	void reconfiguration() throws IOException {
		this.story.join(D).later(1);
		explain("Prepare[", "The request becomes op 5, the last entry of epoch 0. The old members commit it.");
		explain("PRIMARY, epoch 1", "The primary starts epoch 1. A replica that knows of it tells those that may not.");
		explain("TRANSITIONING", "Member 2 keeps its state until enough of the new members report that they have it.");
		explain("RETIRED", "Member 2 may now be shut down.");
		record("A reconfiguration (section 7 of the paper). Member 3, a standby that has the state, replaces member 2.");
		this.story.reconfigure(A, B, D).eventuallyInEpoch(1, A, B, D).eventuallyRetired(C);
		compareWith("reconfiguration");
	}

	private void explain(String partOfLine, String comment) {
		this.comments.put(partOfLine, comment);
	}

	private void record(String title) {
		this.lines.add("# " + title);
		this.lines.addAll(NOTATION.lines().toList());
		this.story.simulator.cluster().log().observe(this::add);
	}

	private void add(String event, @Nullable Packet packet) {
		if (packet == null) {
			addLine(event.replace(" (PENDING)", ""));
		}
		else if (!OMITTED.contains(packet.message().getClass())) {
			String withoutIds = MessageText.describe(packet.message()).replaceAll("\\[(g )?\\p{XDigit}{4} ", "[");
			addLine("%s -> %s  %s%s".formatted(packet.from(), packet.to(), withoutIds,
					event.equals("deliver") ? "" : "  (lost)"));
		}
	}

	private void addLine(String line) {
		for (String part : List.copyOf(this.comments.keySet())) {
			if (line.contains(part)) {
				this.lines.add("# " + this.comments.remove(part));
			}
		}
		this.lines.add(line);
	}

	private void compareWith(String name) throws IOException {
		Path actual = Files.createDirectories(Path.of("target/transcripts")).resolve(name + ".txt");
		Files.write(actual, this.lines);
		assertThat(this.comments).as("comments whose line did not occur").isEmpty();
		assertThat(this.lines).hasSizeLessThanOrEqualTo(MAX_LINES);
		assertThat(actual)
			.hasSameTextualContentAs(SourceTree.ROOT.resolve("docs/internals/transcripts/" + name + ".txt"));
	}

}
