package dev.viewstamped.internal.handler.execution;

import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.Command;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests two releases of an application in one group, as in every rolling upgrade.
 */
class ReleaseTests {

	@Test
	void oldReleasePreservesUnknownProperties() {
		ServiceGroup group = new ServiceGroup(NewCustomers::new, OldCustomers::new);
		group.execute(new Register("ann", "ann@example.org"));
		group.makePrimary(1);
		assertThat(group.execute(new Greet("ann"))).isEqualTo("Hello Ann");
		assertThat(group.replica(0).query(new Email("ann"))).isEqualTo("ann@example.org in Paris");
		group.execute(new Rename("ann", "Anna"));
		group.execute(new Move("ann", "London"));
		assertThat(group.replica(0).query(new Email("ann"))).isEqualTo("ann@example.org in London");
		assertThat(group.execute(new Greet("ann"))).isEqualTo("Hello Anna");
	}

	@Test
	void oldReleasePreservesUnknownPropertiesOfMovedValue() {
		ServiceGroup group = new ServiceGroup(NewCustomers::new, OldCustomers::new);
		group.execute(new Register("ann", "ann@example.org"));
		group.makePrimary(1);
		group.execute(new MoveTo("ann", "bob"));
		assertThat(group.replica(0).query(new Email("bob"))).isEqualTo("ann@example.org in Paris");
		assertThat(group.replica(0).query(new Email("ann"))).isEmpty();
	}

	@Test
	void releaseDetectsUnknownContentInCommands() {
		ServiceReplica old = new ServiceReplica((state) -> new Speaker());
		ServiceReplica later = new ServiceReplica((state) -> new LaterSpeaker());
		byte[] newProperty = later.payload(new LaterSpeaker.Say("hello", LaterSpeaker.Tone.LOUD, "Ann"));
		byte[] newConstant = later.payload(new LaterSpeaker.Whisper(LaterSpeaker.Tone.SOFT));
		byte[] nothingNew = later.payload(new LaterSpeaker.Whisper(LaterSpeaker.Tone.LOUD));
		assertThat(old.service().calls().canDecodeFully(newProperty)).isFalse();
		assertThat(old.service().calls().canDecodeFully(newConstant)).isFalse();
		assertThat(old.service().calls().canDecodeFully(nothingNew)).isTrue();
		assertThat(later.service().calls().canDecodeFully(newProperty)).isTrue();
		assertThat(later.service().calls().canDecodeFully(old.payload(new Speaker.Say("hello", Speaker.Tone.LOUD))))
			.isTrue();
	}

	record Register(String id, String email) implements Command<Void> {

	}

	record Greet(String id) implements Command<String> {

	}

	record Rename(String id, String name) implements Command<Void> {

	}

	record Move(String id, String city) implements Command<Void> {

	}

	record MoveTo(String id, String other) implements Command<Void> {

	}

	record Email(String id) implements Query<String> {

	}

	record OldAddress(String city) {

	}

	record OldCustomer(String name, List<OldAddress> addresses) {

	}

	/**
	 * The release in which customers have a name and addresses.
	 */
	static class OldCustomers {

		private final ReplicatedMap<String, OldCustomer> customers;

		OldCustomers(ReplicatedState state) {
			this.customers = state.map("customers", String.class, OldCustomer.class);
		}

		private OldCustomer find(String id) {
			OldCustomer found = this.customers.get(id);
			return (found != null) ? found : new OldCustomer("", new ArrayList<>());
		}

		@ReplicatedCommand
		String greet(Greet command) {
			return "Hello " + find(command.id()).name();
		}

		@ReplicatedCommand
		void rename(Rename command) {
			this.customers.put(command.id(), new OldCustomer(command.name(), find(command.id()).addresses()));
		}

		@ReplicatedCommand
		void moveTo(MoveTo command) {
			OldCustomer customer = find(command.id());
			this.customers.remove(command.id());
			this.customers.put(command.other(), customer);
		}

		@ReplicatedCommand
		void move(Move command) {
			find(command.id()).addresses().set(0, new OldAddress(command.city()));
		}

	}

	record NewAddress(String city, String kind) {

	}

	record NewCustomer(String name, String email, List<NewAddress> addresses) {

	}

	/**
	 * The release that adds an email address and the kind of each address.
	 */
	static class NewCustomers {

		private final ReplicatedMap<String, NewCustomer> customers;

		NewCustomers(ReplicatedState state) {
			this.customers = state.map("customers", String.class, NewCustomer.class);
		}

		@ReplicatedCommand
		void register(Register command) {
			this.customers.put(command.id(),
					new NewCustomer("Ann", command.email(), List.of(new NewAddress("Paris", "home"))));
		}

		@ReplicatedQuery
		String email(Email query) {
			NewCustomer customer = this.customers.get(query.id());
			return (customer != null) ? customer.email() + " in " + customer.addresses().get(0).city() : "";
		}

	}

	static class Speaker {

		@ReplicatedCommand
		void say(Say command) {
		}

		@ReplicatedCommand
		void whisper(Whisper command) {
		}

		record Say(String text, Tone tone) implements Command<Void> {

		}

		record Whisper(Tone tone) implements Command<Void> {

		}

		enum Tone {

			LOUD

		}

	}

	static class LaterSpeaker {

		@ReplicatedCommand
		void say(Say command) {
		}

		@ReplicatedCommand
		void whisper(Whisper command) {
		}

		record Say(String text, Tone tone, String to) implements Command<Void> {

		}

		record Whisper(Tone tone) implements Command<Void> {

		}

		enum Tone {

			LOUD, SOFT

		}

	}

}
