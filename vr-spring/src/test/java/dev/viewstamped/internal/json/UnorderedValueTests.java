package dev.viewstamped.internal.json;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import dev.viewstamped.internal.json.mapper.ExactJson;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that the iteration order of a hash set does not decide whether a value is
 * accepted. The elements have identity hash codes, so each new value has another order.
 */
class UnorderedValueTests {

	private final ValueCodec<Team> codec = ValueCodec.of(Team.class, ExactJson.mapper());

	@Test
	void setThatIsWrittenInAnotherOrderIsAccepted() {
		for (int i = 0; i < 100; i++) {
			Team team = team(player("a", null), player("b", null), player("c", null));
			assertThat(this.codec.decode(this.codec.encode(team)).getPlayers()).extracting((player) -> player.name)
				.containsExactly("a", "b", "c");
		}
	}

	@Test
	void setThatHasBeenReadBackAcceptsAnElementAtAnyPosition() {
		byte[] stored = this.codec.encode(team(player("b", null)));
		Team team = this.codec.decode(stored);
		team.players.add(player("a", null));
		assertThat(this.codec.decode(this.codec.update(stored, team)).getPlayers()).extracting((player) -> player.name)
			.containsExactly("a", "b");
	}

	@Test
	void elementsThatDifferOnlyInNullAndEmptyAreAccepted() {
		for (int i = 0; i < 100; i++) {
			Player empty = player("a", null);
			empty.tags = new ArrayList<>();
			assertThat(this.codec.encode(team(player("b", null), empty, player("a", null)))).isNotEmpty();
		}
	}

	@Test
	void sharedMutableObjectIsRefusedInEveryOrder() {
		for (int i = 0; i < 100; i++) {
			Player coach = player("coach", null);
			assertThatThrownBy(() -> this.codec.encode(team(player("a", coach), player("b", coach))))
				.hasMessageContaining("also referenced elsewhere");
		}
	}

	private static Team team(Player... players) {
		Team team = new Team();
		team.players.addAll(List.of(players));
		return team;
	}

	private static Player player(String name, @Nullable Player coach) {
		Player player = new Player();
		player.name = name;
		player.coach = coach;
		return player;
	}

	public static class Player {

		public String name = "";

		public @Nullable Player coach;

		public @Nullable List<String> tags;

	}

	public static class Team {

		private Set<Player> players = new HashSet<>();

		public List<Player> getPlayers() {
			return this.players.stream().sorted(Comparator.comparing((player) -> player.name)).toList();
		}

		public void setPlayers(Set<Player> players) {
			this.players = players;
		}

	}

}
