package dev.viewstamped.faults;

import java.util.Locale;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;

import com.example.maps.Members;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** An application whose active profile selects a release with a changed model. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class MemberReleases {

	@Bean
	@Profile("first")
	Store<String, Person> first(ReplicatedState state) {
		ReplicatedMap<String, Person> members = state.map("members", String.class, Person.class);
		members.uniqueIndex("mail", String.class, Person::mail);
		return new Store<>(members, UUID::toString, Person::new, Person::mail);
	}

	@Bean
	@Profile("key")
	Store<UUID, Person> changedKey(ReplicatedState state) {
		return new Store<>(state.map("members", UUID.class, Person.class), (id) -> id, Person::new, Person::mail);
	}

	@Bean
	@Profile("index")
	Store<String, Person> changedIndex(ReplicatedState state) {
		ReplicatedMap<String, Person> members = state.map("members", String.class, Person.class);
		members.uniqueIndex("mail", String.class, (person) -> person.mail().toLowerCase(Locale.ROOT));
		return new Store<>(members, UUID::toString, Person::new, Person::mail);
	}

	@Bean
	@Profile("property")
	Store<String, Renamed> renamedProperty(ReplicatedState state) {
		return new Store<>(state.map("members", String.class, Renamed.class), UUID::toString, Renamed::new,
				Renamed::email);
	}

	private static String mail(int number) {
		return "Member%s@example.com".formatted(number);
	}

	private static long countIntact(Function<UUID, @Nullable String> mails) {
		return IntStream.range(0, ChangedModelVerification.ENTRIES)
			.filter((i) -> mail(i).equals(mails.apply(new UUID(0, i))))
			.count();
	}

	static class Store<K, V> {

		private final ReplicatedMap<K, V> members;

		private final Function<UUID, K> key;

		private final Function<String, V> value;

		private final Function<V, String> mail;

		Store(ReplicatedMap<K, V> members, Function<UUID, K> key, Function<String, V> value, Function<V, String> mail) {
			this.members = members;
			this.key = key;
			this.value = value;
			this.mail = mail;
		}

		@ReplicatedCommand("members.add")
		void add(int from, int count) {
			IntStream.range(from, from + count)
				.forEach((i) -> this.members.put(this.key.apply(new UUID(0, i)), this.value.apply(mail(i))));
		}

		@Nullable String findMail(UUID id) {
			V found = this.members.get(this.key.apply(id));
			return (found != null) ? this.mail.apply(found) : null;
		}

	}

	@RestController
	@Profile("!recipe")
	record Pages(Store<?, ?> store, VrOperations vr) {

		@GetMapping("/add")
		void add(@RequestParam int from, @RequestParam int count) {
			this.store.add(from, count);
		}

		@GetMapping("/intact")
		long intact() {
			return this.vr.read(() -> countIntact(this.store::findMail));
		}

	}

	@RestController
	@Profile("recipe")
	@Import(Members.class)
	record RecipePages(Members members, VrOperations vr) {

		@GetMapping("/add")
		void add(@RequestParam int from) {
			this.members.save(new UUID(0, from), mail(from));
		}

		@GetMapping("/intact")
		long intact() {
			return this.vr.read(() -> countIntact(this.members::findMail));
		}

	}

	record Person(String mail) {
	}

	record Renamed(String email) {
	}

}
